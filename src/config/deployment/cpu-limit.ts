import type { DeployedServer } from './deployment.ts'

export const CPU_LIMIT = 'CPU limit'
export const QUOTA_PERIOD = 'CPU quota period'
export const CPU_PINNING = 'CPU pinning'
export const MEMORY_LIMIT = 'memory limit'
/** Source: Documentation/scheduler/sched-bwc.rst of Linux. Docker, Kubernetes and systemd keep this default. */
export const QUOTA_PERIOD_MS = 100

export function cpuLimitText(cores: number): string {
  return `${cores} ${cores === 1 ? 'core' : 'cores'}`
}

/** In bytes; null: none. On the server's own machine, the figure can be the memory of that machine. */
export function memoryLimitOf({ host }: Pick<DeployedServer, 'host'>): number | null {
  return host?.dataDir === null ? host.memoryBytes : null
}

/** The limit of a container or a systemd unit, which can be a fraction of a core; null: the files set none. */
export function cpuLimitOf({ container, unit, host }: DeployedServer): { cores: number; file: string } | null {
  const file = container?.file ?? unit?.file
  const cores = host?.cores ?? null
  if (file === undefined || cores === null) return null
  // On the server's own machine, a unit without a quota has the cores of that machine.
  return host?.dataDir === null || unit?.hasCpuQuota === true || !Number.isInteger(cores) ? { cores, file } : null
}
