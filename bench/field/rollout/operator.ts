import { appendFileSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import type { Section as Stage, Step } from '../../../test/platforms/checklist.ts'
import type { Service } from '../programs/service.ts'
import type { Server } from '../site/server.ts'
import type { Site } from '../site/site.ts'
import { progress, within } from '../site/waiting.ts'
import { zktune } from '../zktune.ts'

/** Far longer than an election. A stopped server stays down for this time, so its return cannot hide a lost quorum. */
const WRITE_LIMIT_MS = 45_000

/** Steps that change no running server. */
const PRECONDITION = /^(Back up|Copy the older|Check|Put a key store|Make sure)/

/** Does what the steps of a checklist say, word for word. A step that it does not know is an error. */
export class Operator {
  readonly skipped: string[] = []
  readonly #site: Site
  readonly #program: Service
  readonly #planFolder: string
  #commands = 0

  constructor(site: Site, program: Service, planFolder: string) {
    this.#site = site
    this.#program = program
    this.#planFolder = planFolder
  }

  async follow(stage: Stage): Promise<void> {
    progress(stage.title)
    for (const step of stage.steps) await this.#do(step, stage)
    await this.#expectWrite(stage.title)
  }

  async #do({ text, command, steps }: Step, stage: Stage): Promise<void> {
    progress(`  ${text.slice(0, 100)}`)
    const site = this.#site
    const quoted = /`([^`]+)`/.exec(text)?.[1] ?? ''
    const server = (): Server => site.server(Number(/server (\d+)/.exec(text)?.[1]))
    const doSteps = async ({ id }: Server): Promise<void> => {
      const own = (words: string): string => words.replaceAll('$ID', String(id))
      for (const step of steps)
        await this.#do({ ...step, text: own(step.text), command: step.command && own(step.command) }, stage)
    }

    if (text.startsWith('Restart these servers one at a time, the leader last')) {
      const left = new Set(
        /: ([\d, ]+)/
          .exec(text)?.[1]
          ?.split(',')
          .map((id) => site.server(Number(id))),
      )
      while (left.size > 0) {
        const leader = await site.leader()
        const next = [...left].find((each) => each !== leader || left.size === 1)
        if (next !== undefined && left.delete(next)) await doSteps(next)
      }
    } else if (/^If server \d+ leads/.test(text)) {
      if ((await site.leader()) === server()) await doSteps(server())
    } else if (command?.startsWith('zktune ') === true) {
      if (!(await this.#passes(command))) throw new Error(`${command} failed, see command-${this.#commands}.out`)
    } else if (text.startsWith('Stop server')) {
      await server().stop('SIGTERM')
      if (!stage.statesOutage) await this.#expectWrite(`${stage.title}, ${text}`)
    } else if (text.startsWith('Start server')) server().start()
    else if (text.startsWith('Install the files of')) this.#install(quoted, server())
    else if (/^Give server \d+ empty data folders/.test(text)) this.#empty(server(), quoted === 'initialize')
    else if (text.startsWith('Give the clients the connection string')) await this.#moveClients(quoted)
    else if (PRECONDITION.test(text)) this.skipped.push(text)
    else throw new Error(`unknown step: ${text}`)
  }

  #empty(server: Server, isInitialized: boolean): void {
    rmSync(server.dataFolder, { recursive: true, force: true })
    if (isInitialized) server.install({ 'data/initialize': '' })
  }

  #install(folder: string, server: Server): void {
    const from = join(this.#planFolder, folder)
    for (const name of readdirSync(from))
      server.install({ [name === 'myid' ? 'data/myid' : name]: readFileSync(join(from, name), 'utf8') })
  }

  async #moveClients(addresses: string): Promise<void> {
    await this.#program.do(`move ${await this.#site.connectString(this.#site.at(addresses))}`)
  }

  async #passes(command: string): Promise<boolean> {
    const words = command.split(' ').slice(1)
    // Throws if the command would reach a server outside of the test.
    this.#site.at(words[words.indexOf('--from') + 1] ?? '')
    // The checklist asks for the lines that only this server has.
    const [file, id] = /stage-\d+\/server-(\d+)\/zoo\.cfg/.exec(command) ?? []
    if (file !== undefined) appendFileSync(join(this.#planFolder, file), this.#site.server(Number(id)).ownLines)
    if (words[0] === 'diff') words.push('--admin-port', this.#site.adminPort)
    return (await zktune(this.#planFolder, `command-${++this.#commands}`, words)) === 0
  }

  async #expectWrite(after: string): Promise<void> {
    const count = async (): Promise<number> => Number(await this.#program.do('acknowledged'))
    // The next acknowledgement may belong to an earlier write.
    const wanted = (await count()) + 2
    if (!(await within(WRITE_LIMIT_MS, async () => (await count()) >= wanted)))
      throw new Error(`outage that the checklist does not state, after: ${after}`)
  }
}
