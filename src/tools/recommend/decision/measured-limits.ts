/** Limits and timeouts that the trials have shown to be too low. `tools/sizing` has those that follow from production. */
import { defaultNumber } from '../../../config/catalogue/catalogue.ts'
import type { ValueChange } from '../../../config/deployment/fix.ts'
import type { RunPlan } from '../../../plan/model/plan.ts'
import { raisedConnectionLimit } from '../../../advice/sizing/connections.ts'
import { INIT_MARGIN, initLimitMsFor } from '../../../advice/sizing/full-sync.ts'
import type { RecoveryResult } from '../../../harness/measure/run/recovery.ts'
import type { RecommendFacts } from '../facts/recommend-facts.ts'
import { treeText } from '../facts/tree-size.ts'
import type { Proposal, ProposalParts } from './proposal.ts'
import { settingsOf, type WrittenSettings } from '../../../plan/model/plan-settings.ts'
import { viewOf } from '../../../advice/sizing/provision-of.ts'

const TICK_DEFAULT_MS = defaultNumber('tickTime')
/**
 * Multiples of the failover time: the shortest session must survive one failover, and a client may request a session that survives several.
 */
const MIN_SESSION_MARGIN = 2
const MAX_SESSION_MARGIN = 10
/** Margin for GC pauses and slow disks that did not occur during the measurement. */
const STALL_MARGIN = 4
/** A smaller value does not tolerate a single late heartbeat. */
const SYNC_LIMIT_LEAST = 2

/** Margin for production, where machines are busier and networks slower than in the measurement. */
export const SYNC_MARGIN = 2

export type RaisedLimit = ValueChange & Pick<Proposal, 'basis'> & { readonly to: string; readonly why: string }

/** Null means unknown; no setting is derived from it. */
export interface MeasuredTimes {
  /** The longest time without writes after the loss of a leader, in milliseconds. */
  readonly failoverMs: number | null
  /** The longest write under load, in milliseconds. */
  readonly stallMs?: number | null
  /** How long servers took to rejoin. */
  readonly recovery?: RecoveryResult | null
}

/** A benchmark is not production, so its figures replace neither a value of the user nor a calculated size. */
export function limitParts(
  limit: RaisedLimit,
  { server, sizing }: Pick<RecommendFacts, 'server' | 'sizing'>,
): ProposalParts {
  const own = server === null ? null : viewOf(server).setting(limit.key)
  const objections = [
    own?.kind === 'unknown' && `your value is unknown, because ${own.why}`,
    sizing.sizes.some(({ key }) => key === limit.key) &&
      'the calculated size comes from production, and this value only from the benchmark',
    own?.kind === 'known' &&
      own.source.kind !== 'start script' &&
      'you have set it, and the suggested value comes from the benchmark, not from production',
  ]
  const objection = objections.find((each) => each !== false) ?? null
  return { source: 'rule', changes: [limit], gain: limit.why, basis: limit.basis, objection, isRequired: true }
}

/** @returns only settings that differ from the starting configuration */
export function measuredTimeouts(server: WrittenSettings, times: MeasuredTimes): readonly RaisedLimit[] {
  const facts = times.recovery?.otherShare === undefined ? times : { ...times, recovery: null }
  return [...sessionBounds(server, facts), ...initLimit(server, facts), ...syncLimit(server, facts)].filter(
    ({ from, to }) => from !== to,
  )
}

/** The limit that the clients of the trials need. The planner has raised it already, and the gap of the plan has the user's value. */
export function connectionLimit(
  plan: WrittenSettings & Pick<RunPlan, 'gaps'>,
  sessions: number,
): readonly RaisedLimit[] {
  const lifted = plan.gaps.find(({ kind, key }) => kind === 'lifted-limit' && key === 'maxClientCnxns')
  const from = lifted === undefined ? settingsOf(plan).written('maxClientCnxns') : lifted.value
  const needed = raisedConnectionLimit(from, sessions)
  if (needed === null) return []
  return [
    {
      key: 'maxClientCnxns',
      from,
      to: String(needed),
      why: `up to ${sessions} clients may connect from one address to one server, and twice as many while they reconnect`,
      basis: 'calculated',
    },
  ]
}

