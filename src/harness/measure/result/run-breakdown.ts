import { joinedTime } from '../../../config/production/latency/breakdown.ts'
import type { BenchResult } from './bench-result.ts'

/** For the phase of the headline latency. The leader can differ between runs, so the servers are those of the first. */
export function runBreakdown({
  headline,
  boots,
}: Pick<BenchResult, 'headline' | 'boots'>): Pick<BenchResult, 'breakdown'> {
  const phase = headline.findLast(({ unit }) => unit === 'us')?.phase
  const all = boots.flatMap(({ phases }) => phases.find(({ name }) => name === phase)?.use?.breakdown ?? [])
  const [first] = all
  if (phase === undefined || first === undefined) return {}
  const write = joinedTime(all.map((each) => each.write))
  const read = joinedTime(all.map((each) => each.read))
  return { breakdown: { ...first, phase, write, read } }
}
