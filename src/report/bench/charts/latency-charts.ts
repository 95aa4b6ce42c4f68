/** Latency by percentile, and latency against load. */
import type { BenchResult, LatencySummary, PhaseResult } from '../../../harness/measure/bench-result.ts'
import { grouped, milliseconds, withinReach } from '../../../base/text/numbers.ts'
import { KNEE, placeOf } from '../bench-headline.ts'
import { errorCount } from '../bench-warnings.ts'
import { linearAxis, logAxis, stepAxis, tickText } from '../../document/axis.ts'
import type { Plot } from '../../document/chart.ts'
import { chart, right, table, type Chart, type Table } from '../../document/document.ts'

const PERCENTILES = [
  ['p50', 50],
  ['p90', 90],
  ['p95', 95],
  ['p99', 99],
  ['p999', 99.9],
] as const satisfies readonly (readonly [keyof LatencySummary, number])[]

/** The number of colours for steps of a load. */
const STEPS = 5
/** Above this, a latency changed enough for the title to say so. */
const CHANGE_MIN = 1.2

/** One line for each load step. */
export function percentileChart(result: BenchResult): Chart | null {
  const phases = result.phases.filter(({ latencyUs }) => latencyUs.p50 !== null)
  const headline = phases.find(({ name }) => name === result.headline.find(({ unit }) => unit === 'us')?.phase)
  if (headline === undefined) return null
  const values = phases.flatMap(({ latencyUs }) => PERCENTILES.flatMap(([name]) => latencyUs[name] ?? []))
  const x = stepAxis(
    PERCENTILES.map(([, percentile]) => percentile),
    (value) => `p${value}`,
  )
  const y = logAxis(Math.max(1, Math.min(...values)), Math.max(...values), (us) => tickText(us / 1_000))
  const lines = phases.map((phase, index) => ({
    look: stepLook(index, phases.length),
    points: PERCENTILES.flatMap(([name, percentile]) => {
      const us = phase.latencyUs[name]
      return us === null ? [] : [{ x: percentile, y: us, text: `${phase.name}: p${percentile} ${milliseconds(us)} ms` }]
    }),
  }))
  const { p50, p99 } = headline.latencyUs
  const tail = p99 === null ? '' : `, and 1 in 100 over ${shortMs(p99)} ms`
  return chart({
    finding: `Half of the requests took up to ${shortMs(p50 ?? 0)} ms${tail} ${placeOf(headline.name)}`,
    how: 'Latency by percentile for each load step; logarithmic scale.',
    drawing: {
      kind: 'plot',
      name: 'percentiles',
      label: 'Latency by percentile',
      x,
      y,
      xTitle: 'Percentile of all requests',
      yTitle: 'Latency (ms)',
      lines,
      legend: phases.map(({ name }, index) => ({ look: stepLook(index, phases.length), text: name })),
    },
    numbers: phaseTable(phases),
  })
}

