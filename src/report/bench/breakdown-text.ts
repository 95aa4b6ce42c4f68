import { rateText } from '../../base/text/numbers.ts'
import type { BenchResult } from '../../harness/measure/result/bench-result.ts'
import { msText, serverTimes, stageChart, stagesText } from '../config/latency/stage-text.ts'
import type { Document } from '../document/document.ts'
import { isWithheld } from '../../harness/measure/result/metric.ts'

/** `17 ms in the servers: queue before fsync 15, fsync 0.6`; null without counted writes. */
export function writeText({ breakdown, phases }: BenchResult): string | null {
  const marks = phases.find(({ name }) => name === breakdown?.phase)?.latencyMarks
  if (!breakdown?.write || isWithheld(marks?.p50)) return null
  const stages = stagesText(breakdown.write)
  return `${msText(breakdown.write.meanMs)} in the servers${stages === '' ? '' : `: ${stages}`}`
}

export function writeChart({ breakdown, phases, boots }: BenchResult): Document {
  const phase = phases.find(({ name }) => name === breakdown?.phase)
  if (breakdown === undefined || phase === undefined) return null
  const run = boots.length > 1 ? ', in the first run' : ''
  return stageChart(`Where a write spends its time at ${rateText(phase.opsPerSecond)}${run}`, serverTimes(breakdown))
}
