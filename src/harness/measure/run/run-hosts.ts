/** The machines of a run with `--hosts`, as a measurement uses them. */
import type { Ensemble } from '../../ensemble/ensemble.ts'
import type { LostHost, RunOptions } from '../../ensemble/ensemble-options.ts'
import type { RunPlan } from '../../../plan/model/plan.ts'
import type { Environment, HostResult, HostUse } from '../result/bench-result.ts'
import type { ProbedWrites } from '../machine/disk-probe.ts'
import type { GeneratorPlaces } from '../generators/generator-pool.ts'

export interface RunHosts extends GeneratorPlaces {
  /** The hosts that cannot be reached at the moment. */
  readonly lost: readonly Pick<LostHost, 'host' | 'what'>[]
  /**
   * Connects to lost hosts again, and checks that every host can do its part of the plan.
   *
   * @throws InvalidInput with the problems of all hosts
   */
  check(plan: RunPlan): Promise<void>
  /** Starts the servers of the plan on their hosts. */
  open(plan: RunPlan, options: RunOptions): Promise<Ensemble>
  /** Measures the disks of all hosts with servers, for `results`. */
  probeDisks(plan: RunPlan, writes: ProbedWrites, durationMs: number): Promise<void>
  /** The first server's host. */
  environment(): Omit<Environment, 'tls'>
  results(plan: RunPlan): readonly HostResult[]
  watchUse(): HostUseWatch
}

/** CPU time and memory of all hosts during the measured phases of one run. */
export interface HostUseWatch {
  begin(): Promise<void>
  end(): Promise<void>
  results(): readonly HostUse[]
}
