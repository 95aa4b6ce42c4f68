/**
 * The content of a quota's znodes `zookeeper_limits` and `zookeeper_stats`. Source: StatsTrack (Apache ZooKeeper 3.9).
 *
 *   count=C,bytes=B[=;key=value]*      keys sorted; the single "=" is for clients that know only the first two
 *
 * A missing limit or -1 means no limit.
 */
interface QuotaFigures {
  /** Number of znodes, including the one with the quota. */
  readonly count: number
  /** Size of the data. */
  readonly bytes: number
  readonly countHardLimit: number
  readonly byteHardLimit: number
}

/** Invalid numbers are read as -1. An Apache server exits on them. */
export function readQuotaText(data: Uint8Array | null): QuotaFigures {
  const figures = new Map<string, number>()
  for (const pair of Buffer.from(data ?? NOTHING)
    .toString()
    .split(/[,;]+/)) {
    const [key = '', value = ''] = pair.split('=')
    figures.set(key, numberOf(value))
  }
  const figure = (key: string): number => figures.get(key) ?? -1
  return {
    count: figure('count'),
    bytes: figure('bytes'),
    countHardLimit: figure('countHardLimit'),
    byteHardLimit: figure('byteHardLimit'),
  }
}

/** The content of a `zookeeper_stats` znode. */
export function writeUsageText(usage: { readonly count: number; readonly bytes: number }): Buffer {
  return Buffer.from(`count=${usage.count},bytes=${usage.bytes}`)
}

const NOTHING = new Uint8Array(0)

function numberOf(text: string): number {
  const number = Number(text)
  return /^[+-]?[0-9]+$/.test(text) && Number.isSafeInteger(number) ? number : -1
}
