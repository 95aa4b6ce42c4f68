/** The outcome of a rehearsal: a rolling restart into a new deployment, and back. */
export interface Rehearsal {
  /** `undecided`: the rehearsal ended early, could not apply the change, or its audit is undecided. */
  readonly verdict: 'passed' | 'failed' | 'undecided'
  /** One sentence. */
  readonly reason: string
  /** The differences that were applied: keys of settings, `release`, `client port`, `jvm.heapMiB` and so on. */
  readonly changes: readonly string[]
  /** The differences that were not applied. The verdict says nothing about them. */
  readonly notRehearsed: readonly NotRehearsed[]
  /** Version of Apache ZooKeeper in the new deployment; null: unknown, or the built-in engine. */
  readonly newVersion: string | null
  /** In their order. The change ends with its first failed step, and so does the rollback. */
  readonly steps: readonly RehearsalStep[]
  /** The longest outage of all steps. */
  readonly longestOutageMs: number
}

export interface NotRehearsed {
  /** The key of a setting, or the name of an option. */
  readonly name: string
  readonly reason: string
}

/** The restart of one server. Times are milliseconds since the start of the load. */
export interface RehearsalStep {
  readonly direction: 'change' | 'rollback'
  readonly server: number
  /** Before the restart, such as `follower`; `down` after a failed start. */
  readonly role: string
  readonly startMs: number
  readonly endMs: number
  /** Whether the server started and caught up with the others. */
  readonly served: boolean
  /** Whether a new session that connects in the old way could read and write; null: not tried. */
  readonly clientsConnected: boolean | null
  /** The longest time in which no client got a write acknowledged. */
  readonly outageMs: number
  /** Null: the step passed. */
  readonly problem: StepProblem | null
  /** A clause about a risk that does not fail the step; null: none. */
  readonly warning: string | null
}

export interface StepProblem {
  /** `lost-data`: the server started without its snapshots or its transaction log. */
  readonly kind: 'did-not-serve' | 'lost-data' | 'clients-cut-off' | 'server-ended'
  /** A clause that names the server. */
  readonly what: string
}
