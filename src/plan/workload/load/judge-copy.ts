/** Compares the facts of the test servers with the record of production. */
import { highest } from '../../../base/kernel/amounts.ts'
import { requestsPerSecond } from '../../../config/production/derived-figures.ts'
import {
  isSameLatency,
  REQUESTS_MIN,
  STAGES,
  type Breakdown,
  type RequestTime,
} from '../../../config/production/latency/breakdown.ts'
import type { Facts, Production } from '../../../config/production/production.ts'
import type { RunPlan } from '../../model/plan.ts'
import { PRODUCTION_PROFILE } from '../../profiles/production-profiles.ts'
import { isByFlag, originOf } from '../../model/origin.ts'
import {
  COPY_LOAD,
  COPY_PARTS,
  COPY_RATES,
  COPY_TOLERANCE,
  type CopyCheck,
  type CopyFigure,
  type CopyPart,
  type CopyStages,
} from './copy-check.ts'
import { pingBytesPerSecond } from './estimated-load.ts'

/** One phase on the test servers. */
interface MeasuredCopy {
  /** From their counters before and after the phase. */
  readonly facts: Facts
  readonly breakdown?: Breakdown | null
  /** Between the two readings, and the part of it that had load. */
  readonly seconds: number
  readonly loadSeconds: number
  /** As the load generators have counted them. */
  readonly requests: number
  /** The sum of all servers; null: unknown. */
  readonly cpuSeconds: number | null
}

/** Smaller differences change no result. The load needs some znodes, watches and sessions of its own. */
const NEGLIGIBLE = { znodes: 500, dataBytes: 256 * 1024, watches: 1_200, connections: 50, shareOfRequests: 0.002 }
/** A phase can have so many requests of a kind more or fewer than their share. */
const ROUNDING = 2
/** An ACL, or a check in a multi, adds about so much to a change in the log. */
const UNCOUNTED_BYTES = 60
/** Below this rate, the counters mostly show pings and monitoring. */
const IDLE_PER_SECOND = 1
const RECORDING = 'a workload from zktune record'
const DATA_FOLDER = '--from with a data folder'
const ADDRESSES = '--from with the addresses of all servers'

export function judgeCopy(plan: RunPlan, production: Production, measured: MeasuredCopy): CopyCheck {
  const { facts, requests, loadSeconds, cpuSeconds } = measured
  const rate = requestsPerSecond(production) ?? 0
  // A record without reads can only be compared by its writes.
  const sent = production.readsPerSecond ? requests : (facts.writesPerSecond?.value ?? 0) * measured.seconds
  const speed = rate === 0 || sent === 0 ? null : sent / loadSeconds / rate
  const judged = (part: CopyPart): CopyFigure => {
    const isRate = COPY_RATES.includes(part)
    const wanted = valueOf(production, part)
    const counted = valueOf(facts, part)
    const copy = counted !== null && isRate ? (counted * measured.seconds) / loadSeconds : counted
    const values = { production: wanted, copy }
    if (wanted === null) return { ...values, verdict: 'unknown', helps: missingInput(plan, production, part) }
    if (copy === null) return { ...values, verdict: 'unchecked', helps: missingCounter(plan, facts) }
    const expected = isRate ? wanted * (speed ?? 1) : wanted
    const excess = Math.abs(copy - expected) - COPY_TOLERANCE * expected
    if (excess <= 0 || Math.abs(copy - expected) <= negligible(part, measured))
      return {
        ...values,
        verdict: 'matches',
        helps: part === 'logBytesPerSecond' && isLogRough(production) ? DATA_FOLDER : null,
      }
    if (excess <= (ROUNDING * sizeOfOne(production, part)) / loadSeconds)
      return { ...values, verdict: 'unchecked', helps: 'a longer --duration' }
    if (part === 'sentBytesPerSecond' && excess <= pingBytesPerSecond(production) * (speed ?? 1))
      return { ...values, verdict: 'unchecked', helps: 'a reading at a busier time' }
    return { ...values, verdict: 'differs', helps: remedy(plan, part, facts) }
  }
  const time = (own: number | undefined, copy: number | undefined): CopyFigure => {
    return { production: own ?? null, copy: copy ?? null, verdict: null, helps: null }
  }
  const parts = Object.fromEntries(COPY_PARTS.map((part) => [part, judged(part)])) as Record<CopyPart, CopyFigure>
  const isAtRate = speed !== null && Math.abs(speed - 1) <= COPY_TOLERANCE
  const stages = isAtRate ? judgeStages(production.latency?.write, measured.breakdown?.write) : null
  return {
    verdict: verdictOf(Object.values(parts)),
    speed,
    ...(stages && { stages }),
    figures: {
      ...parts,
      readLatencyMs: time(production.readLatencyMs?.value, facts.readLatencyMs?.value),
      writeLatencyMs: time(production.writeLatencyMs?.value, facts.writeLatencyMs?.value),
      cpuUsPerRequest: time(
        undefined,
        cpuSeconds === null || requests === 0 ? undefined : (1e6 * cpuSeconds) / requests,
      ),
    },
  }
}

