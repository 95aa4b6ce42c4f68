import type { LoadProgress } from '../../load/generator-message.ts'

export interface BenchProgress extends LoadProgress {
  /** `starting 3 servers`, `connecting`, `preparing`, `warming up`, or the name of a measured phase. */
  readonly phase: string
  /** Planned length of the phase in milliseconds; null when unknown. */
  readonly totalMs: number | null
}
