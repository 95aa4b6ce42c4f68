import { randomBytes } from 'node:crypto'
import { setMaxListeners } from 'node:events'
import { setTimeout as sleep } from 'node:timers/promises'
import type { FinalTrees } from './audit/final-tree.ts'
import { ZooKeeperError } from '../../protocol/client/zookeeper-error.ts'
import type { Ensemble } from '../../harness/ensemble/ensemble.ts'
import { requireEngine } from '../../harness/ensemble/open-ensemble.ts'
import { startPlannedEnsemble, type RunOptions } from '../../harness/ensemble/start-ensemble.ts'
import { checkMachineFor } from '../../harness/fault/check-machine.ts'
import { startOptionsFor, type PlannedFault } from '../../harness/fault/fault-plan.ts'
import { injectFaults, type FaultProgress, type InjectedFault } from '../../harness/fault/inject-faults.ts'
import { errorText, ZktuneError } from '../../base/kernel/errors.ts'
import { Prng } from '../../base/kernel/prng.ts'
import { ensembleSizeText } from '../../config/profile/ensemble-size.ts'
import type { Plan } from '../../config/profile/plan.ts'
import type { SavedHistory } from './history-file.ts'
import { Pace } from './pace.ts'
import { readTrees } from './read-trees.ts'
import { Recorder } from './recorder.ts'
import { aclFor, openClient, type ClientAccess } from './session-client.ts'
import type { VerifiedFault } from './verify-result.ts'
import { ledgerOf, ROOT, VerifySession } from './verify-session.ts'

const OPERATIONS_PER_SECOND_MAX = 2_000
/** Limits the memory of long runs. */
const OPERATIONS_MAX = 1_000_000
const CONNECT_TIMEOUT_MS = 30_000
/** The load goes on after the last server has returned. */
const TAIL_MS = 1_000
/** How long the last operations may take. */
const LAST_ANSWER_MS = 5_000
const PROGRESS_MS = 500

interface VerifyProgress {
  readonly phase: string
  /** Planned length of the phase in milliseconds; null: unknown. */
  readonly totalMs: number | null
  /** Null while there is no load. */
  readonly opsPerSecond: number | null
}

interface VerifyOptions extends Pick<RunOptions, 'keep' | 'onServerExit'> {
  readonly sessions: number
  /** Times count from the start of the load. */
  readonly faults: readonly PlannedFault[]
  /** Aborted while the ensemble starts: the run rejects with Interrupted. Later: it ends early, without final trees. */
  readonly signal: AbortSignal
  readonly onProgress?: (progress: VerifyProgress) => void
  readonly onFault?: (progress: FaultProgress) => void
  readonly onBooted?: (ensemble: Pick<Ensemble, 'folder'>) => void
}

/**
 * Starts the ensemble of the plan, records the operations of several sessions while the faults happen, and reads the trees
 * of all servers at the end. The caller audits the history.
 *
 * @throws ZktuneError when the ensemble does not start, or accepts no client before the first fault
 */
export async function runVerify(plan: Plan, options: VerifyOptions): Promise<SavedHistory> {
  const { signal, keep, onServerExit } = options
  const startedAt = new Date().toISOString()
  const report = (phase: string): void => options.onProgress?.({ phase, totalMs: null, opsPerSecond: null })
  await requireEngine(plan)
  await checkMachineFor(options.faults, plan)
  report(`starting ${ensembleSizeText(plan)}`)
  await using ensemble = await startPlannedEnsemble(plan, {
    ...{ signal, ...startOptionsFor(options.faults) },
    ...(keep === undefined ? {} : { keep }),
    ...(onServerExit === undefined ? {} : { onServerExit }),
  })
  options.onBooted?.(ensemble)
  const digest = plan.clients.auth === 'digest' ? `zktune:${randomBytes(16).toString('hex')}` : null
  const access: ClientAccess = { tls: ensemble.tls, digest, sasl: ensemble.sasl }
  await createFolders(ensemble, access, options)
  const recorder = new Recorder()
  const faults = await load(plan, ensemble, { access, recorder }, options)
  const durationMs = recorder.nowMs()
  report('reading the trees of all servers')
  const trees = await treesOf(ensemble, access, recorder, signal)
  const { operations, creates, startMs } = recorder
  return {
    run: {
      startedAt,
      engine: plan.engine,
      software: ensemble.software.map(({ name, version }) => `${name} ${version}`),
      servers: plan.voters + plan.observers,
      settings: plan.settings.map(({ key, value }) => ({ key, value })),
      seed: plan.seed,
      durationMs,
      faults: faults.map((each) => faultOf(each, startMs)),
      partial: signal.aborted,
    },
    history: { operations, creates, ...trees },
  }
}

