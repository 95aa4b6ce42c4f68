/** The gains and losses of a change that follow from Apache's rules, without a measurement. */
import { durationText } from '../../base/kernel/duration-text.ts'
import { grouped, sizeText } from '../../base/text/numbers.ts'
import { findKnob } from '../../config/catalogue/catalogue.ts'
import type { ServerView } from '../../config/deployment/server-view.ts'
import { SYNC_WINDOW_MIN_MS, TICK_MIN_MS } from '../lint/time-limits.ts'
import { effectiveValue } from './effective.ts'

/** Each follows the name of a configuration: `needs less disk space`. */
interface Trade {
  readonly gain?: string
  readonly loss?: string
}

export interface OperatorEffect extends Trade {
  /** The setting that the effect belongs to. Its own value can be equal, if it counts ticks. */
  readonly key: string
  /** A clause with the new value. */
  readonly text: string
}

interface Rule {
  readonly key: string
  /** Null: the setting has no effect on this server. Default: its effective value. */
  readonly amountOf?: (value: number, server: ServerView) => number | null
  readonly text: (after: number, before: number) => string
  readonly more: Trade
  readonly less: Trade
}

const PURGE = 'autopurge.purgeInterval'
const MORE_SPACE = 'needs more disk space'
const LESS_SPACE = 'needs less disk space'

const orUnlimited = (value: number): number => (value > 0 ? value : Infinity)
const whilePurging = (value: number, server: ServerView): number | null => (numberOf(PURGE, server) > 0 ? value : null)
const ticksMs = (ticks: number, server: ServerView): number | null =>
  server.isDistributed ? ticks * server.tickTimeMs : null
const times = (start: string) => (after: number, before: number) =>
  `${start} ${durationText(after)} instead of ${durationText(before)}`
const connections = (per: string) => (after: number) =>
  `${after === Infinity ? 'any number of' : `up to ${grouped(after)}`} connections ${per}`

/** The most important first. */
const RULES: readonly Rule[] = [
  {
    key: PURGE,
    amountOf: (hours) => Number(hours > 0),
    text: (isOn) => (isOn === 1 ? 'purges, so the disk does not fill' : 'no purge, so the disk fills'),
    more: { gain: 'purges old snapshots before the disk fills' },
    less: { loss: 'fills the disk with old snapshots and logs' },
  },
  {
    key: 'syncLimit',
    amountOf: ticksMs,
    text: times('detects a failed leader after'),
    more: { gain: 'tolerates longer pauses of a server', loss: 'detects a failed leader later' },
    less: { gain: 'detects a failed leader sooner', loss: 'tolerates only shorter pauses of a server' },
  },
  {
    key: 'maxClientCnxns',
    amountOf: orUnlimited,
    text: connections('from one address'),
    more: { gain: 'accepts more connections from one address' },
    less: { loss: 'accepts fewer connections from one address' },
  },
  {
    key: 'maxCnxns',
    amountOf: orUnlimited,
    text: connections('to one server'),
    more: { gain: 'accepts more connections' },
    less: { loss: 'accepts fewer connections' },
  },
  {
    key: 'initLimit',
    amountOf: ticksMs,
    text: times('a follower must synchronize within'),
    more: { gain: 'gives followers more time to synchronize' },
    less: { loss: 'gives followers less time to synchronize' },
  },
  {
    key: 'maxSessionTimeout',
    text: times('sessions get at most'),
    more: { gain: 'grants longer session timeouts', loss: 'can keep dead sessions longer' },
    less: { gain: 'can end dead sessions sooner', loss: 'cuts long session timeouts' },
  },
  {
    key: PURGE,
    amountOf: whilePurging,
    text: (after, before) => `purges every ${after} h instead of ${before} h`,
    more: { loss: 'collects more files between two purges' },
    less: { gain: 'frees disk space more often' },
  },
  {
    key: 'autopurge.snapRetainCount',
    amountOf: whilePurging,
    text: (after, before) => (after > before ? MORE_SPACE : LESS_SPACE),
    more: { gain: 'keeps more snapshots', loss: `${MORE_SPACE} for the kept snapshots` },
    less: { gain: `${LESS_SPACE} for the kept snapshots`, loss: 'keeps fewer snapshots' },
  },
  {
    key: 'snapCount',
    text: (after, before) =>
      after > before ? 'fewer snapshots, and a longer log to replay' : 'more snapshots, and a shorter log to replay',
    more: { gain: 'writes fewer snapshots', loss: 'replays a longer log at a restart' },
    less: { gain: 'replays a shorter log at a restart', loss: 'writes more snapshots' },
  },
  {
    key: 'minSessionTimeout',
    text: times('sessions get at least'),
    more: { gain: 'protects clients with a short timeout from pauses', loss: 'can keep dead sessions longer' },
    less: { gain: 'grants shorter session timeouts' },
  },
  {
    key: 'snapSizeLimitInKb',
    amountOf: orUnlimited,
    text: (kib) =>
      kib === Infinity ? 'only snapCount ends a log' : `a snapshot after at most ${sizeText(kib * 1_024)} of log`,
    // Whether a log reaches this limit depends on the load.
    more: {},
    less: {},
  },
  {
    key: 'preAllocSize',
    text: (kib) =>
      kib > 0 ? `each log file takes at least ${sizeText(kib * 1_024)}` : 'log files grow with each write',
    more: { loss: 'reserves more disk space for each log file' },
    less: { gain: 'reserves less disk space for each log file' },
  },
  { key: 'tickTime', text: (ms) => `sessions expire up to ${durationText(ms)} late`, more: {}, less: {} },
]

export const CALCULATED_KEYS: readonly string[] = [...new Set(RULES.map(({ key }) => key))]

/** The effects of `other` against `one`, the most important first. */
export function operatorEffects(one: ServerView, other: ServerView): readonly OperatorEffect[] {
  return RULES.flatMap(({ key, amountOf = (value) => value, text, more, less }) => {
    const [before = NaN, after = NaN] = [one, other].map((server) => amountOf(numberOf(key, server), server) ?? NaN)
    return after > before || after < before ? { key, text: text(after, before), ...(after > before ? more : less) } : []
  })
}

/** A clause for a setting with another value, but without an `OperatorEffect`; null: it has no rule. */
export function plainEffect(key: string, other: ServerView): string | null {
  if (key === 'autopurge.snapRetainCount')
    return numberOf(PURGE, other) > 0
      ? `the purge keeps ${grouped(numberOf(key, other))} snapshots`
      : 'no effect without a purge'
  if (key !== 'syncLimit' && key !== 'initLimit') return null
  const ms = ticksMs(numberOf(key, other), other)
  return ms === null ? 'no effect on a single server' : `the limit is ${durationText(ms)}`
}

/** Whether heartbeats cost time, or a full load can cause elections and expire sessions. */
export function hasTightTimes(server: ServerView): boolean {
  const limits = [ticksMs(numberOf('syncLimit', server), server) ?? Infinity, numberOf('maxSessionTimeout', server)]
  return limits.some((ms) => ms < SYNC_WINDOW_MIN_MS) || server.tickTimeMs < TICK_MIN_MS
}

/** NaN without a value. */
function numberOf(key: string, server: ServerView): number {
  const knob = findKnob(key)
  return Number((knob && effectiveValue(key, knob, server).value) ?? NaN)
}
