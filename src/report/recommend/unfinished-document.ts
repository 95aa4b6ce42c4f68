import { rateText, counted, dateText } from '../../base/text/numbers.ts'
import { warnings, table, commandAfter, type Document } from '../document/document.ts'
import { commandLine } from '../../base/text/command-line.ts'
import { endWarning, disturbanceWarnings, type Disturbance } from '../../base/kernel/disturbance.ts'
import { findingWarnings, type MachineFinding } from '../../harness/measure/machine/machine-finding.ts'
import type { Metrics } from '../../harness/trial/trial.ts'

/** The saved run of a recommendation that has ended before its advice. */
export interface UnfinishedRecommendation {
  readonly schemaVersion: 1
  readonly command: 'recommend'
  readonly partial: true
  readonly startedAt: string
  /** The output folder, for `--resume`. */
  readonly folder: string
  readonly disturbances: readonly Disturbance[]
  readonly machineFindings?: readonly MachineFinding[]
  readonly finishedTrials: readonly {
    readonly number: number
    readonly name: string
    /** Those that differ from the first trial of the search. */
    readonly settings: Readonly<Record<string, string>>
    readonly metrics: Metrics
    /** Why it was not measured to its end; null: it was. */
    readonly problem: string | null
  }[]
}

export function unfinishedDocument({
  startedAt,
  folder,
  disturbances,
  machineFindings,
  finishedTrials,
}: UnfinishedRecommendation): Document {
  const rows = finishedTrials.map(({ number, name, settings, metrics, problem }) => {
    const rate = metrics['all.opsPerSecond']
    const tried = [name, ...Object.entries(settings).map(([key, value]) => `${key}=${value}`)]
    return [String(number), tried.join(', '), problem ?? (rate === undefined ? '-' : rateText(rate))]
  })
  return [
    {
      kind: 'title',
      subject: 'Unfinished recommendation',
      answer: `No advice yet: the search ended after ${counted(rows.length, 'trial')}`,
      about: [dateText(startedAt)],
    },
    warnings([
      endWarning(disturbances, 'the finished trials', null),
      ...disturbanceWarnings(disturbances, 'round'),
      ...findingWarnings(machineFindings),
    ]),
    table(['trial', 'configuration', 'result'], rows),
    commandAfter('Next:', commandLine('zktune recommend', [], { '--resume': folder })),
  ]
}
