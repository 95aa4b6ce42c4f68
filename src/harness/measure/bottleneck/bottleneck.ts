/** Names what limited the throughput of a run. The causes are listed in docs/reference/method.md. */
import { percent, rounded } from '../../../base/text/numbers.ts'
import type { BenchResult, Bottleneck, BootResult } from '../result/bench-result.ts'
import { busyCores, busyProcess, collections, cpuLimit, plannedLimit, snapshots } from './busy-resources.ts'
import { limitingSetting, reachedLimits } from './limiting-setting.ts'
import { msText, signsOf, type Finding, type Signs } from './signs.ts'
import { longestWait } from './write-waits.ts'
import { REQUEST_LIMITS, type RequestLimit } from './request-limits.ts'
import { sumOf } from '../../../base/kernel/amounts.ts'

type Run = Pick<BenchResult, 'plan' | 'disk' | 'hosts'>

type RunFinding = Finding & { readonly limits?: readonly RequestLimit[] }

/** Share of a fixed rate that counts as reached. */
const REACHED = 0.95
const ERRORS_MAX = 0.05
/** With so few requests, servers and clients mostly wait for each other. */
const VERY_FEW = 4
/** With more requests in flight, or slower ones, something that zktune does not see holds them up. */
const FEW = { requests: 64, latencyMs: 5 }
/** A resource below this share has room. */
const ROOM = 0.75

/** @returns the bottleneck of most runs, in the phase that gave the throughput */
export function bottleneckOf(result: Run & Pick<BenchResult, 'headline' | 'boots'>): Bottleneck {
  const phase = result.headline.find(({ unit }) => unit === 'ops/s')?.phase ?? null
  const found = result.boots.flatMap((boot) => findingIn(result, boot, phase) ?? [])
  const isSame = (one: Finding, other: Finding): boolean => one.cause === other.cause && one.setting === other.setting
  const most = found.find((one) => 2 * found.filter((other) => isSame(one, other)).length > found.length)
  const causes = [...new Set(found.map(({ cause, setting }) => setting ?? cause))].join(', ')
  const {
    cause,
    setting = null,
    evidence,
  } = most ?? unclear(causes === '' ? 'nothing was measured' : `the runs disagree: ${causes}`)
  const reached = REQUEST_LIMITS.filter(
    (key) => key !== setting && 2 * found.filter(({ limits }) => limits?.includes(key)).length > found.length,
  )
  return { cause, setting, evidence, phase, ...(reached.length > 0 && { reachedLimits: reached }) }
}

function findingIn(run: Run, boot: BootResult, name: string | null): RunFinding | null {
  const phase = boot.phases.find((each) => each.name === name)
  if (phase?.use === undefined) return null
  const errors = sumOf(Object.entries(phase.errors), ([code, count]) => (code.startsWith('UN') ? 0 : count))
  if (phase.operations === 0) return unclear('no request succeeded')
  if (errors > ERRORS_MAX * phase.operations)
    return unclear(`${percent(errors / (errors + phase.operations), 2)} of the requests failed`)
  const signs = signsOf(run, boot, phase, phase.use)
  if (phase.ratePerSecond !== null && phase.opsPerSecond >= REACHED * phase.ratePerSecond) {
    return {
      cause: 'fixed-rate',
      evidence: [`the servers kept up with ${rounded(phase.ratePerSecond)} ops/s`, ...useText(signs)].join('; '),
    }
  }
  if (signs.events.some(({ kind }) => kind === 'election')) return unclear('a leader election interrupted the load')
  return { ...findingOf(signs), limits: reachedLimits(signs).map(({ setting }) => setting) }
}

/** GC, snapshots and settings come first, because they also keep cores and disks busy. */
function findingOf(signs: Signs): Finding {
  const wait = longestWait(signs)
  const isVeryFew = signs.inFlight <= VERY_FEW
  return (
    collections(signs) ??
    plannedLimit(signs) ??
    snapshots(signs) ??
    limitingSetting(signs) ??
    cpuLimit(signs) ??
    busyProcess(signs) ??
    (wait?.isCertain === true ? wait : null) ??
    (isVeryFew ? fewRequests(signs) : null) ??
    busyCores(signs) ??
    wait ??
    fewRequests(signs) ??
    unclear(['nothing that zktune can see was at its limit', ...useText(signs)].join('; '))
  )
}

function fewRequests(signs: Signs): Finding | null {
  const { inFlight, latencyMs, machine, servers, phase } = signs
  if (phase.kind === 'open' || inFlight > FEW.requests || latencyMs > FEW.latencyMs) return null
  const isUnseen = servers.every(({ cores }) => cores === null)
  const busyShare = inFlight <= VERY_FEW ? 2 * (machine?.otherShare ?? 0) : (machine?.busyShare ?? 0)
  if (busyShare >= ROOM || (isUnseen && inFlight > VERY_FEW)) return null
  const each = `${inFlight} at a time, ${msText(latencyMs)} each`
  return { cause: 'few-requests', evidence: [each, ...useText(signs).slice(0, 1)].join('; ') }
}

function useText({ machine, syncs }: Signs): readonly string[] {
  return [
    ...(machine === null ? [] : [`cores ${percent(machine.busyShare, 'whole')} busy`]),
    ...(syncs.busyShare === null ? [] : [`log ${percent(syncs.busyShare, 'whole')} busy`]),
  ]
}

function unclear(evidence: string): Finding {
  return { cause: 'unclear', evidence }
}
