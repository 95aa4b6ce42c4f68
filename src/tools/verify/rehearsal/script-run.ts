import { serversText } from '../../../advice/rollout/ensemble.ts'
import { durationText } from '../../../base/kernel/duration-text.ts'
import type { Action, FileMove } from '../../../advice/rollout/change-plan.ts'
import { parseRole } from '../../../harness/ensemble/four-letter-word.ts'
import { openStandingSessions } from '../../../harness/measure/generators/standing-sessions.ts'
import { FinalCheck } from './final-check.ts'
import { refuseFullDisk } from './full-disk.ts'
import { awaitSnapshots } from './long-log.ts'
import { ASK_TIMEOUT_MS } from './patience.ts'
import type { NotRehearsed, RehearsalStage, RehearsalStep, StepProblem } from './rehearsal.ts'
import { PURGED_ROLLBACK, skippedWords } from './request-names.ts'
import type { Scene } from './scene.ts'
import { checkOf, lastServers, takenBack, type TestStage } from './script.ts'
import { ServerActions } from './server-actions.ts'
import { ServiceCheck } from './service-check.ts'
import { hasSkippedSnapshot } from './start-log.ts'
import type { ClientSetup } from './test-clients.ts'
import type { TestServer } from './test-servers.ts'

/** The outage is known only when all answers have arrived. */
export type TimedStep = Omit<RehearsalStep, 'outageMs'>
type StepAction = NonNullable<RehearsalStep['action']>

const PHASES: Readonly<Record<StepAction, string>> = {
  restart: 'changing',
  start: 'starting',
  stop: 'stopping',
  'hand-over': 'taking the lead from',
  reconfig: 'sending reconfig for',
  'move-clients': 'moving the clients to',
}

/** Executes the stages of a script and their rollback, with the checks after each action. */
export class ScriptRun implements AsyncDisposable {
  readonly stages: RehearsalStage[] = []
  readonly steps: TimedStep[] = []
  /** The parts of the rehearsal that did not take place. */
  readonly untested: NotRehearsed[] = []
  readonly service: ServiceCheck
  readonly final: FinalCheck
  isComplete = false
  readonly #scene: Scene
  readonly #servers: ServerActions
  #direction: RehearsalStep['direction'] = 'change'
  #standing: AsyncDisposable | null = null
  /** The servers that the current stage has stopped or started, and its moves of files. */
  #touched = { ids: new Set<number>(), moves: new Array<FileMove>() }

  constructor(scene: Scene) {
    this.#scene = scene
    this.#servers = new ServerActions(scene)
    this.service = new ServiceCheck(scene)
    this.final = new FinalCheck(scene, this.service)
  }

  /** Finds out what works in the old deployment. @throws ZktuneError when it does not run */
  async prepare(): Promise<void> {
    const { ensemble, change, accepted, onPhase } = this.#scene
    await this.final.backups.learn(ensemble.ids[0] ?? 0)
    onPhase('restarting the old deployment with its data')
    await this.#servers.restartOld()
    await this.service.notCaughtUp(ensemble.ids)
    onPhase('trying every kind of request')
    await this.service.requests.learn([...accepted, ...skippedWords(change.before.plan)])
    await this.service.sessions.problem(true)
    await this.#openStandingSessions()
  }

