import type { BenchResult } from '../../harness/measure/result/bench-result.ts'
import type { ReplayResult, ReplayShape } from '../../harness/measure/result/replay-result.ts'
import { counted, grouped, percent } from '../../base/text/numbers.ts'

/** More of them mean that the load was another one. */
const OTHER_ANSWERS_SHARE = 0.01

/** How close the load came to the recording; null for a run without a replay. */
export function replayText({ phases }: Pick<BenchResult, 'phases'>): string | null {
  const replay = phases.find((phase) => phase.replay !== undefined)?.replay
  if (replay === undefined) return null
  const { recorded, sent } = replay
  const all = sent.requests === recorded.requests ? 'all' : `${grouped(sent.requests)} of`
  return [
    `${all} ${counted(recorded.requests, 'request')} sent`,
    `mix within ${(100 * mixDistance(recorded, sent)).toFixed(1)} points`,
    `written bytes within ${percent(Math.abs(1 - ratioOf(sent.valueBytes, recorded.valueBytes)), 2)}`,
    `at most ${grouped(sent.burst.most)} requests in 0.1 s (recorded: ${grouped(recorded.burst.most)})`,
  ].join(', ')
}

/** @returns null when almost all answers were those of the recording */
export function otherAnswersText({ phases }: Pick<BenchResult, 'phases'>): string | null {
  const replay: ReplayResult | undefined = phases.find((phase) => phase.replay !== undefined)?.replay
  const share = replay === undefined ? 0 : ratioOf(replay.otherAnswers, replay.sent.requests)
  if (replay === undefined || share < OTHER_ANSWERS_SHARE || replay.sent.requests === 0) return null
  return (
    `${percent(share, 2)} of the answers differ from the recording, such as NONODE instead of a value, because requests ` +
    'overtook others that they depend on. Fix: a lower --speed.'
  )
}

/** The largest difference between the shares of an operation. */
function mixDistance(one: ReplayShape, other: ReplayShape): number {
  const kinds = Object.keys({ ...one.byOperation, ...other.byOperation }) as (keyof typeof one.byOperation)[]
  const shareIn = ({ byOperation, requests }: ReplayShape, kind: (typeof kinds)[number]): number =>
    (byOperation[kind] ?? 0) / Math.max(1, requests)
  return Math.max(0, ...kinds.map((kind) => Math.abs(shareIn(one, kind) - shareIn(other, kind))))
}

function ratioOf(part: number, whole: number): number {
  if (whole === 0) return part === 0 ? 1 : Infinity
  return part / whole
}
