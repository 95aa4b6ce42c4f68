/**
 * CPU and memory of the control group of this process: a container, a systemd unit or a slice above it. Sources: cgroups(7),
 * proc_pid_mountinfo(5). `root` is the folder that holds `proc` and `sys`.
 */
import { join, posix } from 'node:path'

import { fileTextSync } from './file-text.ts'

/** Version 1 reports a huge number when there is no limit. */
const MEMORY_BYTES_MAX = 2 ** 60

/** The tightest limit, and the folder of the group that has it. */
interface Limit {
  readonly value: number
  readonly folder: string
}

/** In bytes; null: no limit. */
export function cgroupMemoryBytes(root = '/'): number | null {
  return memoryLimit(root)?.value ?? null
}

/** Memory in use by the group with the tightest limit, without files that the kernel can drop; null: no limit. */
export function cgroupMemoryUsedBytes(root = '/'): number | null {
  const folder = memoryLimit(root)?.folder
  if (folder === undefined) return null
  const used = numberIn(folder, 'memory.current') ?? numberIn(folder, 'memory.usage_in_bytes')
  const cached =
    fieldIn(folder, 'memory.stat', 'total_inactive_file') ?? fieldIn(folder, 'memory.stat', 'inactive_file')
  return used === null ? null : Math.max(0, used - (cached ?? 0))
}

/** CPU quota in cores, possibly a fraction; null: no limit. */
export function cgroupCores(root = '/'): number | null {
  return cpuLimit(root)?.value ?? null
}

/** The counts of the tightest quota, since the start of its group. */
export interface CpuThrottling {
  readonly cores: number
  readonly periods: number
  readonly throttledPeriods: number
}

/** Null: no quota, or the kernel does not count. */
export function cgroupThrottling(root = '/'): CpuThrottling | null {
  const limit = cpuLimit(root)
  const counts = limit && throttlingIn(limit.folder)
  return counts && { cores: limit.value, ...counts }
}

/** The counts of the group in this folder; null: it has none. */
export function throttlingIn(folder: string): Omit<CpuThrottling, 'cores'> | null {
  const periods = fieldIn(folder, 'cpu.stat', 'nr_periods')
  const throttledPeriods = fieldIn(folder, 'cpu.stat', 'nr_throttled')
  return periods === null || throttledPeriods === null ? null : { periods, throttledPeriods }
}

/** The folders of the groups that share out the CPU time of this process, innermost first. */
export function cpuGroupFolders(): readonly string[] {
  return foldersOf('cpu', '/')
}

/** CPU time that the group with the tightest quota has used; null: no quota, or the kernel does not count. */
export function cgroupCpuMs(root = '/'): number | null {
  const folder = cpuLimit(root)?.folder
  if (folder === undefined) return null
  const usedUs = fieldIn(folder, 'cpu.stat', 'usage_usec')
  if (usedUs !== null) return usedUs / 1e3
  // Version 1 counts in a controller of its own, which may be mounted apart.
  const level = foldersOf('cpu', root).indexOf(folder)
  const usedNs = numberIn(foldersOf('cpuacct', root)[level] ?? folder, 'cpuacct.usage')
  return usedNs === null ? null : usedNs / 1e6
}

/** Numbers of the cores that this process may run on, after cpusets and `taskset`; null: unknown. */
export function allowedCores(root = '/'): readonly number[] | null {
  const list = /^Cpus_allowed_list:\s*([\d,-]+)$/m.exec(textIn(root, 'proc/self/status'))?.[1]
  if (list === undefined) return null
  // The list of a virtual machine also has the cores that could be added.
  const online = coresIn(textIn(root, 'sys/devices/system/cpu/online'))
  return coresIn(list).filter((core) => online.length === 0 || online.includes(core))
}

/** @param list `0-3,8` */
function coresIn(list: string): readonly number[] {
  return [...list.matchAll(/(\d+)(?:-(\d+))?/g)].flatMap(([, first, last = first]) =>
    Array.from({ length: Number(last) - Number(first) + 1 }, (_, index) => Number(first) + index),
  )
}

