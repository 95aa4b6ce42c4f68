/** Apache ZooKeeper releases that tests run, made from their published jars: the last patch of each release line, oldest first. */
import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'

export const RELEASES: readonly string[] = readFileSync(new URL('versions.txt', import.meta.url), 'utf8')
  .trim()
  .split('\n')
export const OLDEST_RELEASE = RELEASES[0] ?? ''
export const NEWEST_RELEASE = RELEASES.at(-1) ?? ''
/** The newest release with the defaults and rules from before 3.10. */
export const RELEASE_3_9 = RELEASES.find((version) => version.startsWith('3.9.')) ?? ''

const ROOT = fileURLToPath(new URL('../..', import.meta.url))

/** @returns the home folder of a release, for `--zookeeper-home`. The first call downloads its jars. */
export function homeOf(version: string): string {
  return outputOf('test/releases/install', [version])
}

/** @param pom path from the root of the repository @returns a class path with its runtime dependencies */
export function jarsOf(pom: string, name: string): string {
  return join(outputOf('test/releases/jars', [pom, name]), 'lib', '*')
}

/** @throws with the messages of Maven when it fails */
function outputOf(script: string, words: readonly string[]): string {
  return execFileSync(join(ROOT, script), words, { cwd: ROOT, encoding: 'utf8' }).trim()
}
