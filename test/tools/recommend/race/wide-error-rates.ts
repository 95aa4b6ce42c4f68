/** A wide search on invented trials, in which one setting has an effect. */
import { APACHE, manyRuns, racing, type Effects } from './raced.ts'

/** As recorded on Apache ZooKeeper. */
const NOISE = 0.065

/** The throughput as a factor, by the value of the setting. */
export const PLANTED: Readonly<Record<string, (value: number) => number>> = {
  'commitProcessor.maxCommitBatchSize': (value) => Math.min(30, value) ** 0.12,
  maxBatchSize: (value) => (value / 1_000) ** 0.15,
}

/** @returns the share of the runs that write the planted setting, and the share that write any other line */
export async function wideSearchRates(key: string, runs: number) {
  const effects = (_: unknown, lines: readonly string[]): Effects =>
    Object.fromEntries(
      lines.flatMap((line) => {
        const [own, value] = line.split('=')
        return own === key ? [[line, [PLANTED[key]?.(Number(value) || 1_000) ?? 1]]] : []
      }),
    )
  const run = await racing([], { ...APACHE, objective: 'throughput' })
  const results = await manyRuns(run, { effects, noise: NOISE }, runs)
  const shareOf = (counts: (line: string) => boolean) => results.filter(({ made }) => made.some(counts)).length / runs
  return {
    planted: shareOf((line) => line.startsWith(`${key}=`)),
    idle: shareOf((line) => !line.startsWith(`${key}=`)),
  }
}
