/** How often clients got an answer that was older than it should be. */

/**
 * - `syncOn…`: a session on a server with that role reads after `sync`, and must see a write that another session has finished.
 *   A standalone server counts as the leader
 * - `ownWrite`: a session reads directly behind its own write
 * - `watchBeforeData`: a session must get its notification before it reads the new data
 * - `workload`: a session of the load reads a new znode after `sync`
 */
export const ANSWER_CHECKS = [
  'syncOnLeader',
  'syncOnFollower',
  'syncOnObserver',
  'ownWrite',
  'watchBeforeData',
  'workload',
] as const

export type AnswerCheck = (typeof ANSWER_CHECKS)[number]

export const SYNC_CHECKS: readonly AnswerCheck[] = ['syncOnLeader', 'syncOnFollower', 'syncOnObserver']

export interface AnswerCount {
  readonly checked: number
  readonly stale: number
}

/** A check that never ran is absent. */
export type AnswerCounts = Readonly<Partial<Record<AnswerCheck, AnswerCount>>>

export function summedCount(counts: readonly AnswerCount[]): AnswerCount {
  return {
    checked: counts.reduce((sum, { checked }) => sum + checked, 0),
    stale: counts.reduce((sum, { stale }) => sum + stale, 0),
  }
}

export function countsOf(periods: readonly (AnswerCounts | undefined)[], check: AnswerCheck): readonly AnswerCount[] {
  return periods.flatMap((counts) => counts?.[check] ?? [])
}

/** From 0 to 1; 0 without a check. */
export function staleShare({ checked, stale }: AnswerCount): number {
  return checked === 0 ? 0 : stale / checked
}

interface Checked {
  readonly answers?: AnswerCounts
}

/** @returns no field if no part has a check */
export function summedAnswers(parts: readonly Checked[]): Checked {
  const entries = ANSWER_CHECKS.flatMap((check) => {
    const counts = parts.flatMap(({ answers }) => answers?.[check] ?? [])
    return counts.length === 0 ? [] : [[check, summedCount(counts)] as const]
  })
  return entries.length === 0 ? {} : { answers: Object.fromEntries(entries) }
}

export class AnswerTally {
  #counts: Partial<Record<AnswerCheck, AnswerCount>> = {}

  add(check: AnswerCheck, isStale: boolean): void {
    const { checked = 0, stale = 0 } = this.#counts[check] ?? {}
    this.#counts[check] = { checked: checked + 1, stale: stale + Number(isStale) }
  }

  /** @returns the counts since the last call */
  take(): Checked {
    const answers = this.#counts
    this.#counts = {}
    return summedAnswers([{ answers }])
  }
}
