import { serversText } from '../../../advice/rollout/ensemble.ts'
import { memoryBytesOf } from '../../../base/io/process-totals.ts'
import { durationText } from '../../../base/kernel/duration-text.ts'
import { sizeText } from '../../../base/text/numbers.ts'
import type { Stage } from '../../../advice/rollout/change-plan.ts'
import { caughtUpMs, progressOf } from '../../../harness/fault/server-progress.ts'
import { isAcknowledgedWrite } from '../audit/recorded-operation.ts'
import { memoryLimitBytes } from './deployment-facts.ts'
import { lastFailure, whenBusy, comesTrue } from './patience.ts'
import { firstDropped, hasSameTiming, quietMs } from './quiet-period.ts'
import type { StepProblem } from './rehearsal.ts'
import { RequestCheck } from './request-check.ts'
import { withReason, type Scene } from './scene.ts'
import { oldServer } from './script.ts'
import { hasTighterMemory } from './server-memory.ts'
import { SessionCheck } from './session-check.ts'
import { StateCheck } from './state-check.ts'

/** The checks between two actions. Each returns null if all is well. */
export class ServiceCheck {
  readonly requests: RequestCheck
  readonly sessions: SessionCheck
  readonly state: StateCheck
  /** The servers that have had no clients since their start. */
  readonly unchecked = new Set<number>()
  readonly #scene: Scene

  constructor(scene: Scene) {
    this.#scene = scene
    this.requests = new RequestCheck(scene)
    this.sessions = new SessionCheck(scene)
    this.state = new StateCheck(scene)
  }

  /** One server leads, and these have its writes. */
  async notCaughtUp(ids: readonly number[]): Promise<StepProblem | null> {
    const { ensemble, patience } = this.#scene
    const isCaughtUp = async (limit: AbortSignal): Promise<boolean> =>
      (await caughtUpMs(whenBusy(ensemble), ids, limit)) !== null
    if (await comesTrue(patience, isCaughtUp)) return null
    const leaders = (await progressOf(ensemble)).filter(({ role }) => role === 'leader' || role === 'standalone')
    if (leaders.length > 1)
      return { kind: 'lost-data', what: `${serversText(leaders.map(({ id }) => id))} lead separate ensembles` }
    return {
      kind: 'did-not-serve',
      what: `not all of ${serversText(ids)} served and caught up within ${durationText(patience.timeoutMs)}`,
    }
  }

  /** The clients pause between their attempts to connect. An outage ends with their next write. */
  async hasWrites(): Promise<boolean> {
    const {
      recording: { recorder },
      patience,
    } = this.#scene
    const earlier = recorder.operations.length
    const sinceMs = recorder.nowMs()
    return await comesTrue(patience, () =>
      recorder.operations.slice(earlier).some((each) => each.startMs >= sinceMs && isAcknowledgedWrite(each)),
    )
  }

  /** Every kind of request, the state and the memory of each server that has got clients since its start. */
  async problemOfNewServers(): Promise<StepProblem | null> {
    for (const id of this.#scene.clients.reachable().keys()) {
      if (!this.unchecked.delete(id)) continue
      const problem = (await this.state.afterRestart(id)) ?? (await this.#lostRequests(id)) ?? this.#overMemoryLimit(id)
      if (problem !== null) return problem
    }
    return null
  }

  /** Whether servers with different timing run together. */
  hasMixedTiming(): boolean {
    const { ensemble } = this.#scene
    const plans = ensemble.ids.map((id) => ensemble.serverOf(id).setup.plan)
    return plans.some((plan) => !hasSameTiming(plan, plans[0] ?? plan))
  }

  /** A busy machine can cost one connection. Wrong timing costs one in every period. */
  async droppedWhenQuiet(): Promise<StepProblem | null> {
    const { ensemble, change, clients, recording, patience } = this.#scene
    if (ensemble.ids.length < 2) return null
    const durationMs = quietMs(change.before.plan, change.after.plan)
    const watch = (): Promise<number | null> =>
      recording.quietly(() => firstDropped(clients.reachable(), clients.access, durationMs, patience.signal))
    const earlier = await Promise.all(ensemble.ids.map((id) => ensemble.logOf(id)))
    const id = (await watch()) === null ? null : await watch()
    if (id === null) return null
    const log = (await ensemble.logOf(id)).slice(earlier[ensemble.ids.indexOf(id)]?.length)
    const what = `server ${id} dropped its clients whenever no client wrote, as if it missed the heartbeats (tickTime, syncLimit)`
    return { kind: 'dropped-when-quiet', what: withReason(this.#scene, what, log, 'first') }
  }

  async endedServer(ids: readonly number[]): Promise<StepProblem | null> {
    const { ensemble } = this.#scene
    const id = ids.find((each) => !ensemble.serverOf(each).process.isAlive)
    if (id === undefined) return null
    const log = (await ensemble.logOf(id)).split('\n').slice(-50).join('\n')
    return { kind: 'server-ended', what: withReason(this.#scene, `server ${id} ended by itself`, log) }
  }

  /** The check that ends a stage. */
  wrongRole({ voters, observers }: Stage['check']): Promise<StepProblem | null> {
    const { ensemble, patience } = this.#scene
    const wanted = new Map([
      ...voters.map((id) => [id, 'a voter'] as const),
      ...observers.map((id) => [id, 'an observer'] as const),
    ])
    return lastFailure<StepProblem>(patience, async () => {
      const serving = (await progressOf(ensemble)).filter(({ role }) => role !== 'down' && role !== 'read-only')
      const found = new Map(serving.map(({ id, role }) => [id, role === 'observer' ? 'an observer' : 'a voter']))
      const id = [...wanted.keys(), ...found.keys()].find((each) => wanted.get(each) !== found.get(each))
      if (id === undefined) return null
      const what = `server ${id} is ${found.get(id) ?? 'down'} at the end of the stage, but should be ${wanted.get(id) ?? 'down'}`
      return { kind: 'did-not-serve', what }
    })
  }

  async #lostRequests(id: number): Promise<StepProblem | null> {
    const lost = await this.requests.lostOn(id)
    if (lost.length === 0) return null
    const groups = [...new Set(lost.map(({ why }) => why))].map((why) => {
      const names = lost.filter((each) => each.why === why).map(({ name }) => name)
      return `${names.join(', ')} (${why})`
    })
    const what = `requests that worked before fail on server ${id}: ${groups.join('; ')}`
    return { kind: 'lost-requests', what, losses: lost.map(({ name }) => name) }
  }

  #overMemoryLimit(id: number): StepProblem | null {
    const { setup, process: server } = this.#scene.ensemble.serverOf(id)
    if (!hasTighterMemory(oldServer(this.#scene.change.script, id).view, setup.view)) return null
    const limitBytes = memoryLimitBytes(setup.view) ?? Infinity
    const usedBytes = memoryBytesOf(server.pid, 'RssAnon')
    if (usedBytes === null || usedBytes <= limitBytes) return null
    const what = `server ${id} used ${sizeText(usedBytes)} of memory, and its limit of ${sizeText(limitBytes)} would kill it`
    return { kind: 'over-memory-limit', what }
  }
}
