/** Counts of stale answers in words. */
import { staleShare, type AnswerCheck, type AnswerCount } from './answer-counts.ts'

export const CHECK_WORDS: Readonly<Record<AnswerCheck, { readonly subject: string; readonly fault: string }>> = {
  syncOnLeader: { subject: 'reads after sync on the leader', fault: 'were stale' },
  syncOnFollower: { subject: 'reads after sync on a follower', fault: 'were stale' },
  syncOnObserver: { subject: 'reads after sync on an observer', fault: 'were stale' },
  ownWrite: { subject: "reads of a session's own write", fault: 'were stale' },
  watchBeforeData: { subject: 'notifications', fault: 'did not come before the new data' },
  workload: { subject: 'reads of a new znode after sync', fault: 'were stale' },
}

/** A clause: `41 % of 212 reads after sync on the leader were stale`. */
export function staleCountText(check: AnswerCheck, count: AnswerCount): string {
  return `${shareText(count)} ${CHECK_WORDS[check].subject} ${CHECK_WORDS[check].fault}`
}

/** `41 % of 212` */
export function shareText(count: AnswerCount): string {
  const part = count.stale === 0 ? '0' : `${Number((100 * staleShare(count)).toPrecision(2))} %`
  return `${part} of ${count.checked.toLocaleString('en-US')}`
}
