import type { FailureResult } from './failures/failure-result.ts'

/** The outcome of a rehearsal: the plan from one deployment to another, and the rollback. */
export interface Rehearsal {
  /** `undecided`: nothing failed, but something is neither tested nor accepted, or the rehearsal ended early. */
  readonly verdict: 'passed' | 'failed' | 'undecided'
  /** One or two sentences. */
  readonly reason: string
  /** All steps have passed. It is undecided only because of `notRehearsed`, so a repetition changes nothing. */
  readonly hasOnlyGaps?: true
  /** Everything in which the two deployments differ. */
  readonly differences: readonly Difference[]
  /** The differences that were applied: keys of settings, `release`, `client port`, `jvm.heapMiB` and so on. */
  readonly changes: readonly string[]
  /** The differences and risks that were not tested. The steps say nothing about them. */
  readonly notRehearsed: readonly NotRehearsed[]
  /** Errors that only the new files have. Each fails the rehearsal, unless it is accepted. */
  readonly errors: readonly FileError[]
  /** Names of errors, of untested things and of requests that do not count (`--ignore`). */
  readonly accepted: readonly string[]
  /** The further values for `--ignore` with which a repeated rehearsal can pass; empty if none would help. */
  readonly acceptable: readonly string[]
  /** The kinds of request that worked in the old deployment, and that clients tried after each restart. */
  readonly requests: readonly string[]
  /** Sentences about the new deployment that do not affect the verdict. */
  readonly warnings: readonly string[]
  /** Version of Apache ZooKeeper in the new deployment; null: unknown, or the built-in engine. */
  readonly newVersion: string | null
  /** The stages of the plan and of the rollback. Absent before release 0.3.0. */
  readonly stages?: readonly RehearsalStage[]
  /** In their order. The change ends with its first failed step, and so does the rollback. */
  readonly steps: readonly RehearsalStep[]
  /** The failures that concern the changed settings. Absent if a step has failed, and before release 0.11.0. */
  readonly failures?: readonly FailureResult[]
  /** The size of the values that the failures write; absent without failures. */
  readonly failureWriteBytes?: number
  /** The longest wait of all steps. Absent without steps, and before release 0.3.0. */
  readonly longestWaitMs?: number
  /** The longest outage of all steps. */
  readonly longestOutageMs: number
}

export interface Difference {
  /** The key of a setting, the name of an option or a variable, a part of a container, or `FILE:LINE`. */
  readonly name: string
  /** Without secrets; null: not set. */
  readonly before: string | null
  readonly after: string | null
  /** The value on the side that does not set it; absent: there is none, or it is unknown. */
  readonly default?: string
  /** The containers that have the difference; absent: all servers. */
  readonly servers?: readonly string[]
  /** Whether the test servers changed in the same way. */
  readonly isApplied: boolean
  /** Why the rehearsal cannot show that it works, as a clause; null: it is tested. */
  readonly untested: string | null
  /** The part of the rehearsal that depends on a tested difference. */
  readonly testedBy?: CheckName
  /** Sentences about the harm that an untested difference can do. */
  readonly risk?: string
}

/** The parts of a rehearsal. `setting-checks` says which settings each one tests. */
export type CheckName =
  /** The servers start with their data. */
  | 'start'
  /** Each server joins the others and gets their writes. */
  | 'catch-up'
  | 'members'
  | 'sessions'
  /** Each kind of request that worked before works after each start. */
  | 'requests'
  | 'writes'
  /** The clients pause, so that the servers depend on their heartbeats. */
  | 'quiet-period'
  | 'tls-sessions'
  | 'logins'
  | 'ttl-znodes'
  /** A new server writes a snapshot, from which the rollback starts. */
  | 'snapshots'
  | 'purge'
  | 'long-log'
  | 'failures'
  | 'backup'
  /** An additional empty server restores the backup. */
  | 'restore'
  /** The data and the clients of production fit into a lowered limit. */
  | 'your-data'

export interface RehearsalStage {
  readonly direction: 'change' | 'rollback'
  readonly title: string
  /** Whether the plan says that no server serves for a part of the stage. */
  readonly statesOutage: boolean
}

export interface NotRehearsed {
  /** The name of a difference, of a rule of `lint`, or of a part of the rehearsal. */
  readonly name: string
  readonly reason: string
  /** Sentences about the possible harm. */
  readonly risk?: string
}

export interface FileError {
  /** The rule of `lint`, or `apache-parser`. */
  readonly name: string
  /** A clause with the place. */
  readonly what: string
  /** Sentences. */
  readonly effect: string
}

/** One action, or the restart of one server in a round. Times are milliseconds since the start of the load. */
export interface RehearsalStep {
  readonly direction: 'change' | 'rollback'
  /** The index in `stages`. This and the next two fields are absent before release 0.3.0. */
  readonly stage?: number
  readonly action?: 'restart' | 'start' | 'stop' | 'hand-over' | 'reconfig' | 'move-clients'
  /** The ids of the servers; for `move-clients`, those that the clients get. */
  readonly servers?: readonly number[]
  /** The first of `servers`; 0: none. */
  readonly server: number
  /** The role of `server` before the step, such as `follower` or `down`. */
  readonly role: string
  readonly startMs: number
  readonly endMs: number
  /** False if a server did not start, or did not catch up with the others. */
  readonly served: boolean
  /** Whether old and new sessions could read and write on all servers that have clients; null: not tried. */
  readonly clientsConnected: boolean | null
  /** The longest time without a write of one client that reconnects as the Java client does. Absent before release 0.3.0. */
  readonly waitMs?: number
  /** The longest time in which no client got a write acknowledged. */
  readonly outageMs: number
  /** Null: the step passed. */
  readonly problem: StepProblem | null
  /** A clause about a risk that does not fail the step; null: none. */
  readonly warning: string | null
}

export interface StepProblem {
  /**
   * `lost-data`: the server started without its snapshots or its transaction log. `lost-requests`: a kind of request
   * worked before and fails now. `dropped-when-quiet`: a server lost its clients in a time without requests.
   * `unstated-outage`: a stop cost the quorum, and the plan does not say so.
   */
  readonly kind:
    | 'did-not-serve'
    | 'lost-data'
    | 'clients-cut-off'
    | 'server-ended'
    | 'lost-requests'
    | 'dropped-when-quiet'
    | 'over-memory-limit'
    | 'heap-too-small'
    | 'unstated-outage'
    | 'session-expired'
    | 'action-refused'
  /** A clause that names the server. */
  readonly what: string
  /** The names with which `--ignore` leaves out the part of the rehearsal that failed; absent: there are none. */
  readonly losses?: readonly string[]
}
