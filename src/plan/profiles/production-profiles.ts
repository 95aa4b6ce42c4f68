/** The record of production as profiles, which lie below everything that the user chooses. */
import { withRemarkedGap } from '../gaps/plan-gaps.ts'
import { meanSyncMs } from '../../base/kernel/disk-model.ts'
import { MIB } from '../../base/kernel/units.ts'
import { significant } from '../../base/text/numbers.ts'
import { clientCount, requestsPerSecond } from '../../config/production/derived-figures.ts'
import { waitingClients } from '../../config/production/latency/waiting-clients.ts'
import type { Fact, Production } from '../../config/production/production.ts'
import { estimatedLoad, SENDING_SESSIONS, sendingSessions } from '../workload/load/estimated-load.ts'
import { modelEntries, within } from '../workload/load/load-model.ts'
import { weightIn } from '../workload/load/split-mix.ts'
import { readProfile } from './profile-text.ts'
import { VOTERS_MAX, type Concern, type Profile } from './profile.ts'
import type { RunPlan } from '../model/plan.ts'

export const PRODUCTION_PROFILE = 'production'

/** A run of 10 s then has 200 requests. */
const RATE = { min: 20, max: 10_000_000 }
/** At full speed, as in the default workload. */
const REQUESTS_IN_FLIGHT = 256
/** With this many sessions for each busy one, a request nearly always finds an idle session. */
const SPARE_FACTOR = 2.5
const TIME_MAX_MS = 10_000

type Entries = Readonly<Record<string, string | number | undefined>>

/** @param concerns those that the user has left open */
export function productionProfiles(production: Production, concerns: readonly Concern[]): readonly Profile[] {
  const sections: Partial<Record<Concern, Entries>> = {
    cluster: clusterOf(production),
    hardware: hardwareOf(production),
    workload: workloadOf(production),
  }
  return concerns.flatMap((concern) => {
    const entries = Object.entries(sections[concern] ?? {}).filter(([, value]) => value !== undefined)
    if (entries.length === 0) return []
    const head = ['[profile]', `name=${PRODUCTION_PROFILE}`, `concern=${concern}`, 'description=from --from']
    const lines = [...head, `[${concern}]`, ...entries.map(([key, value]) => `${key}=${value}`), '']
    return [readProfile({ file: '--from', name: PRODUCTION_PROFILE, text: lines.join('\n') })]
  })
}

/** Adds the parts of production that the inputs do not tell. @param hasItsLoad the run has the recorded load */
export function withProduction(plan: RunPlan, production: Production, hasItsLoad: boolean): RunPlan {
  const add = (soFar: RunPlan, key: string, [remark]: RunPlan['remarks']): RunPlan =>
    remark === undefined ? soFar : withRemarkedGap(soFar, { kind: 'stand-in', key, value: null }, remark)
  const withTree = add({ ...plan, production }, 'tree', treeRemarks(production))
  return hasItsLoad ? add(withTree, 'load', loadRemarks(production)) : withTree
}

function treeRemarks({ inputs, znodes }: Production): RunPlan['remarks'] {
  if (inputs.length === 0 || znodes !== undefined) return []
  const what = 'the inputs do not show the number of znodes, so the test servers start empty'
  return [{ where: '--from', what, mend: 'Add the whole answer to mntr or a snapshot, or use --tree.' }]
}

/** Where the default load differs from the recorded one. */
function loadRemarks(production: Production): RunPlan['remarks'] {
  const remark = (what: string, mend: string): RunPlan['remarks'] => [{ where: '--from', what, mend }]
  const rate = requestsPerSecond(production)
  const live = 'Add the addresses of the servers to --from'
  if (rate === null)
    return remark(
      'the inputs have no request rate, so the load is that of the workload mixed',
      `${live}, or use --rate.`,
    )
  if (rate < RATE.min) {
    const what = `production has ${significant(rate, 2)} requests per second, too few to measure, so the load has ${RATE.min}`
    return remark(what, 'Use --rate for another rate.')
  }
  if (production.readsPerSecond !== undefined) return []
  return remark('the inputs show no reads, so the load has only the writes of production', `${live}.`)
}

function clusterOf({ voters, observers }: Production): Entries {
  if (voters === undefined) return {}
  const count = Math.min(VOTERS_MAX, Math.max(1, Math.round(voters.value)))
  return { voters: count, observers: Math.min(VOTERS_MAX - count, Math.round(observers?.value ?? 0)) }
}

function hardwareOf({ syncMs, syncP99Ms, roundTripMs, cores, memoryBytes, heapBytes }: Production): Entries {
  const time = (fact: Fact | undefined): string | undefined =>
    fact === undefined || fact.value < 0.001 ? undefined : `${Math.min(TIME_MAX_MS, fact.value).toFixed(3)}ms`
  const size = (fact: Fact | undefined): string | undefined =>
    fact && `${Math.min(2 ** 22, Math.max(64, Math.round(fact.value / MIB)))}MiB`
  const hasSpread = time(syncMs) !== undefined && (syncP99Ms?.value ?? 0) > (syncMs?.value ?? 0)
  return {
    sync: time(syncMs),
    'sync.p99': hasSpread ? time(syncP99Ms) : undefined,
    roundTrip: time(roundTripMs),
    cores: cores?.value === 0 ? undefined : cores?.value,
    memory: size(memoryBytes),
    heap: size(heapBytes),
  }
}

function syncSpreadOf({ syncMs, syncP99Ms }: Production): number {
  if (syncMs === undefined || syncP99Ms === undefined || syncMs.value === 0) return 1
  return (
    meanSyncMs({ syncMs: syncMs.value, syncP99Ms: syncP99Ms.value, syncsPerSecond: null, bytesPerSecond: null }) /
    syncMs.value
  )
}

function workloadOf(production: Production): Entries {
  if (requestsPerSecond(production) === null) return {}
  const model = estimatedLoad(production)
  if (model === null) return { 'mix.get': 50, 'mix.set': 50, rate: RATE.min, sessions: sendingSessions(production) }
  const entries = modelEntries(model)
  const waiting = production.latency && waitingClients(production.latency, syncSpreadOf(production))
  const needed = Math.min(SPARE_FACTOR * (waiting?.busySessions ?? 0), clientCount(production) ?? 0, REQUESTS_IN_FLIGHT)
  const sessions = Math.max(Number(entries['sessions']), Math.round(needed))
  return {
    ...entries,
    sessions,
    requestsInRow: waiting?.requestsInRow,
    rate: within(Math.round(weightIn(model.rates)), RATE.min, RATE.max),
    inFlight: sessions > SENDING_SESSIONS ? Math.ceil(REQUESTS_IN_FLIGHT / sessions) : undefined,
  }
}