/** p50 and p99 of each step against its throughput; nothing for a single step. */
export function loadChart({ phases, headline }: Pick<BenchResult, 'phases' | 'headline'>): Chart | null {
  const open = phases.filter(({ kind, latencyUs }) => kind === 'open' && latencyUs.p50 !== null)
  const steps = (open.length > 1 ? open : phases.filter(({ latencyUs }) => latencyUs.p50 !== null)).toSorted(
    (one, other) => one.opsPerSecond - other.opsPerSecond,
  )
  const [first, last] = [steps[0], steps.at(-1)]
  if (first === undefined || last === undefined || steps.length < 2) return null
  const capacity = open.length > 1 ? (headline.find(({ unit }) => unit === 'ops/s')?.value ?? null) : null
  const knee = steps.find(({ name }) => name === KNEE)
  const values = steps.flatMap(({ latencyUs: { p50, p99 } }) => [p50, p99].flatMap((value) => value ?? []))
  const x = linearAxis(Math.max(capacity ?? 0, last.opsPerSecond), grouped)
  const y = logAxis(Math.max(1, Math.min(...values)), Math.max(...values), (us) => tickText(us / 1_000))
  const lineOf = (look: string, figureName: 'p50' | 'p99'): Plot['lines'][number] => ({
    look,
    points: steps.flatMap(({ name, opsPerSecond, latencyUs }) => {
      const us = latencyUs[figureName]
      const text = `${name}: ${grouped(opsPerSecond)} ops/s, ${figureName} ${milliseconds(us)} ms`
      return us === null ? [] : [{ x: opsPerSecond, y: us, text }]
    }),
  })
  const bars = steps.flatMap(({ kind, opsPerSecond, latencyUs: { p99 } }) => {
    return kind === 'open' && p99 !== null
      ? [{ name: `${grouped(opsPerSecond)} ops/s`, value: p99, result: `${milliseconds(p99)} ms` }]
      : []
  })
  return chart({
    finding: changeText(steps),
    how:
      `Latency against throughput.${capacity === null ? '' : ' Capacity: the highest throughput that the servers reached.'}` +
      (knee === undefined ? '' : ' Knee: the highest rate at which requests do not wait for a CPU core.'),
    drawing: {
      kind: 'plot',
      name: 'load',
      label: 'Latency against load',
      x,
      y,
      xTitle: 'Throughput (ops/s)',
      yTitle: 'Latency (ms)',
      lines: [lineOf('series-1', 'p50'), lineOf('series-2', 'p99')],
      legend: [
        { look: 'series-1', text: 'p50' },
        { look: 'series-2', text: 'p99' },
      ],
      markers: [
        ...(knee === undefined ? [] : [{ text: `knee ${grouped(knee.opsPerSecond)}`, at: knee.opsPerSecond }]),
        ...(capacity === null ? [] : [{ text: `capacity ${grouped(capacity)}`, at: capacity }]),
      ],
    },
    ...(bars.length < 2 ? {} : { sketch: { kind: 'bars', title: 'p99 latency by load', rows: bars } }),
  })
}

/** @param steps by throughput; at least one */
function changeText(steps: readonly PhaseResult[]): string {
  const name = steps.some(({ latencyUs }) => latencyUs.p99 === null) ? 'p50' : 'p99'
  const values = steps.flatMap(({ latencyUs }) => latencyUs[name] ?? [])
  const [from, to] = [values[0], values.at(-1)]
  const rates = steps.map(({ opsPerSecond }) => grouped(opsPerSecond))
  const span = `between ${rates[0]} and ${rates.at(-1)} ops/s`
  if (from === undefined || to === undefined || values.length < steps.length) return `Latency ${span}`
  const [low, high] = [Math.min(...values), Math.max(...values)]
  if (high <= CHANGE_MIN * low) return `${name} stays near ${shortMs(to)} ms ${span}`
  if (to === high && from === low) return `${name} rises from ${shortMs(from)} to ${shortMs(to)} ms ${span}`
  if (to === low && from === high) return `${name} falls from ${shortMs(from)} to ${shortMs(to)} ms ${span}`
  return `${name} varies from ${shortMs(low)} to ${shortMs(high)} ms ${span}`
}

function phaseTable(phases: readonly PhaseResult[]): Table | null {
  return table(
    ['phase', ...right('target/s', 'ops/s', 'errors', 'p50 ms', 'p90 ms', 'p95 ms', 'p99 ms', 'p99.9 ms', 'max ms')],
    phases.map((phase) => [
      phase.name,
      phase.ratePerSecond === null ? '-' : grouped(phase.ratePerSecond),
      grouped(phase.opsPerSecond),
      grouped(errorCount(phase)),
      ...([...PERCENTILES.map(([name]) => name), 'max'] as const).map((name) => milliseconds(phase.latencyUs[name])),
    ]),
  )
}

/** Light to dark, in the order of the phases. */
function stepLook(index: number, count: number): string {
  return `step-${count === 1 ? STEPS : 1 + Math.round((index / (count - 1)) * (STEPS - 1))}`
}

/** For titles: two digits, as in the headline of a single run. */
function shortMs(us: number): string {
  return withinReach(us / 1_000, null)
}
