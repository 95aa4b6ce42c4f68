/** Kubernetes starts the servers, so the state of a pod replaces the guesses about a missing one. */
import type { UnreadyPod } from '../inputs/cluster-pods.ts'
import type { EvidenceSet } from './evidence-set.ts'
import { listText, type Finding } from './finding.ts'

export function isDown({ name, isRunning }: UnreadyPod, evidence: EvidenceSet): boolean {
  return !isRunning || evidence.all('no-answer').some(({ subject }) => subject.startsWith(`${name}:`))
}

export function withDownPods(
  findings: readonly Finding[],
  down: readonly UnreadyPod[],
  podCount: number,
): readonly Finding[] {
  if (down.length === 0) return findings
  const hasMajority = 2 * down.length < podCount
  const explained = findings.filter(
    ({ kind, isOver }) => isOver !== true && (kind === 'missing-member' || (kind === 'no-quorum' && !hasMajority)),
  )
  const steps = [
    ...new Set(down.map(({ step }) => step)),
    ...(down.length < podCount ? ['Restart no other pod meanwhile.'] : []),
  ]
  const names = listText(down.map(({ name }) => name))
  return [
    ...findings.filter((finding) => !explained.includes(finding)),
    {
      kind: explained[0]?.kind ?? 'missing-member',
      impact: hasMajority ? 'errors' : 'outage',
      certainty: 'certain',
      causes: explained.flatMap(({ causes }) => causes),
      ...(explained.length === 0 && {
        evidence: down.map(({ name }) => ({ file: name, line: null, time: null, text: 'not ready', count: 1 })),
      }),
      title: down.length === 1 ? `The server in ${names} is down` : `The servers in ${names} are down`,
      happened: `The ensemble has ${podCount - down.length} of its ${podCount} pods left${hasMajority ? '' : ', which is not a majority'}.`,
      cause: down.map(({ state }) => state).join(' '),
      fix: steps,
    },
  ]
}