/** A session shorter than a failover expires during it and loses its locks. */
function sessionBounds(server: WrittenSettings, { failoverMs }: MeasuredTimes): readonly RaisedLimit[] {
  if (failoverMs === null) return []
  const tickMs = tickOf(server)
  const settings: RaisedLimit[] = []
  const bound = (key: string, ticks: number, margin: number): void => {
    const from = settingsOf(server).written(key)
    const current = from === null || Number(from) < 0 ? ticks * tickMs : Number(from)
    const needed = Math.ceil((failoverMs * margin) / tickMs) * tickMs
    if (current >= needed) return
    const why = `after a crash of the leader, the test servers accepted no writes for ${Math.round(failoverMs)} ms. A session must outlast that, so this limit is ${margin} times as long`
    settings.push({ key, from, to: String(needed), why, basis: 'measured' })
  }
  bound('minSessionTimeout', 2, MIN_SESSION_MARGIN)
  bound('maxSessionTimeout', 20, MAX_SESSION_MARGIN)
  return settings
}

/** The longest sync, in milliseconds; null when none was measured. */
export function slowestSyncMs(recovery: RecoveryResult | null, lost: 'nothing' | 'data'): number | null {
  const times = (recovery?.returns ?? []).flatMap((each) => (each.lost === lost ? [each.syncMs] : []))
  return times.length === 0 ? null : Math.max(...times)
}

/** A new leader that needs a follower for its quorum waits for its sync only for initLimit, and then the election repeats. */
function initLimit(server: WrittenSettings, { recovery = null }: MeasuredTimes): readonly RaisedLimit[] {
  const from = settingsOf(server).written('initLimit')
  const syncMs = slowestSyncMs(recovery, 'data')
  // A single server does not need the setting.
  if (from === null || recovery === null || syncMs === null) return []
  const tickMs = tickOf(server)
  if (Number(from) * tickMs >= syncMs * INIT_MARGIN) return []
  const ticks = Math.ceil(initLimitMsFor(syncMs) / tickMs)
  const why =
    `a server without data needed ${Math.round(syncMs)} ms to copy ${treeText(recovery.tree)} from the others; ` +
    `this is at least ${INIT_MARGIN} times that, in ticks of ${tickMs} ms`
  return [{ key: 'initLimit', from, to: String(ticks), why, basis: 'measured' }]
}

/** The leader drops a follower that is silent for syncLimit, or that needs longer to catch up. It then has to join again. */
function syncLimit(
  server: WrittenSettings,
  { stallMs = null, recovery = null }: MeasuredTimes,
): readonly RaisedLimit[] {
  const from = settingsOf(server).written('syncLimit')
  if (from === null) return []
  const tickMs = tickOf(server)
  const missedMs = slowestSyncMs(recovery, 'nothing')
  const needs = [
    ...(stallMs === null ? [] : [{ ms: stallMs, margin: STALL_MARGIN, what: 'the slowest write under load took' }]),
    ...(missedMs === null || recovery === null
      ? []
      : [
          {
            ms: missedMs,
            margin: SYNC_MARGIN,
            what: `a restarted server (tree of ${treeText(recovery.tree)}) caught up in`,
          },
        ]),
  ].sort((one, other) => other.ms * other.margin - one.ms * one.margin)
  const [most] = needs
  if (most === undefined) return []
  const ticks = Math.max(SYNC_LIMIT_LEAST, Math.ceil((most.ms * most.margin) / tickMs))
  if (Number(from) >= ticks) return []
  const why = `${most.what} ${Math.round(most.ms)} ms; this is ${most.margin} times that, in ticks of ${tickMs} ms`
  return [{ key: 'syncLimit', from, to: String(ticks), why, basis: 'measured' }]
}

export function tickOf(server: WrittenSettings): number {
  return Number(settingsOf(server).written('tickTime') ?? TICK_DEFAULT_MS)
}
