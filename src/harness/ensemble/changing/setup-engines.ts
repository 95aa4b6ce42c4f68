import { ClassArchive } from '../apache/class-archive.ts'
import type { LocalEngine } from '../local-engine.ts'
import { engineFor, optionsOf } from '../planned-start.ts'
import type { ServerSetup } from './server-setup.ts'

/** One engine for each combination of a release, JVM options and visible cores. */
export class SetupEngines {
  readonly #archiveFolder: string | null
  readonly #engines = new Map<string, LocalEngine>()
  /** By the folder of the release. */
  readonly #archives = new Map<string | null, ClassArchive>()

  /** @param archiveFolder null: JVMs start in the usual way */
  constructor(archiveFolder: string | null) {
    this.#archiveFolder = archiveFolder
  }

  /** One call at a time. */
  async engineOf({ plan, jvmOptions }: ServerSetup): Promise<LocalEngine> {
    const name = JSON.stringify([plan.apache, plan.cores?.count, jvmOptions])
    const archive = this.#archiveOf(plan.apache?.zookeeperHome ?? null)
    const engine = this.#engines.get(name) ?? (await engineFor(optionsOf(plan), { archive, jvmOptions }))
    this.#engines.set(name, engine)
    await engine.prepare()
    return engine
  }

  /** For the releases whose first server serves. */
  buildArchives(): void {
    for (const archive of this.#archives.values()) archive.build()
  }

  async close(): Promise<void> {
    await Promise.all([...this.#archives.values(), ...this.#engines.values()].map((each) => each.close()))
  }

  #archiveOf(home: string | null): ClassArchive | null {
    if (this.#archiveFolder === null) return null
    const archive = this.#archives.get(home) ?? new ClassArchive(this.#archiveFolder, `release-${this.#archives.size}`)
    this.#archives.set(home, archive)
    return archive
  }
}
