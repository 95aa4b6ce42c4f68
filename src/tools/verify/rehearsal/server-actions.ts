import { copyFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { serversText } from '../../../advice/rollout/ensemble.ts'
import { untilAborted } from '../../../base/io/until-aborted.ts'
import { durationText } from '../../../base/kernel/duration-text.ts'
import { ZktuneError } from '../../../base/kernel/errors.ts'
import type { FileMove } from '../../../advice/rollout/change-plan.ts'
import { readServerLine } from '../../../config/zoocfg/server-line.ts'
import { sessionView } from '../../../harness/ensemble/can-stop/server-access.ts'
import { canStop } from '../../../harness/ensemble/can-stop/can-stop.ts'
import { LOOPBACK } from '../../../harness/ensemble/server-config.ts'
import { progressOf } from '../../../harness/fault/server-progress.ts'
import { newDigestLogin, sendReconfig } from '../session-client.ts'
import { ASK_TIMEOUT_MS, lastFailure } from './patience.ts'
import { firstNewSnapshot, purge, type ServerFiles } from './purge.ts'
import type { StepProblem } from './rehearsal.ts'
import { PURGED_ROLLBACK } from './request-names.ts'
import { withReason, type Scene } from './scene.ts'
import { actionsOf } from './script.ts'
import { failureOfSession } from './session-check.ts'
import { hasLoadedNothing, hasSkippedSnapshot, hasTooLargeRecord } from './start-log.ts'
import { memberOf, type TestServer } from './test-servers.ts'

/** Does the work of the operator on the test servers. */
export class ServerActions {
  /** The servers that the plan has removed by `reconfig`, and not stopped yet. */
  readonly removed = new Set<number>()
  readonly #scene: Scene
  /** Null: the plan has no `reconfig`. */
  readonly #superuser: string | null
  /** The first start of each server in the change, by `Date.now()`. */
  readonly #changedAtMs = new Map<number, number>()
  /** The servers that lose the files of the old deployment at their next stop, and a snapshot of the new one. */
  #purge: { readonly ids: Set<number>; readonly spare: string } | null = null

  constructor(scene: Scene) {
    this.#scene = scene
    this.#superuser = actionsOf(scene.change.script).some(({ kind }) => kind === 'reconfig') ? newDigestLogin() : null
  }

  get purges(): boolean {
    return this.#purge !== null
  }

  /**
   * Restarts all servers at once with the exact old settings. A later failure then lies with the change.
   * @throws ZktuneError when the old deployment does not start with its own data
   */
  async restartOld(): Promise<void> {
    const { ensemble, change, patience } = this.#scene
    await ensemble.stop(ensemble.ids)
    await ensemble.start(this.#given(change.script.first), { ...patience, timeoutMs: 2 * patience.timeoutMs })
  }

  /**
   * From here on, servers restart as after a purge. A new leader writes a snapshot, and so does a single server at its start.
   * @returns false if servers have changed, and none of them has written a snapshot
   */
  beginPurges(): boolean {
    const { ensemble } = this.#scene
    const ids = ensemble.ids.filter((id) => this.#changedAtMs.has(id))
    const snapshot = ids.map((id) => firstNewSnapshot(this.#filesOf(id))).find((path) => path !== null)
    if (snapshot === undefined) return ids.length === 0
    // The rollback can move or purge the original.
    const spare = join(dirname(snapshot), '..', '..', basename(snapshot))
    copyFileSync(snapshot, spare)
    this.#purge = { ids: new Set(ids), spare }
    return true
  }

  hasNewSnapshot(): boolean {
    return this.#scene.ensemble.ids.some((id) => firstNewSnapshot(this.#filesOf(id)) !== null)
  }

  async stop(ids: readonly number[]): Promise<void> {
    await this.#scene.ensemble.stop(ids)
    for (const id of ids) {
      this.removed.delete(id)
      if (this.#purge?.ids.delete(id) === true) purge(this.#filesOf(id), this.#purge.spare)
    }
  }

  /** From the folder of the last start to that of the next one. */
  move({ id, files }: FileMove, next: TestServer): void {
    const { ensemble } = this.#scene
    ensemble.files.move(files, ensemble.serverOf(id).setup, next)
  }

  /** @param emptyIds these are meant to start without data @param mayUseOlderSnapshot in place of one that it cannot read */
  async start(
    servers: readonly TestServer[],
    emptyIds: readonly number[],
    mayUseOlderSnapshot: boolean,
  ): Promise<StepProblem | null> {
    const { ensemble, patience } = this.#scene
    const withData = servers.filter(({ id }) => !emptyIds.includes(id))
    const missing = withData.map((server) => this.#missingFiles(server))
    const keepsDynamicFile = emptyIds.length === 0 && servers.every(({ view }) => view.isTrue('reconfigEnabled'))
    for (const { id } of servers) if (!this.#changedAtMs.has(id)) this.#changedAtMs.set(id, Date.now())
    try {
      await ensemble.start(this.#given(servers), patience, keepsDynamicFile)
    } catch (error) {
      if (!(error instanceof ZktuneError) || patience.signal.aborted) throw error
      return await this.#notServed(servers, error.code === 'Timeout')
    }
    for (const [index, { id, members }] of withData.entries()) {
      const lost = missing[index] ?? lostInLog(await ensemble.logOf(id), mayUseOlderSnapshot)
      const effect =
        members.length > 1 ? 'and recovered only by copying from the other servers' : 'so the clients lost their data'
      if (lost !== null) return { kind: 'lost-data', what: `server ${id} started ${lost}, ${effect}` }
    }
    return null
  }

  async reconfig(id: number, text: string | null): Promise<StepProblem | null> {
    const { ensemble, clients, change, patience } = this.#scene
    const read = text === null ? null : readServerLine(id, text)
    if (read !== null && !('role' in read)) throw new TypeError('a plan has valid server lines')
    const line = read && ensemble.ports.lineOf(memberOf(read, change.before.plan), null)
    const other = ensemble.ids.find((each) => each !== id && !this.removed.has(each)) ?? id
    const { hosts, access } = await clients.fullTarget(ensemble.serverOf(other).setup, false)
    const target = { hosts, access: { ...access, digest: this.#superuser } }
    const why = await failureOfSession(target, patience, (client) => sendReconfig(client, id, line))
    if (why !== null)
      return { kind: 'action-refused', what: `the ensemble refused the reconfig of server ${id} (${why})` }
    if (line === null) this.removed.add(id)
    else this.removed.delete(id)
    return null
  }

  /** Asks as `inspect --can-stop` does, until the answer is yes. */
  refusalToStop(id: number): Promise<StepProblem | null> {
    const { ensemble, clients, patience } = this.#scene
    const viewOf = async (each: number): ReturnType<typeof sessionView> => {
      const { setup } = ensemble.serverOf(each)
      const { hosts, access } = await clients.fullTarget(setup, false)
      const view = await sessionView(hosts, { ...access, tls: access.tls?.client ?? null })
      if (view === null || view.config.includes(`=${LOOPBACK}:`)) return view
      // The first leader keeps the /zookeeper/config of its snapshot. A copied or generated one does not have the test servers.
      const lines = setup.members.map((member) => `server.${member.id}=${ensemble.ports.lineOf(member, null)}`)
      return { ...view, config: [...lines, 'version=0'].join('\n') }
    }
    return lastFailure<StepProblem>(patience, async (limit) => {
      const verdict = await untilAborted(
        canStop(id, { ask: (word) => ensemble.ask(word, ASK_TIMEOUT_MS), viewOf, resolve: null }),
        limit,
      )
      if (verdict?.canStop === true) return null
      const why = verdict?.reasons[0]?.text.replace(/\.$/, '') ?? 'no answer'
      return { kind: 'action-refused', what: `inspect --can-stop refused the stop of server ${id}: ${why}` }
    })
  }

  #given(servers: readonly TestServer[]): readonly TestServer[] {
    const login = this.#superuser
    return login === null ? servers : servers.map((server) => ({ ...server, superuser: login }))
  }

  #filesOf(id: number): ServerFiles {
    const { dataDir, dataLogDir } = this.#scene.ensemble.serverOf(id).paths
    return { dataDir, dataLogDir: dataLogDir ?? dataDir, changedAtMs: this.#changedAtMs.get(id) ?? Infinity }
  }

  #missingFiles(next: TestServer): string | null {
    const { ensemble } = this.#scene
    const last = ensemble.setupOf(next.id)
    if (!ensemble.files.has('snapshots', next)) return 'with an empty dataDir'
    const isLeftBehind = last !== null && ensemble.files.has('logs', last) && !ensemble.files.has('logs', next)
    return isLeftBehind ? 'without its transaction log' : null
  }

  async #notServed(servers: readonly TestServer[], isLate: boolean): Promise<StepProblem> {
    const { ensemble, patience } = this.#scene
    const down = (await progressOf(ensemble)).filter(({ role }) => role === 'down').map(({ id }) => id)
    const all = servers.map(({ id }) => id)
    const failed = all.filter((id) => (isLate ? down.includes(id) : !ensemble.serverOf(id).process.isAlive))
    const ids = failed.length > 0 ? failed : all
    const log = await ensemble.logOf(ids[0] ?? 0)
    const failure = isLate ? `did not serve within ${durationText(patience.timeoutMs, 2)}` : 'did not start'
    const what = `${serversText(ids)} ${failure}${this.purges ? ' with only the files that a purge leaves' : ''}`
    const losses = [...(this.purges ? [PURGED_ROLLBACK] : []), ...(hasTooLargeRecord(log) ? ['large-values'] : [])]
    return {
      kind: 'did-not-serve',
      what: withReason(this.#scene, what, log),
      ...(losses.length === 0 ? {} : { losses }),
    }
  }
}

function lostInLog(log: string, mayUseOlderSnapshot: boolean): string | null {
  if (hasLoadedNothing(log)) return 'with an empty tree'
  return hasSkippedSnapshot(log) && !mayUseOlderSnapshot ? 'without its newest snapshot, which it could not read' : null
}
