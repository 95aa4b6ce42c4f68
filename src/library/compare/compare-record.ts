import { appendFileSync, existsSync } from 'node:fs'
import { join } from 'node:path'

import { makeFolders } from '../../base/io/make-folders.ts'
import { writeOutputFile } from '../../base/io/output-file.ts'
import { resultText } from '../../harness/measure/result/read-run.ts'
import { onDisk, RESULT_FILE } from '../../harness/measure/result/run-record.ts'
import type { CompareResult, TrialRecord } from '../../tools/compare/compare-result.ts'
import { upgradeComparison } from './upgrade-comparison.ts'
import type { ProgressListener } from '../call/caller.ts'
import { type Problem, gather } from '../../base/kernel/problems.ts'
import { errorText } from '../../base/kernel/errors.ts'
import type { FinishedRun } from '../plan/run-plan.ts'
import type { TrialOptions } from '../../harness/trial/trial.ts'

/**
 * The folder of a saved comparison. Each part is written as soon as it exists.
 *
 * ```
 * <parent>/2026-11-22T20-45-12-compare-42/
 *   trials.jsonl      one line per trial, appended when it ends
 *   trials/           the run of each trial, as bench saves it
 *   result.json       the output of --json
 * ```
 */
export class CompareRecord {
  /** Null: nothing is saved. */
  readonly #folder: string | null
  readonly #progress: ProgressListener
  readonly #leftBehind: Problem[] = []
  /** A failure does not stop later writes, because a full disk can have room again for the result. */
  readonly #unsaved: Problem[] = []

  /** @param parent null: nothing is saved @throws ZktuneError DiskFailed */
  constructor(parent: string | null, seed: number, command: CompareResult['command'], progress: ProgressListener) {
    const time = new Date().toISOString().slice(0, 19).replaceAll(':', '-')
    this.#folder = parent === null ? null : newFolder(parent, `${time}-${command}-${seed}`)
    this.#progress = progress
  }

  /** With these, the trials save their runs and report their problems here. */
  get options(): Pick<TrialOptions, 'results' | 'onUnsaved' | 'onLeftBehind'> {
    return {
      results: this.#folder === null ? undefined : join(this.#folder, 'trials'),
      onUnsaved: (error) => this.#unsaved.push(error),
      onLeftBehind: (error) => {
        this.#leftBehind.push(error)
        this.#progress.note(errorText(error))
      },
    }
  }

  addTrial(trial: TrialRecord): void {
    this.#save('trials.jsonl', (file) => appendFileSync(file, `${JSON.stringify(trial)}\n`))
  }

  end(result: CompareResult): FinishedRun<CompareResult> {
    this.#save(RESULT_FILE, (file) => writeOutputFile(file, `${JSON.stringify(result, null, 2)}\n`))
    this.#progress.end()
    const unsaved = this.#unsaved.slice(0, 1)
    return { result, folder: unsaved.length === 0 ? this.#folder : null, leftBehind: this.#leftBehind, unsaved }
  }

  #save(name: string, write: (file: string) => void): void {
    if (this.#folder === null) return
    const file = join(this.#folder, name)
    gather(this.#unsaved, () => onDisk(file, 'the comparison', () => write(file)))
  }
}

function newFolder(parent: string, name: string): string {
  let folder = join(parent, name)
  for (let copy = 2; existsSync(folder); copy++) folder = join(parent, `${name}-${copy}`)
  onDisk(parent, 'the comparison', () => makeFolders(join(folder, 'trials')))
  return folder
}

/**
 * The result of a saved comparison.
 *
 * @param path its folder, or a file with the output of `--json`
 * @returns null when `path` holds no comparison
 */
export function readComparison(path: string): CompareResult | null {
  try {
    const text = resultText(path)
    const document = JSON.parse(text) as Partial<CompareResult> | null
    const isOurs =
      (document?.command === 'compare' || document?.command === 'sweep') &&
      document.schemaVersion === 1 &&
      Array.isArray(document.comparisons)
    return isOurs ? upgradeComparison(document as CompareResult) : null
  } catch {
    return null
  }
}
