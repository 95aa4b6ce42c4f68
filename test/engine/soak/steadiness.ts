/** One look at all servers and at the load since the last look. */
export interface Sample {
  /** Since the start. */
  readonly seconds: number
  /** Sums over all servers. */
  readonly memoryBytes: number
  readonly handles: number
  readonly diskBytes: number
  readonly requests: number
  readonly p99Ms: number
  /** Requests and short sessions that failed. */
  readonly failures: number
  /** A server was killed or started in this interval, so its figures do not count. */
  readonly isDisturbed: boolean
}

type Figure = 'memoryBytes' | 'handles' | 'diskBytes' | 'p99Ms'

/** How much the median of the last third may exceed that of the middle third: a factor, and a fixed amount for noise. */
const ALLOWED: Readonly<Record<Figure, { readonly factor: number; readonly extra: number; readonly unit: string }>> = {
  memoryBytes: { factor: 1.2, extra: 30 * 2 ** 20, unit: 'bytes of memory' },
  handles: { factor: 1, extra: 12, unit: 'open files and sockets' },
  diskBytes: { factor: 1.3, extra: 100 * 2 ** 20, unit: 'bytes on disk' },
  p99Ms: { factor: 2, extra: 20, unit: 'ms at the 99th percentile' },
}
const SAMPLES_MIN = 6

/** @returns a line for each figure that grew; the first third of the run is the warm-up */
export function growthIn(samples: readonly Sample[]): readonly string[] {
  const calm = samples.filter(({ isDisturbed }) => !isDisturbed)
  if (calm.length < SAMPLES_MIN) return [`only ${calm.length} undisturbed samples; use a longer --duration`]
  const third = Math.floor(calm.length / 3)
  return (Object.keys(ALLOWED) as Figure[]).flatMap((figure) => {
    const { factor, extra, unit } = ALLOWED[figure]
    const before = median(calm.slice(third, -third).map((sample) => sample[figure]))
    const after = median(calm.slice(-third).map((sample) => sample[figure]))
    const isFlat = after <= before * factor + extra
    return isFlat ? [] : [`${unit} grew from ${Math.round(before)} to ${Math.round(after)}`]
  })
}

/** @returns a line for each interval in which requests failed although no server was killed */
export function failuresIn(samples: readonly Sample[]): readonly string[] {
  return samples
    .filter(({ isDisturbed, failures }) => !isDisturbed && failures > 0)
    .map(({ seconds, failures }) => `${failures} requests failed without a kill in the interval before ${seconds} s`)
}

function median(values: readonly number[]): number {
  return [...values].sort((a, b) => a - b)[Math.floor(values.length / 2)] ?? 0
}
