/** Commands for the cluster and the namespace of a StatefulSet. */
import { shellWord } from '../../../base/text/command-line.ts'
import type { StatefulSet } from '../../../advice/rollout/stateful-set.ts'
import { WAIT_LIMIT } from './step.ts'

export const TIMEOUT = `--timeout=${WAIT_LIMIT}`

export function placeFlags({ namespace, source }: StatefulSet, contextFlag: string): string {
  const context = source?.context ? ` ${contextFlag} ${shellWord(source.context)}` : ''
  return namespace === null ? context : `${context} -n ${shellWord(namespace)}`
}

export function kubectl(set: StatefulSet, words: string): string {
  return `kubectl${placeFlags(set, '--context')} ${words}`
}
