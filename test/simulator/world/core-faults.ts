import type { Prng } from '../../../src/base/kernel/prng.ts'

/** Fault rates of this world, drawn from the seed. Chances are per message, intervals in virtual milliseconds. */
export interface FaultRates {
  /** Each new leader is likely to crash while it takes over. */
  readonly crashesLeaders: boolean
  readonly lossChance: number
  readonly duplicateChance: number
  /** Chance that a message takes up to `strayMs`, so that later messages overtake it. */
  readonly strayChance: number
  readonly strayMs: number
  readonly delayMs: number
  readonly crashEveryMs: number
  readonly crashAllEveryMs: number
  /** Chance that a new leader crashes within 30 ms, after sending only part of its messages. */
  readonly crashNewLeaderChance: number
  readonly partitionEveryMs: number
  readonly resetEveryMs: number
  readonly pauseEveryMs: number
  readonly diskSlowEveryMs: number
  readonly hasWipe: boolean
}

/** The rates by the name of their fault, with the value that turns it off. */
const OFF = {
  loss: { lossChance: 0 },
  duplicates: { duplicateChance: 0 },
  strays: { strayChance: 0 },
  crashes: { crashEveryMs: Infinity },
  crashesOfAll: { crashAllEveryMs: Infinity },
  crashesOfNewLeaders: { crashNewLeaderChance: 0 },
  partitions: { partitionEveryMs: Infinity },
  resets: { resetEveryMs: Infinity },
  pauses: { pauseEveryMs: Infinity },
  slowDisks: { diskSlowEveryMs: Infinity },
  wipes: { hasWipe: false },
} as const satisfies Readonly<Record<string, Partial<FaultRates>>>

/** Names of the faults that a core world can inject. */
export const CORE_FAULTS: readonly string[] = Object.keys(OFF)

/** @returns the rates without the faults of these names; the others do not change */
export function withoutFaults(rates: FaultRates, names: readonly string[]): FaultRates {
  const off = Object.entries(OFF).filter(([name]) => names.includes(name))
  return Object.assign({ ...rates }, ...off.map(([, change]) => change)) as FaultRates
}

export function drawFaultRates(prng: Prng): FaultRates {
  // In a third of the worlds, leaders keep crashing while they take over. Most bugs are in recovery.
  const crashesLeaders = prng.chance(0.35)
  const stormy = (values: readonly number[]): number => (prng.chance(0.5) ? prng.pick(values) : Infinity)
  return {
    crashesLeaders,
    lossChance: prng.pick(crashesLeaders ? [0, 0.02, 0.1] : [0, 0, 0.01, 0.05, 0.2]),
    duplicateChance: prng.pick([0, 0.02, 0.2]),
    strayChance: prng.pick([0, 0.01, 0.1]),
    strayMs: prng.pick([20, 200, 3_000]),
    delayMs: crashesLeaders ? prng.pick([0.2, 2]) : prng.pick([0.5, 4, 20]),
    crashEveryMs: crashesLeaders ? prng.pick([40, 120]) : stormy([150, 600, 2_500]),
    crashAllEveryMs: prng.chance(0.3) ? prng.pick([1_000, 4_000]) : Infinity,
    crashNewLeaderChance: crashesLeaders ? prng.pick([0.5, 0.8]) : prng.pick([0, 0, 0.2]),
    partitionEveryMs: crashesLeaders ? prng.pick([100, 300]) : stormy([300, 1_000]),
    resetEveryMs: stormy([60, 300]),
    pauseEveryMs: stormy([200, 1_000]),
    diskSlowEveryMs: stormy([200, 1_000]),
    hasWipe: prng.chance(0.2),
  }
}