  /** At the signal, it keeps the steps that have ended. */
  async run(): Promise<void> {
    try {
      await this.#changeAndRollBack()
    } catch (error) {
      if (!this.#scene.patience.signal.aborted) throw error
    } finally {
      await this.service.sessions.endOldSession()
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.service.sessions.endOldSession()
    await this.#standing?.[Symbol.asyncDispose]()
  }

  async #changeAndRollBack(): Promise<void> {
    const {
      change: { script, before },
      ensemble,
      clients,
      accepted,
    } = this.#scene
    await this.service.hasWrites()
    for (const [index, stage] of script.change.entries()) {
      const { setup } = clients
      if (await this.#runStage(stage)) continue
      return await this.#takeBack(stage, script.change[index - 1]?.servers ?? script.first, setup)
    }
    const lastId = [...ensemble.ids, ...this.steps.map(({ server }) => server)].findLast((id) =>
      ensemble.ids.includes(id),
    )
    const hasPassed = this.#amendLastStep(await this.final.problem(lastId ?? 0))
    if (!hasPassed) await refuseFullDisk(ensemble)
    this.#direction = 'rollback'
    const needsPurges = script.rollback.length > 0 && before.plan.apache !== null && !accepted.includes(PURGED_ROLLBACK)
    if (hasPassed && needsPurges && !this.#servers.beginPurges())
      this.untested.push({ name: PURGED_ROLLBACK, reason: 'no server wrote a snapshot after its change' })
    if (before.plan.apache === null || this.#servers.hasNewSnapshot()) this.final.passed?.add('snapshots')
    for (const stage of script.rollback) if (!(await this.#runStage(stage))) return
    this.isComplete = true
  }

  /** Returns to the beginning of a stage that has failed, so that the audit can read the trees. */
  async #takeBack(failed: TestStage, servers: readonly TestServer[], setup: ClientSetup): Promise<void> {
    const { ensemble, clients } = this.#scene
    const { ids: touched, moves } = this.#touched
    const ids = servers.map(({ id }) => id).filter((id) => touched.has(id))
    const joined = ensemble.ids.filter((id) => !servers.some((server) => server.id === id))
    const isRound = failed.actions.every(({ kind }) => !['start', 'stop', 'reconfig'].includes(kind))
    const hasQuorum = this.steps.at(-1)?.problem?.kind !== 'unstated-outage'
    const actions: readonly Action[] =
      isRound && hasQuorum
        ? [{ kind: 'restart', ids, isGuarded: false, moves }]
        : [
            { kind: 'stop', ids: [...joined, ...ids], isGuarded: false },
            { kind: 'move-files', moves },
            { kind: 'start', ids, emptyIds: [], initializedIds: [] },
          ]
    this.#direction = 'rollback'
    if (clients.setup !== setup) await this.#configureClients(setup, servers)
    const title = takenBack(failed.title)
    await this.#runStage(
      { title, actions, servers, check: checkOf(servers), statesOutage: true, statesExpiry: true },
      failed.statesOutage,
    )
  }

  /** This and the following methods return whether all steps have passed. */
  async #runStage(stage: TestStage, statesOutage = stage.statesOutage): Promise<boolean> {
    this.stages.push({ direction: this.#direction, title: stage.title, statesOutage })
    this.#touched = { ids: new Set(), moves: [] }
    for (const action of stage.actions) if (!(await this.#act(action, stage))) return false
    return this.#amendLastStep(await this.service.wrongRole(stage.check))
  }

  async #act(action: Action, stage: TestStage): Promise<boolean> {
    const { ensemble, clients } = this.#scene
    switch (action.kind) {
      case 'start':
        for (const id of action.emptyIds) ensemble.files.erase(serverIn(stage, id))
        for (const id of action.initializedIds) ensemble.files.initialize(serverIn(stage, id))
        return await this.#step('start', action.ids, stage, () =>
          this.#start(
            action.ids.map((id) => serverIn(stage, id)),
            action.emptyIds,
          ),
        )
      case 'stop':
        return await this.#step('stop', action.ids, stage, () => this.#stop(action.ids, action.isGuarded, stage))
      case 'restart':
        return await this.#round(action, stage)
      case 'hand-over':
        return await this.#handOver(action.id, stage)
      case 'move-files':
        this.#move(action.moves, stage)
        return true
      case 'copy-data':
        for (const id of action.toIds) ensemble.files.copy(ensemble.serverOf(action.fromId).setup, serverIn(stage, id))
        return true
      case 'reconfig':
        return await this.#step('reconfig', [action.id], stage, () => this.#servers.reconfig(action.id, action.line))
      case 'move-clients':
        return await this.#moveClients(action.clients, stage)
      case 'trust-both':
        // A test server gets the store when its files name it.
        return action.prefix !== 'ssl' || (await this.#moveClients({ trusted: ['old', 'new'] }, stage))
      case 'renew-client-keys':
        return await this.#moveClients({ issuer: clients.setup.issuer === 'old' ? 'new' : 'old' }, stage)
      case 'await-snapshot':
        this.#scene.onPhase('writing until every server has a new snapshot')
        return this.#amendLastStep(await awaitSnapshots(this.#scene))
      // These change nothing on the servers.
      case 'back-up':
      case 'manual':
        return true
    }
  }

  async #round({ ids, isGuarded, moves }: Extract<Action, { kind: 'restart' }>, stage: TestStage): Promise<boolean> {
    const left = new Set(ids)
    while (left.size > 0) {
      const roles = await this.#roles()
      // A server that is down goes first, because a second one could cost the quorum. The leader goes last.
      const rankOf = (each: number): number => ({ down: 0, leader: 2 })[roles.get(each) ?? 'down'] ?? 1
      const [id = 0] = [...left].sort((one, other) => rankOf(one) - rankOf(other))
      left.delete(id)
      const restart = async (): Promise<StepProblem | null> => {
        const problem = await this.#stop([id], isGuarded, stage)
        if (problem !== null) return problem
        this.#move(
          moves.filter((move) => move.id === id),
          stage,
        )
        return await this.#start([serverIn(stage, id)], [])
      }
      if (!(await this.#step('restart', [id], stage, restart))) return false
    }
    return true
  }

  async #handOver(id: number, stage: TestStage): Promise<boolean> {
    if ((await this.#roles()).get(id) !== 'leader') return true
    const { setup } = this.#scene.ensemble.serverOf(id)
    const restart = async (): Promise<StepProblem | null> =>
      (await this.#stop([id], true, stage)) ?? (await this.#start([setup], []))
    return await this.#step('hand-over', [id], stage, restart)
  }

  #moveClients(changes: Partial<ClientSetup>, stage: TestStage): Promise<boolean> {
    const { ensemble, clients } = this.#scene
    const setup = { ...clients.setup, ...changes }
    const servers = setup.ids.map((id) =>
      ensemble.ids.includes(id) ? ensemble.serverOf(id).setup : serverIn(stage, id),
    )
    return this.#step('move-clients', setup.ids, stage, () => this.#configureClients(setup, servers).then(() => null))
  }

  async #configureClients(setup: ClientSetup, servers: readonly TestServer[]): Promise<void> {
    const {
      clients,
      recording,
      change: { script },
    } = this.#scene
    const isOtherWay = setup.usesTls !== clients.setup.usesTls || setup.logsIn !== clients.setup.logsIn
    if (isOtherWay) for (const id of setup.ids) this.service.unchecked.add(id)
    await this[Symbol.asyncDispose]()
    this.#standing = null
    await clients.configure(setup, servers, this.#direction === 'change' ? lastServers(script) : script.first)
    await recording.moveTo(setup.ids.length === 0 ? null : clients.target)
  }

  async #openStandingSessions(): Promise<void> {
    const {
      change: {
        before: { plan },
      },
      clients,
      patience,
      onPhase,
    } = this.#scene
    const servers = { ...clients.access, hosts: clients.target.hosts, chroot: '', kind: plan.engine }
    this.#standing ??= await openStandingSessions(plan, servers, { signal: patience.signal, onOpening: onPhase })
  }

  #move(moves: readonly FileMove[], stage: TestStage): void {
    for (const move of moves) this.#servers.move(move, serverIn(stage, move.id))
    this.#touched.moves.push(...moves)
  }

  #start(servers: readonly TestServer[], emptyIds: readonly number[]): Promise<StepProblem | null> {
    for (const { id } of servers) for (const ids of [this.#touched.ids, this.service.unchecked]) ids.add(id)
    return this.#servers.start(servers, emptyIds, this.#direction === 'rollback' && !this.#servers.purges)
  }

  /** Unless the plan states an outage, the clients must write while the servers are down. */
  async #stop(ids: readonly number[], isGuarded: boolean, stage: TestStage): Promise<StepProblem | null> {
    for (const id of isGuarded ? ids : []) {
      const refusal = await this.#servers.refusalToStop(id)
      if (refusal !== null) return refusal
    }
    for (const id of ids) this.#touched.ids.add(id)
    await this.#servers.stop(ids)
    if ((stage.statesOutage && !isGuarded) || (await this.service.hasWrites())) return null
    const time = durationText(this.#scene.patience.timeoutMs)
    const what = `no client could write for ${time} after the stop of ${serversText(ids)}, and the plan states no outage`
    return { kind: 'unstated-outage', what }
  }

  async #step(
    action: StepAction,
    ids: readonly number[],
    stage: TestStage,
    act: () => Promise<StepProblem | null>,
  ): Promise<boolean> {
    const {
      ensemble,
      clients,
      recording: { recorder },
      patience,
      onPhase,
    } = this.#scene
    if (ids.length === 0 && action !== 'move-clients') return true
    const direction = this.#direction
    const [server = 0] = ids
    const phase = ids.length === 0 ? 'stopping the clients' : `${PHASES[action]} ${serversText(ids)}`
    onPhase(direction === 'change' ? phase : `rollback: ${phase}`)
    const role = (await this.#roles()).get(server) ?? 'down'
    const startMs = recorder.nowMs()
    let problem = await act()
    const members = ensemble.ids.filter((id) => !this.#servers.removed.has(id))
    const isDown = stage.statesOutage && (action === 'stop' || members.length === 0)
    if (!isDown) problem ??= await this.service.notCaughtUp(members)
    const served = problem?.kind !== 'did-not-serve'
    let clientsConnected = null
    if (problem === null && !isDown && (clients.reachable().size > 0 || !stage.statesOutage)) {
      problem = await this.service.sessions.problem(stage.statesExpiry)
      clientsConnected = problem === null
      problem ??= await this.#problemInService()
      problem = (await this.service.endedServer(members)) ?? problem
    }
    patience.signal.throwIfAborted()
    if (problem !== null) await refuseFullDisk(ensemble)
    const warning =
      problem === null && ['start', 'restart'].includes(action) ? await this.#snapshotWarning(server) : null
    const step = { direction, stage: this.stages.length - 1, action, servers: ids, server, role }
    this.steps.push({ ...step, startMs, endMs: recorder.nowMs(), served, clientsConnected, problem, warning })
    return problem === null
  }

  async #problemInService(): Promise<StepProblem | null> {
    if (!(await this.service.hasWrites())) {
      const what = `no client of the load could write within ${durationText(this.#scene.patience.timeoutMs)}`
      return { kind: 'clients-cut-off', what }
    }
    await this.#openStandingSessions()
    const needsQuiet = this.steps.length === 0 || this.service.hasMixedTiming()
    return (await this.service.problemOfNewServers()) ?? (needsQuiet ? await this.service.droppedWhenQuiet() : null)
  }

  async #snapshotWarning(id: number): Promise<string | null> {
    if (!hasSkippedSnapshot(await this.#scene.ensemble.logOf(id))) return null
    return `server ${id} could not read a snapshot of the new deployment and used an older one, so the rollback works only until the old snapshots are purged`
  }

  #amendLastStep(problem: StepProblem | null): boolean {
    this.#scene.patience.signal.throwIfAborted()
    const last = this.steps.pop()
    if (last !== undefined) this.steps.push({ ...last, problem: last.problem ?? problem })
    return problem === null
  }

  async #roles(): Promise<ReadonlyMap<number, string>> {
    const answers = await this.#scene.ensemble.ask('srvr', ASK_TIMEOUT_MS)
    return new Map([...answers].map(([id, answer]) => [id, parseRole(answer)]))
  }
}

function serverIn({ servers, title }: TestStage, id: number): TestServer {
  const server = servers.find((each) => each.id === id)
  if (server === undefined) throw new RangeError(`the stage "${title}" has no files for server ${id}`)
  return server
}
