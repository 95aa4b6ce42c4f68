/** Reads the corpus: configurations as they are met, and what lint is to find in them. See corpus/README.md. */
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs'
import { basename, join } from 'node:path'
import { fileURLToPath } from 'node:url'

import { Secret } from '../../../src/base/kernel/secret.ts'
import { ALL_KNOWN } from '../../../src/config/catalogue/knowledge.ts'
import { ensemblesOf } from '../../../src/advice/lint/ensembles.ts'
import { readJvmOptions } from '../../../src/config/deployment/jvm-options.ts'
import { lint } from '../../../src/advice/lint/lint.ts'
import type { DeployedServer } from '../../../src/config/deployment/deployment.ts'
import { findEntry, readProperties } from '../../../src/config/zoocfg/properties.ts'
import { parseRelease } from '../../../src/config/catalogue/release.ts'

const CORPUS = fileURLToPath(new URL('corpus', import.meta.url))

interface Corpus {
  readonly name: string
  readonly servers: readonly DeployedServer[]
  readonly findingsFile: string
  /** The findings of lint: `5 error rule`. */
  readonly find: (release: string) => readonly string[]
}

/** The contents of a `.findings` file. */
export interface Expected {
  readonly release: string
  readonly apache:
    | { readonly kind: 'starts' }
    | { readonly kind: 'refuses'; readonly message: string }
    /** Not for what the file says, but for what comes of it. */
    | { readonly kind: 'ends'; readonly message: string }
    | { readonly kind: 'untried'; readonly why: string }
  /** Further files for the server: a login for SASL, a replacement of the Prometheus provider. */
  readonly needs: readonly ('login' | 'metrics-provider')[]
  /** As `find` has them. */
  readonly findings: readonly string[]
}

export function readCorpus(): readonly Corpus[] {
  return readdirSync(CORPUS)
    .filter((entry) => entry.endsWith('.cfg') || statSync(join(CORPUS, entry)).isDirectory())
    .sort()
    .map((entry) => {
      const isFolder = !entry.endsWith('.cfg')
      const name = isFolder ? entry : basename(entry, '.cfg')
      const folder = isFolder ? join(CORPUS, entry) : CORPUS
      const files = isFolder ? readdirSync(folder).filter((file) => file.endsWith('.cfg')) : [entry]
      const servers = files.sort().map((file) => readServer(folder, file, isFolder))
      return { name, servers, findingsFile: join(CORPUS, `${name}.findings`), find: finder(servers, isFolder) }
    })
}

export function readExpected({ findingsFile }: Corpus): Expected {
  const lines = readFileSync(findingsFile, 'utf8').split('\n')
  const told = (key: string): string | null =>
    lines.find((line) => line.startsWith(`${key}: `))?.slice(key.length + 2) ?? null
  const [, kind = '', rest = ''] = /^(\w+) ?(.*)$/.exec(told('apache') ?? '') ?? []
  return {
    release: told('release') ?? '3.8',
    apache: apacheOf(kind, rest, findingsFile),
    needs: needsOf(told('needs') ?? '', findingsFile),
    findings: lines
      .map((line) => line.replace(/\s+#.*$/, ''))
      .filter((line) => line !== '' && !line.startsWith('#') && !/^\w+: /.test(line)),
  }
}

function apacheOf(kind: string, rest: string, file: string): Expected['apache'] {
  if (kind === 'starts') return { kind }
  if (kind === 'refuses' || kind === 'ends') return { kind, message: rest }
  if (kind === 'untried') return { kind, why: rest }
  throw new Error(`${file} does not say what Apache does`)
}

function needsOf(text: string, file: string): Expected['needs'] {
  return text.split(/[ ,]+/).flatMap((word) => {
    if (word === 'login' || word === 'metrics-provider') return [word]
    if (word === '') return []
    throw new Error(`${file} needs something that is not known: ${word}`)
  })
}

function finder(servers: readonly DeployedServer[], isFolder: boolean): Corpus['find'] {
  return (text) => {
    const release = parseRelease(text)
    if (release === null) throw new Error(`${text} is no release`)
    const findings = ensemblesOf(servers, release).flatMap((ensemble) => lint(ensemble, release))
    return findings.map(({ file, line, severity, rule }) => `${isFolder ? `${file}:` : ''}${line} ${severity} ${rule}`)
  }
}

/** Without the machine: the folders that the files name are those of others. */
function readServer(folder: string, file: string, isFolder: boolean): DeployedServer {
  const text = readFileSync(join(folder, file), 'latin1')
  const beside = (name: string): string | null =>
    isFolder && existsSync(join(folder, name)) ? readFileSync(join(folder, name), 'latin1') : null
  const dynamic = findEntry(readProperties(text), 'dynamicConfigFile')?.value
  const dynamicText = dynamic === undefined ? null : beside(basename(dynamic))
  const jvm = beside('java.env')
  const myid = beside('myid')
  return {
    file,
    knowledge: ALL_KNOWN,
    text: new Secret(text),
    ...(dynamic === undefined || dynamicText === null
      ? {}
      : { dynamic: { file: basename(dynamic), text: new Secret(dynamicText) } }),
    ...(jvm === null ? {} : { jvm: readJvmOptions('java.env', jvm) }),
    ...(myid === null ? {} : { myid: { file: 'myid', text: new Secret(myid) } }),
  }
}
