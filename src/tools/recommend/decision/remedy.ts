import type { PlannedRemedy } from '../candidates/candidate.ts'

/** A way to faster requests. Its times are means within the servers. */
export interface Remedy extends Pick<PlannedRemedy, 'cause' | 'request' | 'step' | 'condition' | 'keys' | 'otherwise'> {
  readonly name: string
  /** A clause. */
  readonly price: string
  /** Only `applied` is in the files. `offered`: an edit waits for `--accept`. `no-gain`: pairs of trials have rejected it. */
  readonly state: 'applied' | 'offered' | 'by-hand' | 'no-gain'
  /** The mean time that its cause adds on the user's servers, so no remedy saves more. Null: unknown. */
  readonly savedMs: number | null
  /** The latency of the test servers with it, divided by that without. Absent without a verdict of the trials. */
  readonly ratio?: number
  /** Why it has no measured gain, as a clause. */
  readonly untested?: string
}
