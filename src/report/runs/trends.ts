/** Saved runs that can be compared with each other, and how the latest differs from the one before. */
import { groupsOf } from '../../base/kernel/groups.ts'
import {
  changeText,
  counted,
  insteadOf,
  latencyText,
  milliseconds,
  rateText,
  rounded,
} from '../../base/text/numbers.ts'
import type { BenchResult, HeadlineFigure, PhaseResult } from '../../harness/measure/result/bench-result.ts'
import { placeOf } from '../bench/load-words.ts'
import { configurationText, titleText } from '../bench/bench-summary.ts'
import { withMeansOfRuns } from '../bench/shown-phases.ts'
import { stateText } from '../../plan/model/state-text.ts'
import { loadText, plannedLoadText } from '../config/plan-document.ts'

export interface Measure {
  readonly name: string
  readonly title: string
  readonly metric: string
  readonly unit: 'ops/s' | 'ms'
  readonly read: (phase: PhaseResult) => number | null
  readonly text: (value: number) => string
}

export const THROUGHPUT: Measure = {
  name: 'throughput',
  title: 'Throughput',
  metric: 'all.opsPerSecond',
  unit: 'ops/s',
  read: ({ opsPerSecond }) => opsPerSecond,
  text: rounded,
}
export const P50: Measure = {
  name: 'p50',
  title: 'p50 latency',
  metric: 'all.p50',
  unit: 'ms',
  read: ({ latencyUs }) => latencyUs.p50,
  text: milliseconds,
}
export const P99: Measure = {
  ...P50,
  name: 'p99',
  title: 'p99 latency',
  metric: 'all.p99',
  read: ({ latencyUs }) => latencyUs.p99,
}

/** One figure of the same phase in each run that has it, oldest first. */
interface Trend {
  /** `at full load` */
  readonly place: string
  readonly points: readonly { readonly startedAt: string; readonly value: number }[]
}

/** The complete runs with the same servers and load, oldest first; the group of the latest run comes first. */
export function comparableRuns(results: readonly BenchResult[]): readonly (readonly BenchResult[])[] {
  const complete = results.filter(({ partial, headline }) => !partial && headline.length > 0)
  const newestFirst = complete.toSorted((one, other) => other.startedAt.localeCompare(one.startedAt))
  return groupsOf(newestFirst, conditionsOf).map((group) => group.toReversed())
}

/** The settings are not among them: a trend shows the effect of changes to a file. */
function conditionsOf(result: BenchResult): string {
  const { workload, load, fullLoad, profiles, links, faults = [], hosts, hardware } = result.plan
  const state = stateText(result.plan)
  return JSON.stringify([
    titleText(result),
    profiles,
    workload,
    load,
    fullLoad?.kind,
    links,
    faults,
    hosts?.file,
    hardware,
    state,
  ])
}

/** The load, the profiles and the faults. */
export function conditionsText({ plan }: BenchResult): string {
  const { cluster, ...profiles } = plan.profiles
  const names = [...Object.values(profiles).filter((name) => name !== cluster), ...(plan.faults ?? [])]
  return [plannedLoadText(plan), loadText(plan.workload), stateText(plan) ?? [], names.join(', ')].flat().join(' · ')
}

/** From the phase that the summary of the run shows. */
export function shownFigure({ headline }: BenchResult, measure: Measure): HeadlineFigure | undefined {
  return headline.findLast(({ metric }) => metric === measure.metric)
}

/** The phase is the one in the headline of the latest run. Null if that run lacks the figure. */
export function trendOf(measure: Measure, runs: readonly BenchResult[]): Trend | null {
  const last = runs.at(-1)
  const latest = last && shownFigure(last, measure)
  if (latest === undefined || latest.value === null) return null
  const points = runs.flatMap((run) => {
    const phase = withMeansOfRuns(run).phases.find(({ name }) => name === latest.phase)
    const value = phase === undefined ? null : measure.read(phase)
    return value === null ? [] : [{ startedAt: run.startedAt, value }]
  })
  return { place: placeOf(latest.phase), points }
}

/** Since the run before: `+5.9 %`; null for the first run. */
export function lastChange({ points }: Trend): string | null {
  const last = points.at(-1)
  const before = points.at(-2)
  return last === undefined || before === undefined || before.value === 0 ? null : changeText(last.value / before.value)
}

/** `The latest run of zoo.cfg reached 36,000 instead of 34,000 ops/s (+5.9 %)` @param count of all saved results */
export function historyAnswer(results: readonly BenchResult[], count: number): string {
  const [runs = []] = comparableRuns(results)
  const latest = runs.at(-1)
  // At a fixed rate, the throughput is that rate.
  const measure = latest?.phases.every(({ kind }) => kind === 'open') === true ? P99 : THROUGHPUT
  const trend = trendOf(measure, runs)
  const last = trend?.points.at(-1)
  const before = trend?.points.at(-2)
  if (latest === undefined || trend === null || last === undefined)
    return count === 0 ? 'No saved runs' : `${counted(count, 'saved run')}, without results for a trend`
  const [verb, text] = measure === P99 ? (['had a p99 of', latencyText] as const) : (['reached', rateText] as const)
  const isLast = results.every(({ startedAt }) => startedAt <= latest.startedAt)
  const start = `The latest ${isLast ? '' : 'complete '}run of ${configurationText(latest)} ${verb}`
  const change = lastChange(trend)
  if (before === undefined || change === null) return `${start} ${text(last.value)}`
  return `${start} ${insteadOf(text(last.value), text(before.value))} (${change})`
}
