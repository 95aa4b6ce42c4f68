import { isAcknowledgedWrite } from '../audit/recorded-operation.ts'
import { durationText } from '../../../base/kernel/duration-text.ts'
import { ensembleSizeText } from '../../../config/profile/ensemble-size.ts'
import type { Plan } from '../../../config/profile/plan.ts'
import { interrupted } from '../../../harness/ensemble/all-serving.ts'
import { requireEngine } from '../../../harness/ensemble/open-ensemble.ts'
import { startPlannedEnsemble } from '../../../harness/ensemble/start-ensemble.ts'
import { auditRun } from '../audit-run.ts'
import { verdictOf, type AuditResult, type PromiseName } from '../audit/audit-history.ts'
import type { SavedHistory } from '../history-file.ts'
import { Recording, type VerifyProgress } from '../recording.ts'
import { differencesOf, newErrorOf } from './differences.ts'
import { fill, withEarlySnapshots } from './fill.ts'
import { plannedChange, runnable, type ChangeSide, type ServerChange } from './planned-change.ts'
import type { Rehearsal, RehearsalStep } from './rehearsal.ts'
import { RollingRestart, type Restart } from './rolling-restart.ts'

export const REHEARSAL_SESSIONS = 5
/** Leaves CPU time to the servers that start. */
const OPERATIONS_PER_SECOND = 1_000

interface RehearsalOptions {
  /** Before the first step the rehearsal rejects with Interrupted. Later it ends as `undecided`, unless a step has failed. */
  readonly signal?: AbortSignal
  /** After this time the rehearsal ends as `undecided`, unless a step has failed. Default: no limit. */
  readonly timeLimitMs?: number
  readonly sessions?: number
  /** Promises of the audit that do not count. */
  readonly ignored?: readonly PromiseName[]
  readonly keep?: boolean
  readonly onProgress?: (progress: VerifyProgress) => void
  readonly onBooted?: (folder: string) => void
}

interface Rehearsed extends Rehearsal {
  /** Null: the time was over before the first step. */
  readonly record: {
    readonly saved: SavedHistory
    readonly audit: AuditResult
    readonly ignored: readonly PromiseName[]
  } | null
}

/**
 * Starts the old deployment in scratch folders, fills it until it has snapshots, and restarts one server after the other
 * into the new one while clients work. Then it rolls back. The result holds only for the engine of the plans.
 *
 * @throws ZktuneError NotSupported for a change of the members; others when the old deployment does not run
 */
export async function rehearse(
  before: ChangeSide,
  after: ChangeSide,
  options: RehearsalOptions = {},
): Promise<Rehearsed> {
  const servers = plannedChange(before, after)
  const facts = { ...differencesOf(servers), newVersion: after.plan.apache?.version ?? null }
  const { timeLimitMs } = options
  const limit = timeLimitMs === undefined ? null : AbortSignal.timeout(Math.max(0, Math.round(timeLimitMs)))
  const signal = AbortSignal.any([options.signal ?? [], limit ?? []].flat())
  const early = (): string =>
    limit?.aborted === true
      ? `The rehearsal did not end within ${durationText(timeLimitMs ?? 0)}.`
      : 'The rehearsal was interrupted.'
  const run = await record(servers.map(runnable), options, signal).catch((error: unknown) => {
    if (options.signal?.aborted === true) throw interrupted()
    if (!signal.aborted) throw error
    return null
  })
  if (run === null)
    return { verdict: 'undecided', reason: early(), ...facts, steps: [], longestOutageMs: 0, record: null }
  const { saved, restarts } = run
  options.onProgress?.({ phase: 'checking all answers', totalMs: null, opsPerSecond: null })
  const audit = await auditRun(saved, () => undefined, options.signal)
  const steps = withOutages(restarts, saved)
  const ignored = ignoredIn(audit, before.plan, options.ignored ?? [])
  return {
    ...judged({ ...facts, steps }, audit, ignored, saved.run.partial ? early() : newErrorOf(servers)),
    ...facts,
    steps,
    longestOutageMs: Math.max(0, ...steps.map(({ outageMs }) => outageMs)),
    record: { saved, audit, ignored },
  }
}

/** The leader of Apache ZooKeeper answers `sync` on its own. It can do that with any settings, so it is no fault of the change. */
export function ignoredIn(
  { promises }: Pick<AuditResult, 'promises'>,
  { apache }: Pick<Plan, 'apache'>,
  given: readonly PromiseName[],
): readonly PromiseName[] {
  const name = 'synced-reads-linearizable'
  const isBroken = promises.some(({ promise, verdict }) => promise === name && verdict === 'violated')
  return apache !== null && isBroken ? [...new Set([...given, name] as const)] : given
}

