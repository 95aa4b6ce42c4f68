/** Whether a gain matters for an ensemble. A percentage alone does not tell that. */
import { insteadOf } from '../../base/text/numbers.ts'
import type { Stance } from '../../config/deployment/offer.ts'
import { GIB } from '../../config/sizing/disk.ts'
import { MIB } from '../../config/sizing/memory.ts'
import { metricWords } from '../../harness/measure/metric.ts'
import { valueText } from './known/metric-effect.ts'

export interface BeforeAndAfter {
  readonly metric: string
  readonly before: number
  readonly after: number
}

/** A gain must reach both limits. The amount has the unit of the metric. */
const LEAST: Readonly<Record<string, { readonly amount: number; readonly share: number }>> = {
  'snapshot.size': { amount: 256 * MIB, share: 0.3 },
  'heap.live': { amount: 64 * MIB, share: 0.3 },
  'disk.writtenPerDay': { amount: 10 * GIB, share: 0.3 },
  'wait.hang': { amount: 2_000, share: 0.2 },
  'outage.hang': { amount: 2_000, share: 0.2 },
  'all.p99': { amount: 5_000, share: 0.2 },
  'all.mean': { amount: 1_000, share: 0.2 },
}

export function isWorthwhile({ metric, before, after }: BeforeAndAfter): boolean {
  const least = LEAST[metric]
  return least === undefined || before - after >= Math.max(least.amount, least.share * before)
}

/** `snapshot size 95 instead of 288 MiB` */
export function figuresText({ metric, before, after }: BeforeAndAfter): string {
  return `${metricWords(metric)} ${insteadOf(valueText(metric, after), valueText(metric, before))}`
}

export function tooLittle(gain: BeforeAndAfter): Stance {
  return { position: 'not-worth-it', reason: `Too little gain: ${figuresText(gain)}.` }
}
