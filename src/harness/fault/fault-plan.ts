/** Planned faults: their syntax, and which of them an ensemble allows. */
import { didYouMean } from '../../base/kernel/did-you-mean.ts'
import { durationText } from '../../base/kernel/duration-text.ts'
import { ZktuneError, type ErrorCode } from '../../base/kernel/errors.ts'
import { durationArgument, parseDurationMs } from '../../base/kernel/quantity.ts'
import type { RunPlan } from '../../plan/model/plan.ts'

/**
 * - `kill`: SIGKILL; the server is started again after the duration
 * - `pause`: SIGSTOP, and SIGCONT after the duration
 * - `restart-rolling`: stops and starts every server, one after the other, followers first
 * - `partition`: nothing arrives between the target and the other servers; clients still reach all servers
 * - `slow-link`: a delay between the target and the other servers
 * - `slow-disk`: a delay of each synced write
 * - `fill-disk`: no free space on the file system of all servers; servers that stop are started again afterwards
 */
type FaultKind = 'kill' | 'pause' | 'restart-rolling' | 'partition' | 'slow-link' | 'slow-disk' | 'fill-disk'

/** The affected servers. A number is a server id; `follower` is the running follower with the lowest id. */
export type FaultTarget = 'leader' | 'follower' | 'all' | number

export interface PlannedFault {
  readonly kind: FaultKind
  readonly target: FaultTarget
  /** As typed: `pause-leader=5s@10s`. */
  readonly text: string
  /** Start of the fault, in milliseconds since the start of the schedule. */
  readonly atMs: number
  /** How long each server is affected. */
  readonly durationMs: number
  /** The delay of a `slow-link` in each direction, or of a `slow-disk`. Null for other kinds. */
  readonly delayMs: number | null
}

interface KindRow {
  readonly defaultDurationMs: number
  /** Null: the value is a duration, not a delay. */
  readonly defaultDelayMs: number | null
  /** Null: the name has no target, because the fault always affects all servers. */
  readonly defaultTarget: FaultTarget | null
}

const KINDS: Readonly<Record<FaultKind, KindRow>> = {
  kill: { defaultDurationMs: 2_000, defaultDelayMs: null, defaultTarget: 'leader' },
  pause: { defaultDurationMs: 5_000, defaultDelayMs: null, defaultTarget: 'leader' },
  'restart-rolling': { defaultDurationMs: 0, defaultDelayMs: null, defaultTarget: null },
  partition: { defaultDurationMs: 5_000, defaultDelayMs: null, defaultTarget: 'leader' },
  'slow-link': { defaultDurationMs: 5_000, defaultDelayMs: 100, defaultTarget: 'leader' },
  'slow-disk': { defaultDurationMs: 5_000, defaultDelayMs: 100, defaultTarget: 'leader' },
  'fill-disk': { defaultDurationMs: 5_000, defaultDelayMs: null, defaultTarget: null },
}
const KIND_NAMES = Object.keys(KINDS) as readonly FaultKind[]
const TARGETS = ['leader', 'follower', 'all'] as const
const DURATION_MAX_MS = 3_600_000
const DELAY_MAX_MS = 10_000
/** Time to see the effect of a fault, for advice. */
const AFTER_FAULT_MS = 10_000
const FORM = /^([^=@]+)(?:=([^=@]+))?@([^=@-]+)(?:-([^=@-]+))?$/

/** All names except those with a server id. */
export const FAULT_NAMES: readonly string[] = KIND_NAMES.flatMap((kind) =>
  KINDS[kind].defaultTarget === null ? [kind] : TARGETS.map((target) => `${kind}-${target}`),
)

/**
 * Reads `NAME[=VALUE]@TIME[-END]`, for example `kill-leader@10s`, `pause-2=5s@10s` or `slow-link=50ms@10s-20s`. The value
 * is a delay for slow-link and slow-disk, and a duration for the others.
 *
 * @throws ZktuneError BadConfigValue or UnknownName
 */
export function parseFault(text: string): PlannedFault {
  const [, name, value, time, end] = FORM.exec(text.trim()) ?? []
  if (name === undefined || time === undefined) {
    throw new ZktuneError('BadConfigValue', {
      where: '--fault',
      what: `"${text}" is not a fault with a time`,
      mend: 'Write NAME@TIME or NAME=VALUE@TIME, such as kill-leader@10s or pause-leader=5s@10s.',
    })
  }
  const { kind, target } = parseName(name)
  const { defaultDurationMs, defaultDelayMs } = KINDS[kind]
  const range = { where: `--fault ${text}`, max: DURATION_MAX_MS }
  const atMs = parseDurationMs(time, range)
  const endMs = end === undefined ? null : parseDurationMs(end, range)
  const isDelay = defaultDelayMs !== null
  if (endMs !== null && (endMs <= atMs || (value !== undefined && !isDelay))) {
    throw new ZktuneError('BadConfigValue', {
      where: '--fault',
      what: endMs <= atMs ? `"${text}" ends before it starts` : `"${text}" has a duration and an end`,
      mend: `Write ${name}${isDelay && value !== undefined ? `=${value}` : ''}@${time}-${durationArgument(atMs + 5_000)}.`,
    })
  }
  const durationMs = value === undefined || isDelay ? defaultDurationMs : parseDurationMs(value, range)
  return {
    kind,
    target,
    text: text.trim(),
    atMs,
    durationMs: endMs === null ? durationMs : endMs - atMs,
    delayMs: value === undefined || !isDelay ? defaultDelayMs : parseDurationMs(value, { ...range, max: DELAY_MAX_MS }),
  }
}

