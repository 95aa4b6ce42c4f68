import { usableCpuTimes } from '../../../base/io/machine-room.ts'

/** Round rates per second, so that the latencies of different runs can be compared. */
const ROUND_RATES: readonly number[] = [1_000, 500, 200, 100, 50, 20, 10, 5, 2, 1]
/** Above this share of the throughput at full load, a load is not light. */
const LIGHT_MAX = 0.5
/** From this share of all cores on, requests often wait for one. */
const BUSY_MAX = 0.7
/** A lower rate has too few samples for a p99, so busy cores only give its latencies a mark. */
const UNTRIED_MAX = 500

function roundRateUpTo(perSecond: number): number {
  return ROUND_RATES.find((rate) => rate <= perSecond) ?? 1
}

/**
 * The highest round rate that the servers and the cores can hold. At low rates each request wakes several processes, so few cores are full
 * far below the capacity.
 *
 * @param opsPerSecond at full load
 * @param busyShareAt applies a rate, and returns the share of all cores that was in use
 */
export async function findLightRate(
  opsPerSecond: number,
  busyShareAt: (rate: number) => Promise<number>,
): Promise<number> {
  let rate = roundRateUpTo(LIGHT_MAX * opsPerSecond)
  while (rate > UNTRIED_MAX && (await busyShareAt(rate)) >= BUSY_MAX) rate = roundRateUpTo(rate - 1)
  return rate
}

/** Measures the use of the cores that this process may use. */
export class CoreUse {
  #idleMs = 0
  #totalMs = 0

  constructor() {
    this.read()
  }

  /** @returns the share of all cores that was in use since the last call, 0 to 1 */
  read(): number {
    const { idleMs, totalMs } = usableCpuTimes()
    const span = totalMs - this.#totalMs
    const share = span === 0 ? 0 : Math.min(1, 1 - (idleMs - this.#idleMs) / span)
    this.#idleMs = idleMs
    this.#totalMs = totalMs
    return share
  }
}
