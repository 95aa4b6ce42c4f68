/** The settings of a container or a service that decide where and when its threads run. */
export interface CpuPlacement {
  /** The number of cores to which the server is pinned. Absent: it may use all. */
  readonly pinnedCores?: number
  /** The period of the CPU quota. Absent: the files do not set it. */
  readonly quotaPeriodMs?: number
}

/** No machine has more, and a mistyped range must not fill the memory. */
const CPU_NUMBER_MAX = 8_192

/**
 * @param cpuLists lists such as `0-3,8` or `0 1`. The server may use only the cores that are in all of them
 * @param periodMs null or NaN: not set
 */
export function cpuPlacement(cpuLists: readonly string[], periodMs: number | null): CpuPlacement {
  const [first = [], ...others] = cpuLists.map(cpusIn).filter(({ length }) => length > 0)
  const pinnedCores = first.filter((cpu) => others.every((list) => list.includes(cpu))).length
  return {
    ...(pinnedCores > 0 && { pinnedCores }),
    ...(periodMs !== null && periodMs > 0 && { quotaPeriodMs: periodMs }),
  }
}

/** @returns no cores for a text that is not such a list */
function cpusIn(list: string): readonly number[] {
  const cpus = new Set<number>()
  for (const part of list.split(/[\s,]+/).filter((each) => each !== '')) {
    const [, from, to = from] = /^(\d+)(?:-(\d+))?$/.exec(part) ?? []
    if (from === undefined || Number(to) > CPU_NUMBER_MAX) return []
    for (let cpu = Number(from); cpu <= Number(to); cpu++) cpus.add(cpu)
  }
  return [...cpus]
}
