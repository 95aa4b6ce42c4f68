/** Where the pods get zktune from. */
import { ZktuneError } from '../../../base/kernel/errors.ts'

export type PackageSource =
  /** A package in the manifest, as `npm pack` writes it. */
  | { readonly kind: 'bytes'; readonly bytes: Uint8Array }
  /** A URL that `npm install` accepts. */
  | { readonly kind: 'url'; readonly url: string; readonly needsGit: boolean }
  /** The image contains it. */
  | { readonly kind: 'image' }

const TARBALL_URL = /^https?:\/\/[^\s/]+\/\S+$/
const GIT_URL = /^git(?:\+https?)?:\/\/[^\s/]+\/\S+$|^(?:github|gitlab|bitbucket):[\w.-]+\/\S+$/
const WHERE = '--package'

/**
 * @returns null for the path of a file
 * @throws ZktuneError BadConfigValue for a URL that pods cannot use
 */
export function remotePackage(text: string): PackageSource | null {
  if (text === 'none') return { kind: 'image' }
  if (/^git\+ssh:|^ssh:|^git@/.test(text)) {
    const what = `"${text}" needs an SSH key, which the pods do not have`
    throw bad(what, 'Use git+https://, or a file that `npm pack` wrote.')
  }
  if (/^https?:\/\/[^#]+\.git(?:#|$)/.test(text)) throw bad('npm reads this URL as a tarball', `Write git+${text}.`)
  if (GIT_URL.test(text)) return { kind: 'url', url: text, needsGit: true }
  if (TARBALL_URL.test(text)) return { kind: 'url', url: text, needsGit: false }
  if (/^[a-z+]+:\/\//i.test(text)) {
    throw bad(`"${text}" is not a URL that npm can install`, 'Use https:// for a tarball, or git+https://.')
  }
  return null
}

function bad(what: string, mend: string): ZktuneError {
  return new ZktuneError('BadConfigValue', { where: WHERE, what, mend })
}