async function record(
  servers: readonly ServerChange[],
  { sessions = REHEARSAL_SESSIONS, keep = false, onProgress, onBooted }: RehearsalOptions,
  signal: AbortSignal,
): Promise<{ readonly saved: SavedHistory; readonly restarts: readonly Restart[] }> {
  const [first] = servers
  if (first === undefined) throw new RangeError('an ensemble has at least one server')
  const { plan, dataLogDir } = first.from
  let phase = ''
  const onPhase = (next: string): void => {
    phase = next
    onProgress?.({ phase, totalMs: null, opsPerSecond: null })
  }
  await Promise.all([requireEngine(plan), requireEngine(first.to.plan)])
  onPhase(`starting ${ensembleSizeText(plan)}`)
  await using ensemble = await startPlannedEnsemble(
    { ...withEarlySnapshots(plan), logParent: null, splitsLog: dataLogDir !== null },
    { signal, keep, laterPlans: servers.map(({ to }) => to.plan) },
  )
  onBooted?.(ensemble.folder)
  onPhase('filling the servers until they have snapshots')
  const recording = await Recording.begin(plan, ensemble, sessions, signal)
  await fill(ensemble, recording, signal)
  signal.throwIfAborted()
  onPhase('restarting the old deployment with its data')
  const rolling = new RollingRestart(ensemble, recording, servers, { signal, onPhase })
  await rolling.restartOld()
  const restarts = await recording.during(
    () => rolling.run(),
    OPERATIONS_PER_SECOND,
    (opsPerSecond) => onProgress?.({ phase, totalMs: null, opsPerSecond }),
  )
  onPhase('reading the trees of all servers')
  const isStuck = restarts.some(({ direction, problem }) => direction === 'rollback' && problem !== null)
  const state = isStuck ? { trees: null, treesProblem: 'the rollback failed' } : await recording.finalState()
  return { saved: recording.saved(state, []), restarts }
}

function withOutages(restarts: readonly Restart[], { history }: SavedHistory): readonly RehearsalStep[] {
  const writes = [...history.operations, ...history.creates]
    .filter(isAcknowledgedWrite)
    .map(({ endMs }) => endMs)
    .sort((one, other) => one - other)
  const endMs = restarts.at(-1)?.endMs ?? 0
  const times = [...writes.filter((atMs) => atMs < endMs), endMs]
  const gaps = times.slice(1).map((toMs, index) => ({ fromMs: times[index] ?? 0, toMs }))
  return restarts.map((restart) => {
    // An outage counts in full for each step that it touches.
    const own = gaps.filter(({ fromMs, toMs }) => toMs > restart.startMs && fromMs < restart.endMs)
    return { ...restart, outageMs: own.reduce((most, { fromMs, toMs }) => Math.max(most, toMs - fromMs), 0) }
  })
}

/** @param doubt why the steps cannot show that the change is safe; null: they can */
function judged(
  { steps, changes, notRehearsed }: Pick<Rehearsal, 'steps' | 'changes' | 'notRehearsed'>,
  { promises }: AuditResult,
  ignored: readonly PromiseName[],
  doubt: string | null,
): Pick<Rehearsal, 'verdict' | 'reason'> {
  for (const { direction, problem } of steps)
    if (problem !== null) return { verdict: 'failed', reason: `In the ${direction}, ${problem.what}.` }
  const audit = verdictOf(promises, ignored)
  const found = promises.find(({ promise, verdict }) => verdict === audit && !ignored.includes(promise))
  if (audit === 'violated') return { verdict: 'failed', reason: `The ensemble broke the promise ${found?.promise}.` }
  if (doubt !== null) return { verdict: 'undecided', reason: doubt }
  if (audit === 'undecided') return { verdict: 'undecided', reason: `The audit is undecided: ${found?.reason}.` }
  const names = notRehearsed.map(({ name }) => name).join(', ')
  if (changes.length === 0 && notRehearsed.length > 0)
    return { verdict: 'undecided', reason: `The rehearsal applied no difference, and did not cover ${names}.` }
  const subject = changes.length === 0 ? 'a rolling restart without any change' : 'the change and the rollback'
  const rest = names === '' ? '' : `, but the rehearsal did not cover ${names}`
  return { verdict: 'passed', reason: `The ensemble kept its data and its clients through ${subject}${rest}.` }
}
