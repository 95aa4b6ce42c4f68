/** Measures the whole recommended file against its starting point. */
import { assert } from '../../../base/kernel/assert.ts'
import { THRESHOLDS } from '../../../base/stats/thresholds.ts'
import type { RunPlan } from '../../../plan/model/plan.ts'
import type { CompareLength } from '../../compare/compare-length.ts'
import { withSettings } from '../trials/configured-plan.ts'
import { plannedDesign, type BeforeAfter } from './design.ts'
import { pairedDesigns, pairedDesignsMs, type DesignContext } from './paired-designs.ts'
import { peakFactsOf } from './peak-facts.ts'
import { WORKERS_KEY } from '../../../advice/sizing/read-thread.ts'

interface GainTask extends Pick<BeforeAfter, 'settings' | 'askedRatePerSecond'> {
  /** The starting point, with the changes that cannot affect its speed. */
  readonly plan: RunPlan
  /** `defaults` or `today`. */
  readonly startName: string
  /** The trials measure the latency spikes of snapshots too. */
  readonly hasCycle: boolean
  /** The alternatives of new servers follow, and reuse the recommended servers. */
  readonly keepsRecommended: boolean
}

/** A gain that four pairs do not even show is too small for a headline. */
export const GAIN_LENGTH: CompareLength = { kind: 'decided', pairs: THRESHOLDS.pairs.table, briefPairs: 4 }
/** Each pair with a snapshot cycle takes a minute. */
const CYCLE_LENGTH: CompareLength = { kind: 'pairs', pairs: THRESHOLDS.pairs.verdict }

export function expectedGainMs(plan: RunPlan, hasCycle: boolean): number {
  return pairedDesignsMs(plan, THRESHOLDS.pairs.verdict, hasCycle)
}

/** @param limitMs Infinity: no limit @throws ZktuneError Interrupted */
export async function measureGain(task: GainTask, limitMs: number, context: DesignContext): Promise<BeforeAfter> {
  const { plan, settings, askedRatePerSecond, startName, hasCycle, keepsRecommended } = task
  const startMs = performance.now()
  const sides = [
    { ...plannedDesign(plan, 'settings'), name: startName },
    { ...plannedDesign(withSettings(plan, settings), 'nothing'), name: 'recommended' },
  ]
  const { designs, ratePerSecond, commitUs, pairs, trials } = await pairedDesigns(
    {
      sides,
      hasPeak: true,
      hasCycle,
      ratePerSecond: askedRatePerSecond,
      length: hasCycle ? CYCLE_LENGTH : GAIN_LENGTH,
      limitMs,
      keepsRecommended,
      staysOnFirstServers: false,
    },
    context,
  )
  const [start, recommended] = designs
  assert(start !== undefined && recommended !== undefined, 'each side has a result')
  const hasOneThread = settings[WORKERS_KEY] === '0' && commitUs !== null
  return {
    start,
    recommended,
    settings,
    askedRatePerSecond,
    ratePerSecond,
    ...(hasOneThread && { threadCapPerSecond: 1e6 / commitUs }),
    atPeak: peakFactsOf(trials),
    pairs,
    tookMs: performance.now() - startMs,
  }
}
