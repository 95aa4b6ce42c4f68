/** The checks for test servers that hold the data, the sessions and the watches of production. */
import { untilAborted, pause } from '../../../base/io/until-aborted.ts'
import { grouped, sizeText } from '../../../base/text/numbers.ts'
import { clientCount } from '../../../config/production/derived-figures.ts'
import type { RunPlan } from '../../../plan/model/plan.ts'
import { heapFor, isHeapTooSmall } from '../../../advice/sizing/memory.ts'
import { allServing } from '../../../harness/ensemble/all-serving.ts'
import { fieldsIn } from '../../../harness/ensemble/answers/answer-fields.ts'
import { listeningMs } from '../../../harness/ensemble/server-control.ts'
import { ASK_TIMEOUT_MS, nullIfExpected, type Patience } from './patience.ts'
import type { PlannedChange } from './planned-change.ts'
import type { StepProblem } from './rehearsal.ts'
import type { Scene } from './scene.ts'
import { oldServer } from './script.ts'
import { limitMs } from './setting-evidence.ts'
import { NOTHING_SHOWN, type ShownState } from './shown-state.ts'
import type { TestEnsemble } from './test-servers.ts'
import { heapBytesOf } from './test-setup.ts'
import { heapOf } from '../../../plan/model/heap.ts'

const POLL_MS = 200

export class StateCheck {
  /** Grows with each check that holds. */
  shown: ShownState = NOTHING_SHOWN
  readonly #ensemble: TestEnsemble
  readonly #change: PlannedChange
  readonly #plan: RunPlan
  readonly #patience: Patience

  constructor({ ensemble, change, patience }: Scene) {
    this.#ensemble = ensemble
    this.#change = change
    this.#plan = change.before.plan
    this.#patience = patience
  }

  /** After each restart. The audit reads only the znodes of the load. */
  async afterRestart(id: number): Promise<StepProblem | null> {
    const { state } = this.#plan
    if (state === undefined) return null
    const least = state.tree === null ? 0 : state.tree.znodes - state.tree.ephemerals
    const deadlineMs = performance.now() + this.#patience.timeoutMs
    for (;;) {
      const answers = await this.#ensemble.ask('srvr', ASK_TIMEOUT_MS)
      const znodes = figureIn(answers.get(id), 'znode_count') ?? NaN
      const connections = [...answers.values()].reduce(
        (sum, each) => sum + (figureIn(each, 'num_alive_connections') ?? 0),
        0,
      )
      if (znodes < least)
        return { kind: 'lost-data', what: `server ${id} has ${grouped(znodes)} of your ${grouped(least)} znodes` }
      if (znodes >= least && connections >= state.idleSessions) return null
      if (performance.now() > deadlineMs || this.#patience.signal.aborted) {
        const what = `the servers had ${grouped(connections)} connections after the restart of server ${id}, but ${grouped(state.idleSessions)} clients want one`
        return { kind: 'clients-cut-off', what }
      }
      await pause(POLL_MS, this.#patience.signal)
    }
  }

  /**
   * When all servers have changed. The last one has no idle clients yet, so the others hold as many as after a failure.
   *
   * @param lastId a follower, unless it is the only server
   */
  async afterChange(lastId: number): Promise<StepProblem | null> {
    const { state, production } = this.#plan
    if (state === undefined || production === undefined || state.scale !== undefined) return null
    const hasTree = state.tree !== null && state.tree.from !== 'workload'
    const clients = clientCount(production)
    this.shown = { ...this.shown, clients, hasOwnZnodes: state.tree?.from === 'snapshot' }
    if (!hasTree) return null
    const hasAll = clients !== null && production.watches !== undefined
    return (await this.#heapProblem(hasAll)) ?? (await this.#copyProblem(lastId))
  }

  /** @param hasAll the state lacks no part of production */
  async #heapProblem(hasAll: boolean): Promise<StepProblem | null> {
    if (this.#plan.apache === null) return null
    for (const id of this.#ensemble.ids) {
      const { setup, process: server } = this.#ensemble.serverOf(id)
      const heapBytes = heapOf(setup.plan).bytes
      if (!this.#change.hasFiles || heapBytes >= (heapBytesOf(oldServer(this.#change.script, id).view) ?? 0)) continue
      const liveBytes = await untilAborted(server.probe('live-heap'), this.#patience.signal).catch(nullIfExpected)
      if (liveBytes === null) return null
      if (!isHeapTooSmall(heapBytes, liveBytes)) continue
      const what = `your data and watches fill ${sizeText(liveBytes)} of the ${sizeText(heapBytes)} heap of server ${id}, which leaves too little for requests; use ${sizeText(heapFor(liveBytes))}`
      return { kind: 'heap-too-small', what }
    }
    this.shown = { ...this.shown, fitsHeap: hasAll }
    return null
  }

  /** A server that has lost its disk must get the whole tree within initLimit. */
  async #copyProblem(id: number): Promise<StepProblem | null> {
    const ensemble = this.#ensemble
    const { setup } = ensemble.serverOf(id)
    const oldMs = limitMs('initLimit', oldServer(this.#change.script, id).view)
    if (setup.view.voters.length < 3 || limitMs('initLimit', setup.view) >= oldMs) return null
    await ensemble.stop([id])
    ensemble.files.erase(setup)
    await ensemble.launch(setup, true)
    const listening = listeningMs(ensemble.serverOf(id))
    if ((await allServing([ensemble.serverOf(id)], this.#patience).catch(nullIfExpected)) === null)
      return {
        kind: 'did-not-serve',
        what: `server ${id}, started without data, did not get your tree within initLimit`,
      }
    const listenedMs = (await listening) ?? 0
    this.shown = { ...this.shown, copyMs: performance.now() - listenedMs }
    return null
  }
}

/** @param answer to `srvr` */
function figureIn(answer: string | undefined, name: string): number | null {
  const field = (answer ?? '')
    .split('\n')
    .flatMap(fieldsIn)
    .find((each) => each.name === name)
  return field === undefined ? null : Number(field.value)
}
