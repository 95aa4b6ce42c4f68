/** Why a pod is not ready, in the words of Kubernetes, and the step that fits. */
import { commandLine } from '../../base/text/command-line.ts'
import { counted } from '../../base/text/numbers.ts'
import { hideSecrets } from '../../config/zoocfg/secrets.ts'
import { whyNotRunning } from '../../harness/kubernetes/find-ensemble.ts'
import { ofKind, type ClusterObject } from '../../harness/kubernetes/objects.ts'
import type { ClusterReading, ReadPod } from '../../harness/kubernetes/read-cluster.ts'

/** Kubernetes cuts the message of an event at this length. */
const MESSAGE_LENGTH_MAX = 1_024

export interface UnreadyPod {
  readonly name: string
  /** The container of the server runs. */
  readonly isRunning: boolean
  /** Sentences. */
  readonly state: string
  readonly step: string
}

export function unreadyPods(cluster: ClusterReading): readonly UnreadyPod[] {
  return cluster.pods
    .filter(({ status }) => status?.ready !== true)
    .map((pod) => {
      const { name, object, set, status } = pod
      const why = whyNotRunning(pod)
      const waiting = why === 'CrashLoopBackOff' ? undefined : status?.state?.waiting?.message
      const message = unscheduled(pod)?.message ?? waiting ?? lastWarning(cluster.objects, object ?? set)
      const state = object === null ? 'does not exist' : `is not ready${why === null ? '' : ` (${why})`}`
      return {
        name,
        isRunning: why === null,
        state: `The pod ${name} ${state}.${lastEnd(pod)}${quoted(message)}`,
        step: stepFor(pod, cluster),
      }
    })
}

/** For the pods that are ready again. */
export function restartNotes({ pods, objects }: ClusterReading): readonly string[] {
  return pods
    .filter((pod) => pod.status?.ready === true && lastEnd(pod) !== '')
    .map((pod) => `The pod ${pod.name} is ready again.${lastEnd(pod)}${quoted(lastWarning(objects, pod.object))}`)
}

function stepFor(pod: ReadPod, { address, pods }: ClusterReading): string {
  const { name, object, set, status, container } = pod
  const kubectl = (...words: readonly string[]): string =>
    `${commandLine('kubectl', [], { '--context': address.context, '-n': address.namespace })} ${words.join(' ')}`
  const describe = kubectl('describe pod', name)
  if (object === null) {
    const blocker = pods.slice(0, pods.indexOf(pod)).find((each) => each.set === set && each.status?.ready !== true)
    return blocker !== undefined && set?.spec.podManagementPolicy !== 'Parallel'
      ? `Kubernetes creates further pods only when ${blocker.name} is ready. If that needs a quorum, the StatefulSet needs podManagementPolicy Parallel.`
      : `Remove what keeps the StatefulSet from creating ${name}. Its events show the reason: ${kubectl('describe statefulset', set?.metadata.name ?? '')}`
  }
  if (unscheduled(pod) !== undefined)
    return `No node can take ${name}. Provide the node or the volume that the scheduler asks for: ${describe}`
  const init = object.status?.initContainerStatuses?.find(({ ready }) => !ready)
  const reason = (init ?? status)?.state?.waiting?.reason ?? ''
  if (reason.includes('Image')) return `Correct the name of the image, or the access to its registry: ${describe}`
  if (reason === 'CreateContainerConfigError')
    return `Provide the object or the field that Kubernetes names: ${describe}`
  if (init !== undefined && reason !== 'PodInitializing')
    return `The server waits for the init container ${init.name}. Read its log: ${kubectl('logs', name, '-c', init.name)}`
  const end = status?.state?.terminated ?? status?.lastState?.terminated
  if (end === undefined) return `Wait for the start of ${name}. If its state stays, read its events: ${describe}`
  if (end.reason === 'OOMKilled')
    return 'Raise the memory limit, or lower the heap. Kubernetes restarts the server by itself.'
  const log = kubectl(
    'logs',
    name,
    '-c',
    container.name,
    ...(status?.state?.running === undefined ? [] : ['--previous']),
  )
  return `Kubernetes restarts ${name} by itself. Remove the cause of its exit, which is in its events or at the end of its log: ${log}`
}

function unscheduled({ object }: ReadPod): { readonly message?: string } | undefined {
  return object?.status?.conditions?.find(({ type, status }) => type === 'PodScheduled' && status === 'False')
}

function lastEnd({ status }: ReadPod): string {
  const end = status?.state?.terminated ?? status?.lastState?.terminated
  if (status === null || end === undefined) return ''
  const details = [end.reason, end.finishedAt].filter(Boolean).join(', ')
  return ` It has had ${counted(status.restartCount, 'restart')}, and its last container ended with exit code ${end.exitCode} (${details}).`
}

/** A back-off, and a probe that finds no container, only follow from the end of the container. */
function lastWarning(objects: readonly ClusterObject[], about: ClusterObject | null): string | undefined {
  return ofKind(objects, 'Event')
    .filter(({ type, involvedObject }) => type === 'Warning' && involvedObject.uid === about?.metadata.uid)
    .findLast(
      ({ reason, message = '' }) => reason !== 'BackOff' && !(reason === 'Unhealthy' && message.includes('rpc error')),
    )?.message
}

function quoted(message: string | undefined): string {
  if (message === undefined) return ''
  const line = hideSecrets(message)
    .replaceAll(/[\s\p{Cc}]+/gu, ' ')
    .slice(0, MESSAGE_LENGTH_MAX)
  return ` Kubernetes says: "${line.replace(/[ :.]+$/, '')}".`
}