/** @returns options with which the ensemble must be started, so that it can have the faults */
export function startOptionsFor(faults: readonly PlannedFault[]): { readonly hasRelays: boolean } {
  return { hasRelays: faults.some(needsRelays) }
}

function needsRelays({ kind }: PlannedFault): boolean {
  return kind === 'partition' || kind === 'slow-link'
}

function parseName(name: string): Pick<PlannedFault, 'kind' | 'target'> {
  for (const kind of KIND_NAMES) {
    const { defaultTarget } = KINDS[kind]
    if (name === kind) return { kind, target: defaultTarget ?? 'all' }
    if (defaultTarget === null || !name.startsWith(`${kind}-`)) continue
    const suffix = name.slice(kind.length + 1)
    const target = TARGETS.find((each) => each === suffix) ?? (/^[1-9]\d{0,2}$/.test(suffix) ? Number(suffix) : null)
    if (target !== null) return { kind, target }
  }
  throw new ZktuneError('UnknownName', {
    where: '--fault',
    what: `there is no fault "${name}"`,
    mend: `Use one of ${KIND_NAMES.join(', ')}. Add a target as in kill-leader, kill-follower, kill-all or kill-2.${didYouMean(name, FAULT_NAMES)}`,
  })
}

/**
 * Reads and checks the faults of a benchmark.
 *
 * @throws ZktuneError see `parseFault` and `checkFaults`; UsageConflict for a fault after the end of the load
 */
export function plannedFaults(plan: RunPlan): readonly PlannedFault[] {
  const faults = (plan.faults ?? []).map((text) => parseFault(text))
  checkFaults(faults, plan)
  const { load, durationMs } = plan
  for (const { text, atMs } of faults) {
    if (load.kind === 'find-rate' || load.kind === 'sweep') {
      throw new ZktuneError('UsageConflict', {
        where: `--fault ${text}`,
        what: `a fault would distort the search of ${load.kind === 'sweep' ? '--sweep' : '--find-rate'}`,
        mend: 'Use --rate or --closed with --fault.',
      })
    }
    if (atMs < durationMs) continue
    throw new ZktuneError('UsageConflict', {
      where: `--fault ${text}`,
      what: `the load ends after ${durationText(durationMs)}, before the fault`,
      mend: `Use an earlier time, or --duration ${Math.ceil((atMs + AFTER_FAULT_MS) / 1_000)}s.`,
    })
  }
  return faults
}

/**
 * Checks that the ensemble of the plan allows the faults.
 *
 * @throws ZktuneError NotSupported for a remote ensemble; UsageConflict for a server that the ensemble does not have
 */
export function checkFaults(
  faults: readonly PlannedFault[],
  { engine, voters, observers, hosts }: Pick<RunPlan, 'engine' | 'voters' | 'observers' | 'hosts'>,
): void {
  for (const fault of faults) {
    const { text, target } = fault
    const refuse = (code: ErrorCode, what: string, mend: string): never => {
      throw new ZktuneError(code, { where: `--fault ${text}`, what, mend })
    }
    if (engine === 'remote') {
      const what = 'zktune causes faults only in servers that it has started itself'
      refuse('NotSupported', what, 'Remove --fault, or use --engine builtin or apache.')
    }
    if (hosts !== undefined && needsRelays(fault)) {
      const what = 'zktune does not disturb the network between hosts, which other programs use too'
      refuse('NotSupported', what, 'Use pause or kill, or run without --hosts.')
    }
    const servers = voters + observers
    const useMore = 'Use at least 3 voters (--profile small-cluster).'
    if (target === 'follower' && voters === 1)
      refuse('UsageConflict', 'the ensemble has one server, so it has no follower', useMore)
    if (needsRelays(fault) && servers === 1)
      refuse('UsageConflict', 'the ensemble has one server, so there is no network between servers', useMore)
    if (typeof target === 'number' && target > servers)
      refuse('UsageConflict', `the ensemble has no server ${target}`, `Use a server id from 1 to ${servers}.`)
  }
}
