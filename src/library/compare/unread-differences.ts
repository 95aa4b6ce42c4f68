/** Differences between two deployments that zktune cannot interpret. `compare` and `diff` must not call such sides equal. */
import { existsSync } from 'node:fs'

import { gather } from '../../base/kernel/problems.ts'
import type { Deployment } from '../../config/deployment/deployment.ts'
import { readDeployment } from '../../files/server-files.ts'
import { differingUnreadFiles } from '../../files/unread-files.ts'
import { withGaps } from '../../plan/gaps/plan-gaps.ts'
import type { Arm } from '../../tools/compare/arm.ts'
import { unreadLines } from '../../tools/verify/rehearsal/unread-lines.ts'

interface UnreadDifference {
  /** A file, or the key of a line with its place. */
  readonly name: string
  /** A clause. */
  readonly why: string
}

/** Keys of Compose, Kubernetes, systemd and shell files that give a server more or less of a resource. */
const RESOURCE_KEY =
  /^[\s-]*(?:export\s+)?(?!\w*(?:MASTER|REGIONSERVER))[\w.-]*(?:cpu|mem(?!ber)|heap|swap|blkio|numa|sysctl|ulimit|hugepages|shm_size|pids_limit|storage_opt|storageClass|resources)[\w.-]*\s*[:=]|^\s*(?:IO\w+|BlockIO\w+|Limit\w+|Nice|TasksMax|Slice)\s*=/i
const RESOURCE_COMMAND = /\b(?:taskset|numactl|ionice|nice|chrt|ulimit)\s/

export function unreadDifferences(one: Deployment, other: Deployment): readonly UnreadDifference[] {
  const isOfResources = (text: string, headings: readonly string[]): boolean =>
    RESOURCE_COMMAND.test(text) || [text, ...headings].some((line) => RESOURCE_KEY.test(line))
  // Files of two kinds, such as a unit and a Compose file, differ in every line.
  const [left, right] = [one, other].map(
    ({ servers: [server] }) => server?.container?.platform ?? (server?.unit && 'unit'),
  )
  const lines = left === right ? unreadLines(one, other, isOfResources) : []
  return [
    ...differingUnreadFiles(one, other).map((name) => ({ name, why: 'zktune does not read this file' })),
    ...lines.map(({ name, before, after }) => ({
      name: `${after ?? before ?? 'the content'} (${name})`,
      why: 'zktune does not understand this setting',
    })),
  ]
}

/** Gives each side a gap for each such difference from the first side. */
export function withUnreadDifferences(arms: readonly Arm[]): readonly Arm[] {
  const deployments = arms.map(({ plan }) => {
    const config = plan.named?.config ?? ''
    return existsSync(config) || existsSync(config.replace(/#[^#]+$/, ''))
      ? gather([], () => readDeployment(config))
      : null
  })
  const [first = null] = deployments
  return arms.map((arm, index) => {
    const own = deployments[index] ?? null
    if (first === null || own === null || own.name === first.name) return arm
    const gaps = unreadDifferences(first, own).map(({ name, why }) => ({
      kind: 'stand-in' as const,
      key: name,
      // Two sides that both differ from the first can also differ from each other.
      value: `as in ${own.name}`,
      where: own.name,
      what: `the test servers cannot reproduce the difference in ${name}, because ${why}`,
      mend: '',
    }))
    return { ...arm, plan: withGaps(arm.plan, gaps) }
  })
}
