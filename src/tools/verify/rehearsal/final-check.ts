import { BackupCheck } from './backup-check.ts'
import { differencesOf } from './differences.ts'
import { comesTrue } from './patience.ts'
import type { CheckName, StepProblem } from './rehearsal.ts'
import type { Scene } from './scene.ts'
import type { ServiceCheck } from './service-check.ts'
import { failureOfSession, readAndWrite } from './session-check.ts'

/** The checks of the new deployment as a whole. Some run only if a difference depends on them. */
export class FinalCheck {
  readonly backups: BackupCheck
  /** The parts of the rehearsal that have worked with the new settings; null: the change did not get that far. */
  passed: Set<CheckName> | null = null
  readonly #scene: Scene
  readonly #service: ServiceCheck

  constructor(scene: Scene, service: ServiceCheck) {
    this.#scene = scene
    this.#service = service
    this.backups = new BackupCheck(scene)
  }

  /** After all stages have passed. @param id the server that has started last */
  async problem(id: number): Promise<StepProblem | null> {
    const { change, ensemble, recording, accepted } = this.#scene
    const passed = new Set<CheckName>(['start', 'members', 'sessions', 'requests', 'writes', 'your-data'])
    // These follow after the rollback, and report their own gaps.
    passed.add('long-log').add('failures')
    if (ensemble.ids.length > 1) passed.add('catch-up').add('quiet-period')
    const open = differencesOf(change)
      .map(({ difference }) => difference)
      .filter(({ name }) => !accepted.includes(name))
    const problem =
      (await this.#service.droppedWhenQuiet()) ??
      (await recording.quietly(async () => {
        for (const name of new Set(open.flatMap(({ testedBy }) => testedBy ?? []))) {
          const outcome = await this.#run(name, id)
          if (outcome === true) passed.add(name)
          else if (outcome !== false) return outcome
        }
        return (await this.#service.state.afterChange(id)) ?? (await this.backups.afterChange(id))
      }))
    if (problem === null) this.passed = new Set([...passed, ...this.backups.passed])
    return problem
  }

  /** @returns false: it shows nothing, or it is no check of this method */
  async #run(name: CheckName, id: number): Promise<StepProblem | boolean> {
    const { ensemble, patience } = this.#scene
    const { setup } = ensemble.serverOf(id)
    switch (name) {
      case 'tls-sessions':
        return await this.#furtherWay('TLS', true)
      case 'logins':
        return await this.#furtherWay('a login', false)
      case 'ttl-znodes':
        return await this.#service.requests.works(id, name)
      case 'purge': {
        // Both engines purge at their start. Only Apache logs that (DatadirCleanupManager).
        const isLogged = async (): Promise<boolean> => (await ensemble.logOf(id)).includes('Purge task completed')
        return setup.plan.apache === null || (await comesTrue(patience, isLogged))
      }
      default:
        return false
    }
  }

  /** A way to connect that the new servers offer, also if the plan gives it to no client. */
  async #furtherWay(way: string, usesTls: boolean): Promise<StepProblem | true> {
    const { ensemble, clients, patience } = this.#scene
    for (const id of ensemble.ids) {
      const target = await clients.fullTarget(ensemble.serverOf(id).setup, usesTls)
      const why = await failureOfSession(target, patience, readAndWrite)
      if (why !== null)
        return { kind: 'clients-cut-off', what: `a session with ${way} cannot use server ${id} (${why})` }
    }
    return true
  }
}
