import { GeneratorPool } from '../../src/harness/measure/generators/generator-pool.ts'
import { PhaseFigures } from '../../src/harness/measure/result/phase-figures.ts'
import { cpuSecondsOf } from '../../src/base/io/process-totals.ts'
import type { ComparedEnsemble } from '../engines.ts'
import type { Cell } from './cells.ts'

/** In the order of the table, the metric with the least noise first. Server CPU is the sum over all servers. */
export const METRICS = ['server CPU µs/op', 'ops/s', 'p50 µs', 'p99 µs', 'generator CPU µs/op'] as const
/** Results of one load on one ensemble; NaN when there were too few operations. */
type LoadSample = Readonly<Record<(typeof METRICS)[number], number>>

/** @throws Error when an operation failed, because results with errors are not comparable */
export async function measureLoad(
  ensemble: ComparedEnsemble,
  { workload }: Cell,
  seed: number,
  seconds: number,
  warmupSeconds = 3,
): Promise<LoadSample> {
  const task = {
    hosts: ensemble.hosts,
    chroot: '',
    workload,
    seed,
    sessionTimeoutMs: 10_000,
    tls: null,
    digest: null,
    urls: [],
  }
  await using pool = GeneratorPool.start(task, 1)
  await pool.open()
  await pool.run({ name: 'warming up', load: { kind: 'closed' }, durationMs: warmupSeconds * 1000 })
  const before = cpuSeconds(ensemble)
  const recorded = await pool.run({ name: 'measuring', load: { kind: 'closed' }, durationMs: seconds * 1000 })
  const serverSeconds = cpuSeconds(ensemble) - before
  const { figures, boot } = PhaseFigures.ofBoot(recorded)
  await pool.close()
  const measured = figures.result()
  const errors = Object.entries(measured.errors)
  if (errors.length > 0) throw new Error(`${workload.name}: ${errors.map(([code, n]) => `${n} ${code}`).join(', ')}`)
  const operations = boot.series.points.reduce((sum, point) => sum + point.operations, 0)
  const generatorSeconds = boot.generators.reduce((sum, generator) => sum + generator.cpuSeconds, 0)
  return {
    'server CPU µs/op': (serverSeconds * 1e6) / operations,
    'ops/s': measured.opsPerSecond,
    'p50 µs': measured.latencyUs.p50 ?? NaN,
    'p99 µs': measured.latencyUs.p99 ?? NaN,
    'generator CPU µs/op': (generatorSeconds * 1e6) / operations,
  }
}

/** CPU time of all servers together. */
function cpuSeconds({ pids }: ComparedEnsemble): number {
  return pids.reduce((sum, pid) => sum + (cpuSecondsOf(pid) ?? NaN), 0)
}