function faultOf(
  { fault, servers, startMs, endMs, caughtUpMs, problem }: InjectedFault,
  zeroMs: number,
): VerifiedFault {
  return {
    fault: fault.text,
    servers,
    startMs: startMs - zeroMs,
    endMs: endMs - zeroMs,
    caughtUpMs: caughtUpMs === null ? null : caughtUpMs - zeroMs,
    problem: problem === null ? null : errorText(problem),
  }
}

async function createFolders(
  { hosts }: Ensemble,
  access: ClientAccess,
  { sessions, signal }: VerifyOptions,
): Promise<void> {
  const client = openClient(hosts, access)
  try {
    await client.connected({ signal, timeoutMs: CONNECT_TIMEOUT_MS })
    const acl = aclFor(access)
    const folders = Array.from({ length: sessions }, (_, index) => ledgerOf(index))
    await Promise.all([ROOT, ...folders].map((path) => client.create(path, '', { acl })))
  } finally {
    await client.close({ deadlineMs: 2_000 })
  }
}

/** Runs the sessions until the duration is over and all servers have returned from their faults. */
async function load(
  plan: Plan,
  ensemble: Ensemble,
  { access, recorder }: { readonly access: ClientAccess; readonly recorder: Recorder },
  options: VerifyOptions,
): Promise<readonly InjectedFault[]> {
  const { signal, sessions: count } = options
  const stop = new AbortController()
  const until = AbortSignal.any([signal, stop.signal])
  // One for each session and fault, which Node would take for a leak.
  setMaxListeners(0, signal, until)
  const perSecond = Math.min(OPERATIONS_PER_SECOND_MAX, (OPERATIONS_MAX * 1_000) / plan.durationMs)
  const pace = new Pace(perSecond, count)
  let sessionCount = 0
  const sessions = Array.from({ length: count }, (_, index) => {
    return new VerifySession(index, new Prng(plan.seed).fork(`session ${index}`), {
      ...{ hosts: ensemble.hosts, access, recorder, signal: until },
      nextSession: () => ++sessionCount,
      turn: pace.forSession(until),
    })
  })
  let before = 0
  const timer = setInterval(() => {
    const opsPerSecond = ((recorder.count - before) * 1_000) / PROGRESS_MS
    before = recorder.count
    options.onProgress?.({ phase: 'recording operations', totalMs: plan.durationMs, opsPerSecond })
  }, PROGRESS_MS)
  const running = Promise.all(sessions.map((session) => session.run()))
  const faulty = (async () => {
    const { onFault } = options
    const injecting = injectFaults(ensemble, options.faults, { signal, ...(onFault === undefined ? {} : { onFault }) })
    const [injected] = await Promise.all([injecting, pause(plan.durationMs, signal)])
    if (options.faults.length > 0) await pause(TAIL_MS, signal)
    return injected
  })()
  try {
    // A bug in a session ends the run at once.
    return await Promise.race([faulty, running.then(() => faulty)])
  } finally {
    clearInterval(timer)
    stop.abort()
    // Then no write is left that could still change a tree.
    await Promise.race([running, pause(LAST_ANSWER_MS, signal)])
    await Promise.all(sessions.map((session) => session.close()))
    await running
  }
}

/** Resolves after the time, or as soon as the signal aborts. */
async function pause(ms: number, signal: AbortSignal): Promise<void> {
  await sleep(ms, undefined, { signal }).catch(() => undefined)
}

async function treesOf(
  ensemble: Ensemble,
  access: ClientAccess,
  recorder: Recorder,
  signal: AbortSignal,
): Promise<{ readonly trees: FinalTrees | null; readonly treesProblem: string | null }> {
  if (signal.aborted) return { trees: null, treesProblem: 'the run was interrupted' }
  try {
    const trees = await readTrees(ensemble, access, { signal, nowMs: () => recorder.nowMs() })
    return { trees, treesProblem: null }
  } catch (error) {
    if (signal.aborted) return { trees: null, treesProblem: 'the run was interrupted' }
    if (error instanceof ZktuneError) return { trees: null, treesProblem: errorText(error) }
    if (error instanceof ZooKeeperError) return { trees: null, treesProblem: error.message }
    throw error
  }
}
