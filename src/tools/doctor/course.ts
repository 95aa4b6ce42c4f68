/** Tells what is over from what goes on, and orders the findings by that. */
import type { Impact, Incident } from './diagnosis.ts'
import { isLater, only, type EvidenceSet } from './evidence-set.ts'
import type { SignalEvent } from '../inputs/observations.ts'
import { timeText } from '../inputs/time-text.ts'

const IMPACTS: readonly Impact[] = ['outage', 'errors', 'risk']

/** The parts of a finding that tell its course. */
export interface Signs extends Pick<Incident, 'kind' | 'impact'> {
  readonly causes: readonly SignalEvent[]
  readonly effects?: readonly SignalEvent[]
  /** Its events show its end. */
  readonly isOver?: boolean
}

interface Course {
  readonly impact: Impact
  readonly isOver: boolean
  /** For the description of the incident. */
  readonly sentences: readonly string[]
  /** The lowest comes first. */
  readonly rank: number
}

export function courseOf(evidence: EvidenceSet, finding: Signs): Course {
  const { kind, causes, isOver = false } = finding
  // A setting holds for the whole life of the process.
  const isCounted =
    kind !== 'configuration' &&
    causes.length > 0 &&
    causes.every(({ period }) => period === 'process' || period === 'election')
  const isServing = evidence
    .all('no-leader', 'no-answer')
    .every((each) => !causes.some(({ source }) => source === each.source))
  const impact = isCounted && isServing && finding.impact === 'outage' ? 'errors' : finding.impact
  // A restart loop causes the other outages.
  const rank = kind === 'restart-loop' ? -1 : IMPACTS.indexOf(impact)
  if (isCounted)
    return { impact, isOver, sentences: ['The counter does not show when, so this may be over.'], rank: rank + 0.5 }
  const restarts = restartsAfter(evidence, finding)
  if (restarts.length === 0) return { impact, isOver, sentences: [], rank }
  const serves = restarts.every((start) => evidence.next(start, 'elected', 'serving') !== undefined)
  const time = timeText(Math.max(...restarts.map(({ atMs }) => atMs)))
  const sentence = `This was before the restart${time === null ? '' : ` at ${time}`}, and is not in the logs after it.`
  return { impact, isOver: isOver || serves, sentences: [sentence], rank: rank + 2 * IMPACTS.length }
}

/** For each server with the cause, its first start after the last sign of it; none unless each has one. */
function restartsAfter(evidence: EvidenceSet, { kind, causes, effects = [] }: Signs): readonly SignalEvent[] {
  // The cause of these is not in the server that logs them.
  if (kind === 'restart-loop' || kind === 'missing-member') return []
  const signs = [...causes, ...only(effects, 'gave-up', 'empty-log', 'cut-file')]
  const restarts = evidence.namesOf(causes).map((name) => {
    const own = signs.filter((each) => evidence.nameOf(each) === name)
    const last = own.reduce((one, other) => (isLater(other, one) ? other : one))
    return last.period === undefined && last.line > 0 ? evidence.next(last, 'started') : undefined
  })
  return restarts.includes(undefined) ? [] : restarts.filter((each) => each !== undefined)
}
