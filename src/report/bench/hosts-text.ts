/** The machines of a run with `--hosts`. */
import { mean } from 'simple-statistics'
import type { BenchResult, HostResult } from '../../harness/measure/result/bench-result.ts'
import { coresText, counted, milliseconds, percent, sizeText } from '../../base/text/numbers.ts'
import type { Fact } from '../document/document.ts'

/** One row for each host: what ran there, how busy the machine was, its disk, its network and its clock. */
export function hostRows({ hosts = [], boots }: Pick<BenchResult, 'hosts' | 'boots'>): readonly Fact[] {
  return hosts.map((host) => {
    const parts = [
      [host.name, workText(host)].filter((text) => text !== '').join(': '),
      `${coresText(host.cores)}${useText(host, boots)}`,
      ...(host.disk === null ? [] : [`sync of the log ${milliseconds(host.disk.log.alone.syncUs.p50)} ms`]),
      ...tripsText(host),
      clockText(host),
    ]
    return ['Host', parts.join('; ')]
  })
}

function workText({ servers, generators }: HostResult): string {
  return [
    ...(servers.length === 0 ? [] : [`${servers.length === 1 ? 'server' : 'servers'} ${servers.join(', ')}`]),
    ...(generators === 0 ? [] : [counted(generators, 'load generator')]),
  ].join(' and ')
}

/** Means over all runs. */
function useText({ name }: HostResult, boots: BenchResult['boots']): string {
  const uses = boots.flatMap(({ hosts = [] }) => hosts.filter((each) => each.name === name))
  const shares = uses.flatMap(({ cpuShare }) => cpuShare ?? [])
  const memory = uses.flatMap(({ memoryUsedBytes }) => memoryUsedBytes ?? [])
  if (uses.some(({ cpuShare }) => cpuShare === null)) return ', lost during the run'
  return [
    ...(shares.length === 0 ? [] : [`, ${percent(mean(shares), 2)} in use`]),
    ...(memory.length === 0 ? [] : [`, ${sizeText(mean(memory))} of memory in use`]),
  ].join('')
}

function tripsText({ roundTripsMs }: HostResult): readonly string[] {
  const trips = Object.entries(roundTripsMs).map(([to, ms]) => `${milliseconds(ms * 1_000)} ms to ${to}`)
  return trips.length === 0 ? [] : [`round trip ${trips.join(', ')}`]
}

function clockText({ clockAheadMs, clockUncertaintyMs }: HostResult): string {
  const side = clockAheadMs < 0 ? 'behind' : 'ahead'
  const exact = `corrected to ${milliseconds(clockUncertaintyMs * 1_000)} ms`
  return `clock ${milliseconds(Math.abs(clockAheadMs) * 1_000)} ms ${side}, ${exact}`
}