function memoryLimit(root: string): Limit | null {
  return tightest(foldersOf('memory', root), (folder) =>
    [
      // Above `memory.high`, the kernel slows the group down until it is unusable.
      ...['memory.max', 'memory.high', 'memory.limit_in_bytes'].map((file) => numberIn(folder, file)),
      // Includes the groups above a container, which it cannot see.
      fieldIn(folder, 'memory.stat', 'hierarchical_memory_limit'),
    ].filter((bytes) => bytes !== null && bytes <= MEMORY_BYTES_MAX),
  )
}

function cpuLimit(root: string): Limit | null {
  return tightest(foldersOf('cpu', root), (folder) => {
    const [quota, period] = textIn(folder, 'cpu.max').split(' ').map(wholeNumber)
    return [
      quotient(quota, period),
      quotient(numberIn(folder, 'cpu.cfs_quota_us'), numberIn(folder, 'cpu.cfs_period_us')),
    ]
  })
}

/** Among equal limits, the outer group counts: its other members use the same budget. */
function tightest(folders: readonly string[], limitsOf: (folder: string) => readonly (number | null)[]): Limit | null {
  let least: Limit | null = null
  for (const folder of folders) {
    for (const value of limitsOf(folder))
      if (value !== null && value <= (least?.value ?? value)) least = { value, folder }
  }
  return least
}

/** The folders of this process's group and of the visible groups above it, innermost first. */
function foldersOf(controller: string, root: string): readonly string[] {
  const groups = [...textIn(root, 'proc/self/cgroup').matchAll(/^\d+:([^:]*):(.*)$/gm)]
  // A machine may have both versions. Version 2 then has only the controllers that version 1 lacks.
  const inFirst = groups.find(([, names = '']) => names.split(',').includes(controller))
  const group = (inFirst ?? groups.find(([, names]) => names === ''))?.[2]
  if (group === undefined) return []
  const mounts = [
    ...textIn(root, 'proc/self/mountinfo').matchAll(/^\S+ \S+ \S+ (\S+) (\S+) .* - (cgroup2?) \S* (\S+)$/gm),
  ]
    .filter(([, , , type, options = '']) =>
      inFirst === undefined ? type === 'cgroup2' : options.split(',').includes(controller),
    )
    .map(([, top = '', point = '']) => ({
      point: join(root, unescapedMount(point)),
      names: posix.relative(unescapedMount(top), group).split('/').filter(Boolean),
    }))
  const mount = mounts.findLast(({ names }) => !names.includes('..'))
  // A container can have a mount of its own group under another name.
  if (mount === undefined) return mounts.slice(-1).map(({ point }) => point)
  const { point, names } = mount
  return [...names.map((_, up) => join(point, ...names.slice(0, names.length - up))), point]
}

/** The kernel writes a blank in a mount as `\040`, and the backslash of a systemd name as `\134`. */
export function unescapedMount(path: string): string {
  return path.replace(/\\([0-7]{3})/g, (_, octal: string) => String.fromCharCode(parseInt(octal, 8)))
}

/** Null for `max` and for -1 (version 1), which mean no quota. */
function quotient(quota: number | null = null, period: number | null = null): number | null {
  return quota === null || period === null || quota === 0 || period === 0 ? null : quota / period
}

function numberIn(folder: string, file: string): number | null {
  return wholeNumber(textIn(folder, file))
}

function fieldIn(folder: string, file: string, name: string): number | null {
  return wholeNumber(new RegExp(`^${name} (\\d+)$`, 'm').exec(textIn(folder, file))?.[1] ?? '')
}

function wholeNumber(text: string): number | null {
  return /^\d+$/.test(text.trim()) ? Number(text) : null
}

function textIn(folder: string, file: string): string {
  return fileTextSync(join(folder, file))
}
