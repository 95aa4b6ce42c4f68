/** Reads the files of a diagnosis, its running servers, and their objects in Kubernetes. */
import { join } from 'node:path'
import type { SecretFile } from '../../config/deployment/deployment.ts'
import { ownerText } from '../../config/deployment/pod-owner.ts'
import { clusterAddressText, isClusterAddress } from '../../config/formats/cluster-address.ts'
import type { RemoteAccess } from '../../plan/model/engine.ts'
import { withSavedPodFacts } from '../../tools/inputs/cluster-facts.ts'
import { clusterFiles } from '../../tools/inputs/cluster-files.ts'
import { clusterInputs } from '../../tools/inputs/cluster-inputs.ts'
import { readInputs, type Inputs, type ReadOptions } from '../../tools/inputs/read-inputs.ts'
import { addRunningServers } from '../../tools/inputs/running-servers.ts'
import type { Caller } from '../call/caller.ts'
import type { DoctorFlags } from '../call/options.ts'
import { CLUSTER_FOLDER, withCluster } from '../plan/cluster-source.ts'
import { readServers, type ReadingOptions } from '../plan/read-servers.ts'

interface Readers {
  readonly options: ReadOptions
  readonly access: RemoteAccess
  readonly reading: ReadingOptions
}

/** `copies` are the files from Kubernetes that belong into `--output`. */
export async function doctorInputs(
  paths: readonly string[],
  { connect, output }: DoctorFlags,
  caller: Caller,
  { options, access, reading }: Readers,
): Promise<{ readonly inputs: Inputs; readonly copies: readonly SecretFile[] }> {
  const ask = (servers: string): ReturnType<typeof readServers> =>
    readServers(servers, access, caller, { ...reading, allowsGaps: true, awaitsWrites: true })
  const pods =
    connect !== undefined && isClusterAddress(connect) ? await withCluster(connect, caller, ask(connect)) : null
  const cluster = pods?.cluster && clusterInputs(pods.cluster)
  const read = await readInputs(paths, { ...options, ...(cluster && { cluster }) })
  const inputs = { ...read, deployments: read.deployments.map(withSavedPodFacts) }
  if (connect !== undefined) addRunningServers(inputs, (pods ?? (await ask(connect))).running)
  // The user's own file is the one to change.
  if (!pods?.cluster || !cluster || inputs.deployments.length > 0) return { inputs, copies: [] }
  const namespace = clusterAddressText({ namespace: pods.cluster.address.namespace, name: null, context: null })
  const { deployment, files, notes, managed } = clusterFiles(
    pods.cluster,
    output === undefined ? namespace : join(output, CLUSTER_FOLDER),
  )
  if (deployment !== null) {
    inputs.deployments.push(deployment)
    inputs.inputs.push({ file: deployment.name, kind: 'configuration', problem: null })
  }
  const owner = managed === null ? [] : [ownerText(managed)]
  return {
    inputs: { ...inputs, cluster: { ...cluster, notes: [...cluster.notes, ...notes, ...owner] } },
    copies: files,
  }
}
