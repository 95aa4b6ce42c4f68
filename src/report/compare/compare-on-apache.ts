import {
  durationFlag,
  loadFlags,
  metricFlags,
  minEffectFlag,
  profileFlags,
  quoted,
  workloadFlags,
} from '../../config/profile/command-flags.ts'
import type { CompareResult } from '../../tools/compare/compare-result.ts'

/** The command that repeats a comparison on Apache ZooKeeper, with the same profiles, load and metrics. */
export function commandOnApache(result: CompareResult): string {
  const { arms, design, notes } = result
  return [
    'zktune compare',
    ...arms.map(({ name }) => quoted(name)),
    '--engine apache',
    // A JVM needs a longer warm-up.
    ...sharedFlags(result).filter((flag) => !flag.startsWith('--warmup ')),
    '--warmup steady',
    ...figureFlags(result),
    ...minEffectFlag(design.minEffect),
    ...(notes.some(({ kind }) => kind === 'durability') ? ['--across-durability'] : []),
  ].join(' ')
}

/** A profile that only some configurations have is an argument, not a flag. */
function sharedFlags({ arms }: CompareResult): readonly string[] {
  const [first = [], ...others] = arms.map(({ plan }) => [
    ...profileFlags(plan),
    ...workloadFlags(plan),
    ...loadFlags(plan),
    ...durationFlag(plan),
  ])
  return first.filter((flag) => others.every((flags) => flags.includes(flag)))
}

function figureFlags({ arms: [first], comparisons }: CompareResult): readonly string[] {
  const figures = comparisons[0]?.figures ?? []
  // Only the failover time is in milliseconds.
  const names = figures.filter(({ unit }) => unit !== 'ms').map(({ metric }) => metric)
  return [
    ...(first === undefined ? [] : metricFlags(first.plan, names)),
    ...(names.length < figures.length ? ['--failover'] : []),
  ]
}
