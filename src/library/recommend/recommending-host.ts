/** Facts about this machine: they limit the search space and appear in the recommendation. */
import { isAbsolute } from 'node:path'

import { cgroupCores, cgroupMemoryBytes } from '../../base/io/cgroup.ts'
import { freeBytesAt, usableCores, usableMemoryBytes } from '../../base/io/machine-room.ts'
import { scratchFolder } from '../../base/io/own-folders.ts'
import type { RunPlan } from '../../plan/model/plan.ts'
import { readZooCfg } from '../../config/zoocfg/zoo-cfg.ts'
import type { ConnectedHosts } from '../../harness/hosts/connected-hosts.ts'
import { probeFolder, writesOf, type DiskFigures } from '../../harness/measure/machine/disk-probe.ts'
import type { RecommendingHost } from '../../tools/recommend/facts/host.ts'
import type { RecommendFlags } from '../call/options.ts'

/** Per folder. */
const PROBE_MS = 400

/** Everything but the disks, which `probeLogDisks` measures. @param startText of the zoo.cfg; null: there is none */
export function hostNow(flags: RecommendFlags, startText: string | null): RecommendingHost {
  return {
    cores: usableCores(),
    memoryBytes: usableMemoryBytes(),
    roomBytes: freeBytesAt(foldersOf(flags, startText)),
    cgroup: { cores: cgroupCores(), memoryBytes: cgroupMemoryBytes() },
    disks: [],
  }
}

/** The same for the machines of `--hosts`. */
export function hostOf(hosts: ConnectedHosts, plan: RunPlan): RecommendingHost {
  const { names, cores, memoryBytes, freeBytes } = hosts.smallest(plan)
  return { names, cores, memoryBytes, roomBytes: freeBytes, cgroup: { cores: null, memoryBytes: null }, disks: [] }
}

/** The slowest log disk of all hosts with servers. */
export async function probeHostDisks(hosts: ConnectedHosts, plan: RunPlan): Promise<readonly DiskFigures[]> {
  await hosts.probeDisks(plan, writesOf(plan.workload), PROBE_MS)
  const disks = hosts.results(plan).flatMap(({ disk }) => (disk === null ? [] : [disk.log]))
  return disks.toSorted((one, other) => one.alone.syncsPerSecond - other.alone.syncsPerSecond).slice(0, 1)
}

/**
 * Measures every possible folder of the transaction log, one after the other.
 *
 * @param logDirs of `--log-dir`; empty: the log is stored with the snapshots
 * @throws ZktuneError DiskFailed, Interrupted
 */
export async function probeLogDisks(
  plan: RunPlan,
  logDirs: readonly string[],
  signal: AbortSignal,
): Promise<readonly DiskFigures[]> {
  const folders = logDirs.length > 0 ? [...new Set(logDirs)] : [plan.logParent ?? plan.dataParent ?? scratchFolder()]
  const disks: DiskFigures[] = []
  for (const folder of folders) disks.push(await probeFolder(folder, writesOf(plan.workload), PROBE_MS, signal))
  return disks
}

/** The folders of log and snapshots. The log is first because it grows faster. */
function foldersOf({ logDir, dataDir }: RecommendFlags, startText: string | null): readonly string[] {
  const settings = startText === null ? null : readZooCfg('zoo.cfg', startText).settings
  const written = ['dataLogDir', 'dataDir'].flatMap((key) => settings?.get(key)?.value ?? [])
  return [...(logDir ?? []).slice(0, 1), ...(dataDir === undefined ? [] : [dataDir]), ...written].filter(isAbsolute)
}
