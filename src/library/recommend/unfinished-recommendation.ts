/** A search that a disturbance has ended, among the saved runs. Its finished result replaces it. */
import { join, resolve } from 'node:path'
import { findingFields, usualShare } from '../../harness/measure/machine/machine-finding.ts'
import { onDisk, RESULT_FILE } from '../../harness/measure/result/run-record.ts'
import { makeFolders } from '../../base/io/make-folders.ts'
import { writeOutputFile } from '../../base/io/output-file.ts'
import { resultText } from '../../harness/measure/result/read-run.ts'
import { crowdingOf } from '../../tools/recommend/trials/logged-trial.ts'
import { trialsIn } from '../../tools/recommend/trials/saved-rounds.ts'
import { journalEntries, runFolder, UNFINISHED } from './saved-recommendation.ts'
import type { Disturbance } from '../../base/kernel/disturbance.ts'
import type { UnfinishedRecommendation } from '../../report/recommend/unfinished-document.ts'
import type { ComparedSoFar } from '../../tools/recommend/design/design.ts'
import { listedTrials } from '../../tools/recommend/trials/listed-trials.ts'

export interface Unfinished {
  /** The output folder. */
  readonly folder: string
  readonly disturbances: readonly Disturbance[]
  readonly comparisons: readonly ComparedSoFar[]
}

/** @returns the saved run; null without a finished trial. @throws ZktuneError DiskFailed */
export function saveUnfinished({ folder, disturbances, comparisons }: Unfinished, parent: string): string | null {
  const entries = journalEntries(folder)
  const trials = trialsIn(entries)
  const first = trials[0] ?? comparisons[0]
  if (first === undefined) return null
  const result: UnfinishedRecommendation = {
    schemaVersion: 1,
    command: 'recommend',
    partial: true,
    startedAt: first.startedAt,
    folder: resolve(folder),
    disturbances,
    ...findingFields([], usualShare(trials.map(crowdingOf))),
    finishedTrials: listedTrials(trials),
    ...(comparisons.length > 0 && { comparisons }),
  }
  const named = runFolder(parent, { startedAt: first.startedAt, seed: (entries[0] as { seed: number }).seed })
  // The same search can have a result from a smaller budget, which must stay.
  const run = named + UNFINISHED
  onDisk(parent, 'the finished trials', () => {
    makeFolders(run)
    writeOutputFile(join(run, RESULT_FILE), `${JSON.stringify(result, null, 2)}\n`)
  })
  return run
}

/** @returns null when `path` holds no such run */
export function readUnfinished(path: string): UnfinishedRecommendation | null {
  try {
    const result = JSON.parse(resultText(path)) as Partial<UnfinishedRecommendation> | null
    return result?.command === 'recommend' && result.partial === true ? (result as UnfinishedRecommendation) : null
  } catch {
    return null
  }
}
