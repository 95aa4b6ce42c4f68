/** The precautions for the JVM, the limits of a container and the volumes, which are no settings of ZooKeeper. */
import { counted } from '../../base/text/numbers.ts'
import { changeHeap } from './procedures.ts'
import { after, type Procedure } from './precautions.ts'

interface Resource {
  /** The words for a new value, without a full stop. */
  readonly edit: (to: string) => string
  readonly rollout: Procedure
}

const changeMemoryLimit: Procedure = (change) =>
  Number(change.after) > Number(change.before)
    ? after(
        'A container whose memory no machine has free does not start.',
        'Check that the machines have this much free memory for each server.',
      )(change)
    : after(
        'The kernel kills a server that reaches its memory limit.',
        'Change the heap together with the limit or before it, never after it.',
      )(change)

const changeCpuLimit: Procedure = (change) =>
  change.isOutsideKubernetes === true
    ? changeCpus(change)
    : after(
        'Kubernetes creates no pod beyond a ResourceQuota or a LimitRange.',
        'Check that the ResourceQuota and LimitRange of the namespace allow the CPU limit.',
      )(change)

const changeCpus: Procedure = (change) =>
  Number(change.after) > Number(change.before)
    ? after(
        'A server cannot use more cores than its machine has, and Docker refuses such a limit.',
        `Check with nproc that each machine has at least ${counted(Math.ceil(Number(change.after)), 'core')}.`,
      )(change)
    : null

const changeVolume: Procedure = (change) => {
  const edit = RESOURCES.get(change.key)?.edit(change.after)
  const grows = Number(change.after) > Number(change.before)
  if (grows && change.isOutsideKubernetes === true)
    return after('A server stops when its volume is full.', `${edit}, for one server at a time.`)(change)
  return grows
    ? after(
        'Kubernetes refuses a StatefulSet whose volumeClaimTemplates have changed.',
        `${edit}, for one server at a time. In Kubernetes, edit its PersistentVolumeClaim; the storage class must allow expansion.`,
      )(change)
    : after(
        'A volume cannot shrink, and a server that starts on an empty volume has lost its votes and data.',
        `${edit} when you next replace it: copy all files of the stopped server to the new volume.`,
      )(change)
}

export const RESOURCES: ReadonlyMap<string, Resource> = new Map<string, Resource>([
  ['jvm.heapMiB', { edit: (to) => `Set the heap to ${to} MiB`, rollout: changeHeap }],
  ['jvm.collector', { edit: (to) => `Give the JVM -XX:+Use${to}GC`, rollout: () => null }],
  ['jvm.gcThreads', { edit: (to) => `Give the JVM -XX:ParallelGCThreads=${to}`, rollout: () => null }],
  ['container.memoryMiB', { edit: (to) => `Set the memory limit to ${to} MiB`, rollout: changeMemoryLimit }],
  ['container.cores', { edit: (to) => `Set the CPU limit to ${to}`, rollout: changeCpuLimit }],
  // The limit of Compose or systemd, which have no quota of a namespace.
  ['container.cpus', { edit: (to) => `Set the CPU limit to ${to}`, rollout: changeCpus }],
  ['container.openFiles', { edit: (to) => `Set the limit of open files to ${to}`, rollout: () => null }],
  ['container.volumeGiB', { edit: (to) => `Give the data volume ${to} GiB`, rollout: changeVolume }],
  ['container.logVolumeGiB', { edit: (to) => `Give the log volume ${to} GiB`, rollout: changeVolume }],
])
