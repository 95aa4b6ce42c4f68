/** Measures the decided files of new servers beside each alternative: another number of servers, and the other choice for TLS. */
import { assert } from '../../../base/kernel/assert.ts'
import type { SettingValues } from '../facts/settings.ts'
import { withSettings } from '../trials/configured-plan.ts'
import { CAPACITY } from '../trials/latency-metrics.ts'
import { THRESHOLDS } from '../../../base/stats/thresholds.ts'
import {
  designName,
  type BeforeAfter,
  type DesignTable,
  type DesignTask,
  type MeasuredDesign,
  type PlannedDesign,
} from './design.ts'
import { alternativeMs, pairedDesigns, type DesignContext, type PairedDesigns } from './paired-designs.ts'

interface DesignConditions {
  /** The decided changes of the starting settings. */
  readonly settings: SettingValues
  /** The rate of the user's servers; null: unknown. */
  readonly askedRatePerSecond: number | null
  /** The measurement of the gain; undefined: there was none. */
  readonly gain: BeforeAfter | undefined
}

/** The rows of the alternatives show values, and claim no difference. */
const PAIRS = THRESHOLDS.pairs.interval
/** Servers that fall behind get one more comparison, at this share of the rate. */
const LOWER_SHARE = 0.25
/** A light load for an ensemble on one machine, per second. */
const LIGHT_RATE = 1_000

export function expectedDesignMs({ designs: [, ...alternatives] }: DesignTask): number {
  return alternatives.reduce((sum, design) => sum + alternativeMs(design, PAIRS), 0)
}

/** @param limitMs Infinity: no limit @throws ZktuneError Interrupted */
export async function measureDesigns(
  task: DesignTask,
  { settings, askedRatePerSecond, gain }: DesignConditions,
  limitMs: number,
  context: DesignContext,
): Promise<DesignTable> {
  const startMs = performance.now()
  // In the order of the gain, so that the plan equals that of its running servers.
  const isOfGain = ([key]: readonly [string, string]): boolean => key in (gain?.settings ?? {})
  const steps = [false, true].map((wanted) =>
    Object.fromEntries(Object.entries(settings).filter((each) => isOfGain(each) === wanted)),
  )
  const decided = (design: PlannedDesign) => ({
    ...design,
    name: designName(design),
    plan: steps.reduce(withSettings, design.plan),
  })
  const own = decided(task.designs[0])
  const alternatives = task.designs.slice(1)
  const measured = new Map<PlannedDesign | undefined, PairedDesigns>()
  let ratePerSecond = gain === undefined ? askedRatePerSecond : uncrowdedRate(gain.recommended, gain.ratePerSecond)
  // Only the comparison with TLS has a peak, from which a rate can follow.
  const order = gain === undefined ? alternatives.toSorted((one) => (one.differsIn === 'tls' ? -1 : 0)) : alternatives
  for (const design of order.length === 0 ? [undefined] : order) {
    const hasPeak = design?.differsIn !== 'servers'
    const measureAt = (rate: number | null): Promise<PairedDesigns> =>
      pairedDesigns(
        {
          sides: design === undefined ? [own] : [own, decided(design)],
          hasPeak,
          hasCycle: false,
          ratePerSecond: rate,
          length: { kind: 'pairs', pairs: PAIRS },
          keepsRecommended: true,
          staysOnFirstServers: true,
          limitMs: limitMs - (performance.now() - startMs),
        },
        context,
      )
    let pairs = await measureAt(ratePerSecond ?? (hasPeak ? null : LIGHT_RATE))
    // More servers on the same cores can miss a rate that the recommended ones reach.
    if (pairs.ratePerSecond !== null && pairs.hasFallenBehind)
      pairs = await measureAt(Math.ceil(LOWER_SHARE * pairs.ratePerSecond))
    measured.set(design, pairs)
    ratePerSecond = pairs.ratePerSecond ?? ratePerSecond
  }
  return tableOf(task, measured, { askedRatePerSecond, tookMs: performance.now() - startMs })
}

/** On full cores, five servers would seem several times as slow as three. */
function uncrowdedRate({ figures }: MeasuredDesign, ratePerSecond: number | null): number | null {
  const isCrowded = Object.values(figures).some(({ mark }) => mark === 'shared-cores')
  return isCrowded && ratePerSecond !== null ? Math.min(ratePerSecond, LIGHT_RATE) : ratePerSecond
}

function tableOf(
  { designs: [, ...alternatives], hasWholeState }: DesignTask,
  measured: ReadonlyMap<PlannedDesign | undefined, PairedDesigns>,
  { askedRatePerSecond, tookMs }: Pick<DesignTable, 'askedRatePerSecond' | 'tookMs'>,
): DesignTable {
  const all = [...measured.values()]
  const hasPeak = ({ designs: [own] }: PairedDesigns): boolean => own?.figures[CAPACITY] !== undefined
  // A slow alternative lowers the rate of its own comparison and of the later ones, so the first has the rate of the table.
  const main = all.find(({ designs: [own] }) => own?.problem === null) ?? all[0]
  const [atRate] = main?.designs ?? []
  assert(main !== undefined && atRate !== undefined, 'the recommended design is always measured')
  const [withPeak = atRate] = all.find(hasPeak)?.designs ?? []
  const peakFigure = withPeak.figures[CAPACITY]
  const recommended = { ...withPeak, figures: { ...(peakFigure && { [CAPACITY]: peakFigure }), ...atRate.figures } }
  const peak = peakFigure?.value ?? Infinity
  return {
    recommended,
    alternatives: alternatives.flatMap((design) => {
      const { designs: [, other] = [], ratePerSecond = null } = measured.get(design) ?? {}
      if (other === undefined) return []
      return ratePerSecond === null || ratePerSecond === main.ratePerSecond ? other : { ...other, ratePerSecond }
    }),
    askedRatePerSecond,
    hasWholeState,
    ratePerSecond: main.ratePerSecond ?? askedRatePerSecond ?? LIGHT_RATE,
    answeredPerSecond: peak < (askedRatePerSecond ?? 0) ? peak : null,
    trials: main.pairs,
    tookMs,
  }
}
