import { spawnSync } from 'node:child_process'
import { rmSync } from 'node:fs'
import { join } from 'node:path'
import type { Section as Stage, Step } from '../../../test/platforms/checklist.ts'
import { valueIn, withStageEdits } from '../../../test/platforms/stage-edits.ts'
import type { Service } from '../programs/service.ts'
import type { Files, Server } from '../site/server.ts'
import type { Site } from '../site/site.ts'
import { progress, within } from '../site/waiting.ts'
import { zktune } from '../zktune.ts'

/** Far longer than an election. A stopped server stays down for this time, so its return cannot hide a lost quorum. */
const WRITE_LIMIT_MS = 45_000

/** Steps without a command that change no running server. */
const PRECONDITION = /^(Back up|Copy the older|Check|Put a key store|Make sure)/

export interface Plan {
  /** Contains the checklist. */
  readonly folder: string
  /** The files at the end of the plan. They have the secrets and the options of the JVM. */
  readonly target: Files
}

/** Does what the steps of a checklist say, word for word. A step that it does not know is an error. */
export class Operator {
  readonly skipped: string[] = []
  readonly #site: Site
  readonly #program: Service
  readonly #plan: Plan
  #commands = 0

  constructor(site: Site, program: Service, plan: Plan) {
    this.#site = site
    this.#program = program
    this.#plan = plan
  }

  async follow(stage: Stage): Promise<void> {
    progress(stage.title)
    for (const step of stage.steps) await this.#do(step, stage)
    await this.#expectWrite(stage.title)
  }

  async #do({ text, command, steps }: Step, stage: Stage): Promise<void> {
    progress(`  ${text.slice(0, 100)}`)
    const site = this.#site
    const server = (): Server => site.server(Number(/server (\d+)/.exec(text)?.[1]))
    const doSteps = async ({ id }: Server): Promise<void> => {
      const own = (words: string): string => words.replaceAll('$ID', String(id))
      for (const step of steps)
        await this.#do({ ...step, text: own(step.text), command: step.command && own(step.command) }, stage)
    }

    if (text.startsWith('Restart these servers one at a time, the leader last')) {
      const left = new Set(this.#listedIn(text))
      while (left.size > 0) {
        const leader = await site.leader()
        const next = [...left].find((each) => each !== leader || left.size === 1)
        if (next !== undefined && left.delete(next)) await doSteps(next)
      }
    } else if (text.startsWith('Before the first stop')) {
      for (const each of this.#listedIn(text)) {
        each.install({ 'new.cfg': this.#edited(each.read('zoo.cfg'), stage, each) })
        await doSteps(each)
      }
    } else if (/^If server \d+ leads/.test(text)) {
      if ((await site.leader()) === server()) await doSteps(server())
    } else if (text.startsWith('Stop server')) {
      await server().stop('SIGTERM')
      if (!stage.statesOutage) await this.#expectWrite(`${stage.title}, ${text}`)
    } else if (text.startsWith('Start server')) server().start()
    else if (command !== null) await this.#run(command, /server \d/.test(text) ? server() : null)
    else if (text.startsWith('Make the edits')) this.#edit(server(), stage, text.includes('Begin with those of'))
    else if (/^Give server \d+ empty data folders/.test(text)) this.#empty(server(), text.includes('`initialize`'))
    else if (text.startsWith('Give the clients the connection string'))
      await this.#program.do(`move ${await site.connectString(this.#listedIn(text))}`)
    else if (PRECONDITION.test(text)) this.skipped.push(text)
    else throw new Error(`unknown step: ${text}`)
  }

  /** The servers whose ids end the text. */
  #listedIn(text: string): readonly Server[] {
    const ids = /([\d, ]+)\.$/.exec(text)?.[1]?.split(',') ?? []
    return ids.map((id) => this.#site.server(Number(id)))
  }

  #empty(server: Server, isInitialized: boolean): void {
    rmSync(server.dataFolder, { recursive: true, force: true })
    if (isInitialized) server.install({ 'data/initialize': '' })
  }

  #edit(server: Server, stage: Stage, isNew: boolean): void {
    const model = (isNew ? this.#site.running[0] : undefined) ?? server
    const javaEnv = / (-D|the heap )/.test(stage.edits) ? this.#plan.target['java.env'] : undefined
    server.install({
      'zoo.cfg': this.#edited(model.read('zoo.cfg'), stage, server),
      'java.env': javaEnv ?? model.read('java.env'),
      'data/myid': `${server.id}\n`,
    })
  }

  #edited(zooCfg: string, stage: Stage, { id }: Server): string {
    const edits = stage.edits.replaceAll(
      /(\S+) to the new value/g,
      (_, key: string) => `${key}=${valueIn(this.#plan.target['zoo.cfg'] ?? '', key)}`,
    )
    return withStageEdits(zooCfg, { ...stage, edits }, { id, isObserver: false })
  }

  /** @param server on whose machine the command runs @throws unless it exits with 0 */
  async #run(command: string, server: Server | null): Promise<void> {
    const site = this.#site
    const folder = server?.folder ?? this.#plan.folder
    const line = command
      .replaceAll(/\$SERVER_(\d+)/g, (_, id: string) => site.server(Number(id)).address)
      .replaceAll('$INSTALLED_ZOO_CFG', join(folder, 'zoo.cfg'))
      .replaceAll('$INSTALLED_JAVA_ENV', join(folder, 'java.env'))
      .replaceAll('$NEW_ZOO_CFG', join(folder, 'new.cfg'))
    if (!line.startsWith('zktune ')) {
      if (spawnSync('sh', ['-c', line], { cwd: this.#plan.folder }).status !== 0) throw new Error(`${line} failed`)
      return
    }
    const words = line.replaceAll('"', '').split(' ').slice(1)
    // Throws if the command would reach a server outside of the test.
    if (!words.includes('--access')) site.at(words[words.indexOf('--from') + 1] ?? '')
    if (words[0] === 'diff' && !words.includes('--admin-port')) words.push('--admin-port', site.adminPort)
    const name = `command-${++this.#commands}`
    if ((await zktune(this.#plan.folder, name, words)) !== 0) throw new Error(`${line} failed, see ${name}.out`)
  }

  async #expectWrite(after: string): Promise<void> {
    const count = async (): Promise<number> => Number(await this.#program.do('acknowledged'))
    // The next acknowledgement may belong to an earlier write.
    const wanted = (await count()) + 2
    if (!(await within(WRITE_LIMIT_MS, async () => (await count()) >= wanted)))
      throw new Error(`outage that the checklist does not state, after: ${after}`)
  }
}
