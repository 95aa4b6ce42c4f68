/** The throughput by open requests. */
import { counted, grouped, latencyText, rateText } from '../../../base/text/numbers.ts'
import { CAPACITY } from '../../../plan/model/phase-name.ts'
import type { BenchResult } from '../../../harness/measure/result/bench-result.ts'
import type { Calibration } from '../../../harness/measure/calibration/plateau-search.ts'
import { fullLoadThroughput, throughputClaim } from '../../../harness/measure/calibration/throughput-claim.ts'
import { linearAxis } from '../../document/axis.ts'
import { chart, right, table, type Chart } from '../../document/document.ts'

export const CALIBRATION_ENDS: Readonly<Record<Calibration['end'], string>> = {
  plateau: 'more requests in flight gave no clear gain',
  'load-generator': 'the load generator was overloaded',
  errors: 'requests failed under more load',
  bound: 'more could fill a heap or expire sessions',
}

/** @param rowsMax a terminal keeps so many steps around the chosen one */
export function calibrationChart(result: BenchResult, rowsMax = Infinity): Chart | null {
  const { calibration } = result
  const full = result.phases.find(({ name }) => name === CAPACITY)
  if (calibration === undefined || full === undefined) return null
  const { openRequests: chosen } = throughputClaim(result)
  const rows = calibration.steps.map((step) => {
    const { opsPerSecond, p50Us } =
      step.openRequests === chosen
        ? { opsPerSecond: fullLoadThroughput(result), p50Us: (full.write ?? full).latencyUs.p50 }
        : step
    const latency = p50Us === null ? '-' : latencyText(p50Us)
    return {
      name: grouped(step.openRequests),
      value: opsPerSecond,
      result: rateText(opsPerSecond),
      beside: step.errors > 0 ? `${grouped(step.errors)} failed` : latency,
      look: step.openRequests === chosen ? 'series-1' : 'quiet',
    }
  })
  const end = Math.max(rowsMax, calibration.steps.findIndex(({ openRequests }) => openRequests === chosen) + 2)
  const heads = { name: 'in flight', beside: `${full.write === null ? 'read' : 'write'} p50` }
  return chart({
    finding: `Full load is ${counted(chosen, 'request')} in flight: ${whyChosen(calibration, chosen)}`,
    how: 'Throughput by the number of requests in flight. The other steps are short, so their values are rough.',
    drawing: {
      kind: 'rows',
      name: 'calibration',
      axis: linearAxis(Math.max(1, ...rows.map(({ value }) => value)), grouped),
      axisTitle: 'Throughput (ops/s)',
      rows,
    },
    sketch: { kind: 'bars', title: 'throughput', heads, rows: rows.slice(0, end).slice(-rowsMax) },
    numbers: table(
      right(heads.name, 'throughput', heads.beside),
      rows.map((row) => [row.name, row.result, row.beside]),
    ),
  })
}

function whyChosen({ end, steps }: Calibration, chosen: number): string {
  const isHighest = steps.every(({ openRequests }) => openRequests <= chosen)
  return end === 'plateau' && isHighest ? 'no higher load was tried' : CALIBRATION_ENDS[end]
}
