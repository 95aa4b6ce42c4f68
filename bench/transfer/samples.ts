/** Measures every configuration with every workload, on one engine. */
import { readShippedProfiles } from '../../src/config/files/profile-files.ts'
import type { Prng } from '../../src/base/kernel/prng.ts'
import type * as Warm from '../../src/harness/trial/warm-jvms.ts'
import { ProfileLibrary } from '../../src/config/profile/library.ts'
import { planOf } from '../../src/config/profile/plan-of.ts'
import { overlaidPlan } from '../../src/config/profile/plan-overlay.ts'
import type * as Trials from '../../src/harness/trial/trial.ts'
import { built, type Engine } from '../engines.ts'
import type { NamedSettings } from './configurations.ts'

export interface Sample {
  readonly workload: string
  readonly configuration: string
  /** Empty when the trial failed. */
  readonly metrics: Trials.Metrics
}

interface RoundTask {
  readonly engine: Engine
  readonly configurations: readonly NamedSettings[]
  readonly workloads: readonly string[]
  readonly flags: Readonly<Record<'duration' | 'profile' | 'heap', string>>
  readonly prng: Prng
}

/**
 * For the first workload, and for later ones. Apache servers keep getting faster for minutes, so each configuration has new JVMs. They
 * warm up as in `recommend`.
 */
const WARMUPS = { builtin: ['2s', '2s'], apache: ['steady', '8s'] } as const

export async function measureRound({ engine, configurations, workloads, flags, prng }: RoundTask): Promise<Sample[]> {
  const { runTrial } = (await built('harness/trial/trial')) as typeof Trials
  const { WarmJvms } = (await built('harness/trial/warm-jvms')) as typeof Warm
  const library = new ProfileLibrary(readShippedProfiles())
  const { duration, profile, heap } = flags
  const own = engine === 'apache' ? { heap } : {}
  const samples: Sample[] = []
  for (const { name, settings } of prng.shuffle([...configurations])) {
    await using jvms = new WarmJvms()
    const opens = engine === 'apache' ? { opens: jvms.open } : {}
    for (const [index, workload] of workloads.entries()) {
      const warmup = WARMUPS[engine][index === 0 ? 0 : 1]
      const plan = planOf({
        library,
        profiles: [
          { flag: '--profile', profile },
          { flag: '--workload', profile: workload },
        ],
        config: null,
        flags: { engine, duration, warmup, closed: true, seed: '1', ...own },
        freshSeed: 1,
      })
      const trial = await runTrial(overlaidPlan(plan, settings, name), { probesDisks: false, ...opens })
      const metrics = trial.kind === 'measured' ? trial.metrics : {}
      const outcome = trial.kind === 'measured' ? `${Math.round(metrics['all.opsPerSecond'] ?? 0)} ops/s` : trial.what
      console.log(`${engine} ${workload} ${name}: ${outcome} (${Math.round(trial.tookMs / 1_000)} s)`)
      samples.push({ workload, configuration: name, metrics })
    }
  }
  return samples
}
