/** Throughput and latency over time with the events of the servers. The page's script draws it with uPlot. */
import { phaseWords } from '../../../plan/model/phase-name.ts'
import type { BenchResult, BootResult } from '../../../harness/measure/result/bench-result.ts'
import { EVENT_TEXT, eventsText } from '../bench-facts.ts'
import { capacityPercentOf, judgedPhases, placesText } from '../bench-warnings.ts'
import type { TimeRun } from '../../document/html/time-run.ts'
import { chart, table, type Document, type Table } from '../../document/document.ts'

/** More events hide the lines below them; the JSON has all. */
const EVENTS_MAX = 500

export function timeRuns({ boots }: Pick<BenchResult, 'boots'>): readonly TimeRun[] {
  return boots.map((boot, index) => timeRun(fromFirstPhase(boot), `Run ${index + 1}`))
}

export function timeChart(result: BenchResult): Document {
  const { boots, phases, plan } = result
  if (boots.every((boot) => boot.phases.every(({ series }) => series.points.length < 2))) return null
  const judged = judgedPhases(phases)
  const unsteady = judged.filter(({ steady }) => !steady)
  const steadiness =
    unsteady.length === 0
      ? `Throughput and latency were steady ${placesText(judged, phases)}`
      : `Throughput or latency was unstable ${placesText(unsteady, phases)}`
  const events = boots.flatMap((boot) => boot.events)
  const finding = events.length === 0 || plan.remote !== null ? steadiness : `${steadiness}, with ${eventsText(boots)}`
  return chart({
    finding,
    how: howText(boots),
    drawing: { kind: 'time', runs: timeRuns(result) },
    numbers: eventTable(boots.map(fromFirstPhase)),
  })
}

function howText(boots: readonly BootResult[]): string {
  const [series] = boots.flatMap(({ phases }) => phases.map((phase) => phase.series))
  const every = series === undefined ? '' : `One value every ${series.intervalMs} ms. `
  const hasFaults = boots.some(({ faults = [] }) => faults.length > 0)
  return `${every}Shaded: excluded as warm-up. Vertical lines: ${hasFaults ? 'faults and events' : 'events'} in the servers.`
}

function eventTable(boots: readonly BootResult[]): Table | null {
  const rows = boots.flatMap(({ events, faults = [] }, index) => {
    const row = (atMs: number, server: string, kind: string, durationMs: number | null, detail: string): string[] => [
      `${(atMs / 1_000).toFixed(2)} s`,
      boots.length === 1 ? server : `${server}, run ${index + 1}`,
      kind,
      durationMs === null ? '-' : `${Math.round(durationMs)} ms`,
      detail,
    ]
    return [
      ...faults.map((each) => row(each.startMs, each.servers.join(', ') || '-', 'fault', each.durationMs, each.fault)),
      ...events.map((each) =>
        row(each.atMs, String(each.server), EVENT_TEXT[each.kind][0], each.durationMs, each.detail),
      ),
    ]
  })
  return table(['time', 'server', 'event', 'duration', 'detail'], rows.slice(0, EVENTS_MAX))
}

function shortName(phase: string): string {
  const percent = capacityPercentOf(phase)
  return percent === null ? phaseWords(phase) : `${percent} %`
}

/** Times count from the first measured phase, as those of `--fault` do. */
function fromFirstPhase(boot: BootResult): BootResult {
  const zeroMs = boot.phases[0]?.startMs ?? 0
  return {
    ...boot,
    phases: boot.phases.map((phase) => ({ ...phase, startMs: phase.startMs - zeroMs })),
    events: boot.events.map((event) => ({ ...event, atMs: event.atMs - zeroMs })),
    faults: (boot.faults ?? []).map((fault) => ({ ...fault, startMs: fault.startMs - zeroMs })),
  }
}

function timeRun({ phases, events, faults = [] }: BootResult, name: string): TimeRun {
  const points = phases.flatMap(({ startMs, series: { intervalMs, points: all } }, phaseIndex) => {
    const own = all.map(({ operations, p50, p99, max }, index) => ({
      seconds: (startMs + index * intervalMs) / 1_000,
      opsPerSecond: operations / (intervalMs / 1_000),
      p50: inMs(p50),
      p99: inMs(p99),
      max: inMs(max),
    }))
    const gap = {
      seconds: (startMs + all.length * intervalMs) / 1_000,
      opsPerSecond: null,
      p50: null,
      p99: null,
      max: null,
    }
    return phaseIndex === phases.length - 1 ? own : [...own, gap]
  })
  return {
    name,
    columns: {
      seconds: points.map(({ seconds }) => Number(seconds.toFixed(3))),
      opsPerSecond: points.map(({ opsPerSecond }) => opsPerSecond),
      p50: points.map(({ p50 }) => p50),
      p99: points.map(({ p99 }) => p99),
      max: points.map(({ max }) => max),
    },
    phases: phases.map(({ name: phase, startMs, series: { intervalMs, cut, points: all } }) => ({
      name: phaseWords(phase),
      shortName: shortName(phase),
      from: startMs / 1_000,
      to: (startMs + all.length * intervalMs) / 1_000,
      cutTo: (startMs + cut * intervalMs) / 1_000,
    })),
    events: [
      ...faults.map(({ fault, startMs }) => ({
        at: startMs / 1_000,
        kind: 'fault',
        text: `fault ${fault}`,
        label: fault,
      })),
      ...events.slice(0, EVENTS_MAX).map(({ atMs, server, kind, durationMs }) => ({
        at: atMs / 1_000,
        kind,
        text: `${EVENT_TEXT[kind][0]} on server ${server}${durationMs === null ? '' : ` (${durationMs} ms)`}`,
      })),
    ],
  }
}

function inMs(us: number | null): number | null {
  return us === null ? null : us / 1_000
}
