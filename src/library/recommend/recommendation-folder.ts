import { existsSync } from 'node:fs'
import { join, resolve } from 'node:path'

import { checkOutputFolder, writeOutputFile } from '../../base/io/output-file.ts'
import { commandLine, shellWord, type Flags } from '../../base/text/command-line.ts'
import { ZktuneError } from '../../base/kernel/errors.ts'
import type { ConfigurationFile } from '../../report/recommend/files/configuration-file.ts'
import { RESULT_FILE, type OutputFile } from '../../report/recommend/recommendation-files.ts'
import { JOURNAL_FILE } from '../../tools/recommend/journal.ts'
import type { RecommendFlags } from '../call/options.ts'

export const OUTPUT_DEFAULT = 'zktune-recommendation'

/** Writes each file atomically. @throws ZktuneError DiskFailed */
export function writeRecommendation(
  folder: string,
  files: readonly (OutputFile | ConfigurationFile)[],
  mend = `The trials are saved. Write the result again with: ${resumeCommand(folder)}`,
): void {
  for (const file of files) {
    const path = join(folder, file.name)
    const options = { mend, makesFolders: true }
    if ('text' in file) {
      writeOutputFile(path, Buffer.from(file.text, file.name === 'zoo.cfg' ? 'latin1' : 'utf8'), options)
    } else {
      const sources = file.sources === null ? {} : { sources: file.sources }
      writeOutputFile(path, Buffer.from(file.content.reveal(), 'latin1'), { ...options, ...sources })
    }
  }
}

/** Refuses a folder that is not empty, so that nothing is overwritten, and one that cannot be written. */
export function refuseUsed(folder: string, asGiven: string): void {
  const names = checkOutputFolder(folder, `--output ${asGiven}`)
  if (names.length === 0) return
  const hasJournal = names.includes(JOURNAL_FILE)
  const other = `--output ${shellWord(unusedName(asGiven))}`
  const isOpen = hasJournal && !names.includes(RESULT_FILE)
  throw new ZktuneError('UsageConflict', {
    where: `--output ${asGiven}`,
    what: hasJournal ? 'this folder already has a search' : 'this folder is not empty',
    mend: isOpen ? `Use ${other}, or continue it with: ${resumeCommand(asGiven)}` : `Use ${other}.`,
  })
}

/** The name itself, or `advice-2`, `advice-3` and so on. @param taken an absolute folder that will exist too */
export function unusedName(folder: string, taken?: string): string {
  const stem = /^\.*\/*$/.test(folder) ? join(folder, OUTPUT_DEFAULT) : folder.replace(/\/+$/, '')
  let name = stem
  for (let copy = 2; existsSync(name) || resolve(name) === taken; copy++) name = `${stem}-${copy}`
  return name
}

/** The flags that were set. `tlsVerifyHost` is true by default and counts only when false. */
export function givenNames(flags: RecommendFlags): readonly string[] {
  return Object.entries(flags).flatMap(([name, value]: [string, unknown]) => {
    return value === undefined || (name === 'tlsVerifyHost' && value === true) ? [] : [name]
  })
}

/** The command line that starts the same search again, without its output folder. @param seed null: no seed */
export function lineOf(flags: RecommendFlags, seed: number | null): string {
  const names = givenNames(flags)
  const given = Object.entries(flags).flatMap(([name, value]: [string, Flags[string]]) => {
    if (!names.includes(name) || ['output', 'resume', 'json', 'seed', 'printConfig'].includes(name)) return []
    return [value === false ? ([`--no-${dashed(name)}`, true] as const) : ([`--${dashed(name)}`, value] as const)]
  })
  return commandLine('zktune recommend', [], { ...Object.fromEntries(given), '--seed': seed })
}

export function resumeCommand(folder: string): string {
  return commandLine('zktune recommend', [], { '--resume': folder })
}

export function dashed(name: string): string {
  return name.replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)
}
