/** A higher CPU limit for pods that were throttled while requests waited. */
import { percent } from '../../base/text/numbers.ts'
import { CORES_KEY } from '../../config/deployment/limit-edits.ts'
import type { ProposalParts } from './proposal.ts'
import type { RecommendFacts } from './recommend-facts.ts'

/** A limit stays, because a JVM without one sizes its threads for the whole node, and they need memory. */
export function cpuLimitParts({ latency, deployment }: RecommendFacts): readonly ProposalParts[] {
  const throttledShare = latency?.causes.find((cause) => cause.kind === 'cpu-limit')?.throttledShare ?? null
  const [from, ...others] = new Set(
    deployment?.servers.map((server) =>
      server.container?.platform === 'kubernetes' ? server.host?.cores?.toString() : undefined,
    ),
  )
  if (throttledShare === null || from === undefined || others.length > 0) return []
  return [
    {
      name: 'cpu-limit',
      source: 'doctor',
      changes: [{ key: CORES_KEY, from, to: String(Math.ceil(2 * Number(from))) }],
      gain:
        `The limit stops the servers in up to ${percent(throttledShare, 'whole')} of the scheduler's periods. ` +
        'The price: the pods can use more CPU, and your quotas must allow that.',
      basis: 'calculated',
      price: { question: 'Do your nodes and quotas have room for this limit?', losses: [CORES_KEY] },
      isAnswered: true,
    },
  ]
}