function judgeStages(original: RequestTime | null = null, own: RequestTime | null = null): CopyStages | null {
  if (!original?.stagesMs || !own?.stagesMs || Math.min(original.count, own.count) < REQUESTS_MIN) return null
  const production = original.stagesMs
  const copy = own.stagesMs
  if (isSameLatency(own.meanMs, original.meanMs)) return { production, copy, verdict: 'matches', stage: null }
  const sign = Math.sign(original.meanMs - own.meanMs)
  const stage = highest(STAGES, (each) => sign * (production[each] - copy[each])) ?? null
  return { production, copy, verdict: sign > 0 ? 'faster' : 'slower', stage }
}

function verdictOf(figures: readonly CopyFigure[]): CopyCheck['verdict'] {
  if (figures.every(({ verdict }) => verdict === 'matches')) return 'matches'
  return figures.some(({ verdict }) => verdict === 'differs') ? 'differs' : 'incomplete'
}

function valueOf(facts: Facts, part: CopyPart): number | null {
  const { writesPerSecond, transactionBytes, changesPerWrite } = facts
  const hasNoWrites = writesPerSecond?.value === 0
  if (part === 'changesPerWrite') {
    // The load has no failed writes, so only multis count.
    return hasNoWrites || changesPerWrite ? Math.max(1, changesPerWrite?.value ?? 1) : null
  }
  if (part !== 'logBytesPerSecond') return facts[part]?.value ?? null
  if (hasNoWrites) return 0
  return writesPerSecond && transactionBytes ? writesPerSecond.value * transactionBytes.value : null
}

/** Only the received bytes include ACLs and checks, and the paths of many reads hide them there. */
function isLogRough({ transactionBytes, changesPerWrite, readsPerSecond, writesPerSecond }: Facts): boolean {
  const writes = writesPerSecond?.value ?? 0
  if (transactionBytes?.basis !== 'estimated' || writes === 0 || (readsPerSecond?.value ?? 0) < writes / 2) return false
  const uncounted = UNCOUNTED_BYTES * (changesPerWrite?.value ?? 1)
  return uncounted > COPY_TOLERANCE * (transactionBytes.value + uncounted)
}

function negligible(part: CopyPart, { requests, loadSeconds }: MeasuredCopy): number {
  switch (part) {
    case 'znodes':
    case 'dataBytes':
    case 'watches':
    case 'connections':
      return NEGLIGIBLE[part]
    case 'readsPerSecond':
    case 'notificationsPerSecond':
      return (NEGLIGIBLE.shareOfRequests * requests) / loadSeconds
    default:
      return 0
  }
}

/** The amount that one write or read adds to a rate. */
function sizeOfOne({ transactionBytes, watchersPerChange, watchersPerList }: Facts, part: CopyPart): number {
  if (part === 'logBytesPerSecond') return transactionBytes?.value ?? 0
  if (part === 'notificationsPerSecond') return Math.max(1, watchersPerChange?.value ?? 1, watchersPerList?.value ?? 1)
  return part === 'readsPerSecond' || part === 'writesPerSecond' ? 1 : 0
}

function missingInput({ workload, load }: RunPlan, { readsPerSecond }: Production, part: CopyPart): string {
  if (readsPerSecond === undefined || !COPY_LOAD.includes(part)) return ADDRESSES
  // The servers have told their rates, but their release or their exporter lacks the counter.
  if (part !== 'sentBytesPerSecond' && part !== 'notificationsPerSecond') return DATA_FOLDER
  const counters = '--from with a new reading of servers from 3.6 on'
  return workload.file === undefined && load.kind !== 'replay' ? `${counters}, or ${RECORDING}` : counters
}

function missingCounter({ engine, faults = [] }: RunPlan, facts: Facts): string {
  if (faults.length > 0) return 'a run without --fault'
  if (facts.writesPerSecond === undefined) return 'a longer --duration'
  return engine === 'apache' ? 'test servers of release 3.7 or later' : '--engine apache'
}

function remedy(plan: RunPlan, part: CopyPart, copy: Facts): string {
  const isLoad = COPY_LOAD.includes(part)
  if (!isLoad && plan.state?.scale !== undefined) return 'a larger machine or --hosts'
  if (plan.load.kind === 'replay') return 'a run without --replay'
  if (plan.workload.name !== PRODUCTION_PROFILE && plan.production?.writesPerSecond !== undefined)
    return 'a run without --workload'
  if (isByFlag(originOf(plan, 'workload.valueSizeBytes'), '--size')) return 'a run without --size'
  if (isByFlag(originOf(plan, 'workload.sessions'), '--sessions')) return 'a run without --sessions'
  if (isLoad && (requestsPerSecond(plan.production ?? {}) ?? Infinity) < IDLE_PER_SECOND)
    return 'a reading at a busier time'
  if (part === 'notificationsPerSecond') {
    if (plan.generators > 1) return '--generators 1'
    // Writes that come before the watchers have read again notify nobody.
    const isSlower = (copy.writeLatencyMs?.value ?? 0) > (plan.production?.writeLatencyMs?.value ?? Infinity)
    if (isSlower && plan.load.kind === 'open') return 'a lower --rate or a faster machine'
  }
  const isStored = ['logBytesPerSecond', 'changesPerWrite', 'znodes', 'dataBytes'].includes(part)
  return isStored && plan.production?.multiShare === undefined ? DATA_FOLDER : RECORDING
}
