/** Writes a plan as the flags that lead to it, for commands that repeat or continue a run. */
import { MIN_EFFECT_DEFAULT, usualMetricNames } from './comparison-defaults.ts'
import type { Plan, PlannedApache, PlannedLink } from './plan.ts'
import { STEADY } from './steady-warmup.ts'
import { valueSizesText } from './value-sizes.ts'

const SIZE_UNITS = [
  ['GiB', 2 ** 30],
  ['MiB', 2 ** 20],
  ['KiB', 2 ** 10],
] as const

/** The flags that choose the workload or the recording, and those that changed it. */
export function workloadFlags(plan: Pick<Plan, 'workload' | 'load' | 'origins'>): readonly string[] {
  const { workload, load, origins } = plan
  return [
    ...(load.kind === 'replay'
      ? [`--replay ${quoted(load.file)}`, ...(load.speed === 1 ? [] : [`--speed ${load.speed}`])]
      : nameFlag(workload)),
    ...flag(origins['workload.sessions'], '--sessions', workload.sessions),
    ...flag(origins['workload.inFlight'], '--in-flight', workload.inFlight),
    ...flag(origins['workload.valueSizeBytes'], '--size', valueSizesText(workload.shape.valueSizes)),
  ]
}

/** Nothing for the default. */
function nameFlag({ name, file }: Plan['workload']): readonly string[] {
  if (file !== undefined) return [`--workload ${quoted(file.includes('/') ? file : `./${file}`)}`]
  return name === 'mixed' ? [] : [`--workload ${name}`]
}

/** The flags that choose the cluster, storage and security profiles. */
export function profileFlags(plan: Plan): readonly string[] {
  const { storage, security } = plan.profiles
  return [...clusterFlag(plan), ...profileFlag(plan, storage, 'durable'), ...profileFlag(plan, security, 'open')]
}

/** Nothing if a zoo.cfg defines the ensemble. */
export function clusterFlag(plan: Plan): readonly string[] {
  return plan.origins.voters.startsWith('profile ') ? profileFlag(plan, clusterName(plan)) : []
}

/** A profile of the user can inherit its size, so the origin of the size may name another profile. */
function clusterName({ profiles, profileFiles = [], origins }: Plan): string {
  const isOwn = profileFiles.some(({ name }) => name === profiles.cluster)
  return isOwn ? profiles.cluster : origins.voters.slice('profile '.length)
}

function profileFlag({ profileFiles = [] }: Plan, name: string, defaultName?: string): readonly string[] {
  const argument = profileFiles.findLast((each) => each.name === name)?.file ?? name
  return argument === defaultName ? [] : [`--profile ${quoted(argument)}`]
}

/** Nothing for a default duration. */
export function durationFlag({ origins, durationMs }: Plan): readonly string[] {
  return /^(default|profile )/.test(origins.durationMs) ? [] : [`--duration ${durationMs / 1_000}s`]
}

/** Nothing for the default metrics of a comparison. */
export function metricFlags({ load }: Plan, names: readonly string[]): readonly string[] {
  return usualMetricNames(load).join() === names.join() ? [] : names.map((name) => `--metric ${name}`)
}

export function minEffectFlag(share: number): readonly string[] {
  return share === MIN_EFFECT_DEFAULT ? [] : [`--min-effect ${Number((share * 100).toFixed(6))}%`]
}

function hostsFlag({ hosts }: Pick<Plan, 'hosts'>): readonly string[] {
  return hosts === undefined ? [] : [`--hosts ${quoted(hosts.file)}`]
}

/** The flags that changed the load, the network and the servers, without duration, number of runs and seed. */
export function loadFlags(plan: Plan): readonly string[] {
  const { load, warmupMs, warmupLimitMs, generators, dataParent, logParent, links, apache, origins } = plan
  return [
    ...hostsFlag(plan),
    ...kindFlags(plan),
    ...('arrivals' in load && load.arrivals !== 'constant' ? [`--arrivals ${load.arrivals}`] : []),
    ...flag(origins.warmupMs, '--warmup', warmupLimitMs === undefined ? `${warmupMs / 1_000}s` : STEADY),
    ...flag(origins.generators, '--generators', generators),
    ...linkFlags(origins.links, links),
    ...(plan.faults ?? []).map((fault) => `--fault ${quoted(fault)}`),
    ...(dataParent === null ? [] : flag(origins.dataParent, '--data-dir', quoted(dataParent))),
    ...(logParent === null ? [] : flag(origins.logParent, '--log-dir', quoted(logParent))),
    ...(apache === null || apache.zookeeperHome === null ? [] : [`--zookeeper-home ${quoted(apache.zookeeperHome)}`]),
    ...(apache === null ? [] : javaFlags(apache)),
  ]
}

function javaFlags({ heapBytes, javaEnv }: PlannedApache): readonly string[] {
  const bytes = javaEnv === undefined ? heapBytes : javaEnv.fallbackHeapBytes
  return [...(bytes === null ? [] : [`--heap ${sizeText(bytes)}`]), ...(javaEnv === undefined ? [] : ['--java-env'])]
}

/** The exact size, in the largest unit without a fraction. */
function sizeText(bytes: number): string {
  const [unit, size] = SIZE_UNITS.find(([, each]) => bytes >= each && bytes % each === 0) ?? ['B', 1]
  return `${bytes / size}${unit}`
}

/** A word for a shell. */
export function quoted(word: string): string {
  return /^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`
}

function kindFlags({ load, origins }: Plan): readonly string[] {
  switch (load.kind) {
    case 'capacity':
    case 'capacity-and-rate':
    case 'replay':
      return []
    case 'closed':
      return flag(origins.load, '--closed')
    case 'open':
      return [`--rate ${load.ratePerSecond}`]
    case 'find-rate':
      return [`--find-rate ${quoted(load.objective)}`]
    case 'sweep':
      return [`--sweep ${load.over === 'sessions' ? 'sessions' : 'in-flight'}=${load.values.join(',')}`]
  }
}

/** The flags apply to all links, so the first one has their values. */
function linkFlags(origin: string, [link]: readonly PlannedLink[]): readonly string[] {
  if (link === undefined) return []
  const set = origin.split(', ')
  return [
    ...(set.includes('--link-delay') ? [`--link-delay ${link.delayMs}ms`] : []),
    ...(set.includes('--link-jitter') ? [`--link-jitter ${link.jitterMs}ms`] : []),
    ...(set.includes('--link-loss') ? [`--link-loss ${link.lossPercent}%`] : []),
  ]
}

/** Nothing for a value that the defaults, a profile, --sweep or --hosts set. */
function flag(origin: string, name: string, value?: string | number): readonly string[] {
  if (/^(profile |default$|--sweep$|--hosts$)/.test(origin)) return []
  return [value === undefined ? name : `${name} ${value}`]
}
