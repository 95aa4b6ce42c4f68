import type { Problem } from '../../base/kernel/problems.ts'
import type { HostsFile } from '../profiles/hosts-file.ts'
import { byFlag, originOf, withOrigins } from './origin.ts'
import type { RunPlan } from './plan.ts'

const FLAG = '--hosts'

/**
 * Places the servers and load generators of a plan on hosts.
 *
 * @param hasOwnSize a profile or a zoo.cfg sets the number of servers; otherwise each one in the hosts file is a voter
 * @param faults get everything that is not possible on several machines
 */
export function withHosts(
  plan: RunPlan,
  { file, servers, load }: HostsFile,
  hasOwnSize: boolean,
  problems: Problem[],
): RunPlan {
  const { origins, workload } = plan
  const refuse = (where: string, what: string, mend: string): void => {
    problems.push({ code: 'UsageConflict', where, what, mend })
  }
  if (plan.engine === 'remote') {
    refuse(FLAG, 'the servers of --engine remote are already running', `Remove ${FLAG}, or use another engine.`)
    return plan
  }
  const voters = hasOwnSize ? plan.voters : servers.length
  const hosts = { file, servers, load }
  problems.push(...missingHosts({ hosts, voters, observers: plan.observers }))
  if (plan.links.length > 0) {
    const mend = 'Use another cluster profile, or remove the --link flags.'
    refuse(origins.links, 'delays cannot be simulated between hosts, which have a network of their own', mend)
  }
  for (const [folder, flag, key] of [
    [plan.dataParent, origins.dataParent, 'data-dir'],
    [plan.logParent, origins.logParent, 'log-dir'],
  ] as const) {
    if (folder === null) continue
    refuse(
      flag,
      `${folder} is a folder of this machine`,
      `Remove it, and write ${key} = in each [host.NAME] of ${file}.`,
    )
  }
  if (workload.shape.via !== 'sessions') {
    const what = 'the AdminServer and the REST gateway of a server can only be reached on its own host'
    refuse(origins['workload.shape'], what, 'Use a workload with ZooKeeper sessions.')
  }
  const generators = originOf(plan, 'generators').kind === 'default' ? Math.max(1, load.length) : plan.generators
  if (generators < load.length) {
    const mend = `Use at least --generators ${load.length}, or fewer load hosts.`
    refuse(origins.generators, `${load.length} hosts are there for the load, and ${generators} would be used`, mend)
  }
  if (workload.sessions < generators) {
    const mend = `Use at least --sessions ${generators}.`
    refuse(origins['workload.sessions'], `${generators} load generators need a session each`, mend)
  }
  return withOrigins(
    { ...plan, hosts, voters, generators },
    {
      ...(hasOwnSize ? {} : { voters: byFlag(FLAG) }),
      ...(generators === plan.generators ? {} : { generators: byFlag(FLAG) }),
    },
  )
}

/** Whether `--zookeeper-home` is an archive of this machine, which the hosts unpack, and not a folder of the hosts. */
export function isArchive(zookeeperHome: string): boolean {
  return /\.(tar\.gz|tgz)$/i.test(zookeeperHome)
}

/** A fault if the plan has more servers than its hosts file. */
export function missingHosts({
  hosts,
  voters,
  observers,
}: Pick<RunPlan, 'hosts' | 'voters' | 'observers'>): readonly Problem[] {
  const needed = voters + observers
  if (hosts === undefined || needed <= hosts.servers.length) return []
  const what = `the configuration has ${needed} servers, and only ${hosts.servers.length} have a host`
  const mend = 'Add hosts to servers = in [place]. A host may be listed several times.'
  return [{ code: 'UsageConflict', where: hosts.file, what, mend }]
}

/** The largest number of servers that share a machine. */
export function serversPerMachine({
  hosts,
  voters,
  observers,
}: Pick<RunPlan, 'hosts' | 'voters' | 'observers'>): number {
  if (hosts === undefined) return voters + observers
  const names = hosts.servers.slice(0, voters + observers)
  return Math.max(1, ...names.map((name) => names.filter((each) => each === name).length))
}
