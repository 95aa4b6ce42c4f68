import { execFile, spawn, type ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { closeSync, mkdirSync, openSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { connect } from 'node:net'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'

/** Each server sees its own folder at this path, so one zoo.cfg fits all servers, as on separate machines. */
export const OWN_FOLDER = '/proc/self/cwd'

/** The variables and their order are those of zkEnv.sh and zkServer.sh. */
const START = `. ./java.env
exec java "$@" -Xmx"\${ZK_SERVER_HEAP:-1000}"m $SERVER_JVMFLAGS $JVMFLAGS org.apache.zookeeper.server.quorum.QuorumPeerMain running.cfg`
const LOGGING = fileURLToPath(new URL('logback.xml', import.meta.url))
const CLOCK_TICK_US = 10_000

/** Text by file name: zoo.cfg and java.env. */
export type Files = Readonly<Record<string, string>>

interface Place {
  readonly id: number
  readonly host: string
  readonly port: number
  readonly folder: string
}

/** One plain process of Apache ZooKeeper with a loopback address of its own. */
export class Server {
  readonly id: number
  readonly host: string
  readonly port: number
  readonly folder: string
  /** Further variables, from the next start on. */
  environment: Readonly<Record<string, string>> = {}
  readonly #home: string
  #process: ChildProcess | null = null

  constructor(place: Place, home: string) {
    this.id = place.id
    this.host = place.host
    this.port = place.port
    this.folder = place.folder
    this.#home = home
    mkdirSync(join(this.folder, 'data'), { recursive: true })
    this.install({ 'java.env': '' })
  }

  get address(): string {
    return `${this.host}:${this.port}`
  }

  /** Contains snapshots and transaction logs. */
  get dataFolder(): string {
    return join(this.folder, 'data', 'version-2')
  }

  get isRunning(): boolean {
    return this.#process?.exitCode === null && this.#process.signalCode === null
  }

  get pid(): number {
    if (this.#process?.pid === undefined) throw new Error(`server ${this.id} has not started`)
    return this.#process.pid
  }

  install(files: Files): void {
    for (const [name, text] of Object.entries(files)) writeFileSync(join(this.folder, name), text)
  }

  read(name: string): string {
    return readFileSync(join(this.folder, name), 'utf8')
  }

  /** The lines of zoo.cfg that keep it on its own address. */
  get ownLines(): string {
    return `\nclientPortAddress=${this.host}\nadmin.serverAddress=${this.host}\n`
  }

  start(): void {
    if (this.isRunning) throw new Error(`server ${this.id} is already running`)
    this.install({ 'running.cfg': this.read('zoo.cfg') + this.ownLines })
    const log = openSync(join(this.folder, 'server.log'), 'a')
    const flags = ['-cp', join(this.#home, 'lib', '*'), `-Dlogback.configurationFile=${LOGGING}`]
    this.#process = spawn('setpriv', ['--pdeathsig', 'KILL', 'bash', '-c', START, 'bash', ...flags], {
      cwd: this.folder,
      env: { ...process.env, ...this.environment },
      stdio: ['ignore', log, log],
    })
    closeSync(log)
  }

  signal(signal: 'SIGSTOP' | 'SIGCONT'): void {
    this.#process?.kill(signal)
  }

  async stop(signal: 'SIGTERM' | 'SIGKILL'): Promise<void> {
    if (this.#process === null || !this.isRunning) return
    this.#process.kill(signal)
    await once(this.#process, 'exit')
  }

  /** @returns the answer to a four-letter word; empty if there is none */
  ask(word: string): Promise<string> {
    return new Promise((resolve) => {
      let answer = ''
      const socket = connect(this.port, this.host, () => socket.write(word))
      socket.setTimeout(10_000, () => socket.destroy())
      socket.on('data', (chunk) => (answer += chunk.toString()))
      socket.on('error', () => undefined)
      socket.on('close', () => resolve(answer))
    })
  }

  /** Undefined while the server does not serve. */
  async mode(): Promise<string | undefined> {
    return /^Mode: (\w+)/m.exec(await this.ask('srvr'))?.[1]
  }

  /** Causes a full collection. */
  async liveHeapBytes(): Promise<number> {
    const words = ['-J-XX:TieredStopAtLevel=1', String(this.#process?.pid), 'GC.class_histogram']
    const { stdout } = await promisify(execFile)('jcmd', words, { maxBuffer: 2 ** 26 })
    return Number(/^Total +\d+ +(\d+)/m.exec(stdout)?.[1])
  }

  /** The proportional set size. */
  memoryBytes(): number {
    return 1024 * Number(/^Pss: +(\d+)/m.exec(this.#proc('smaps_rollup'))?.[1])
  }

  /** CPU time since the start, and the part of the JIT compilers in it. */
  cpu(): { readonly allUs: number; readonly compilerUs: number } {
    const threads = readdirSync(`/proc/${this.#process?.pid}/task`).map((id) => this.#proc(`task/${id}/stat`))
    const compilers = threads.filter((stat) => /\(C[12] Compiler/.test(stat))
    return { allUs: cpuUsOf(this.#proc('stat')), compilerUs: compilers.reduce((us, stat) => us + cpuUsOf(stat), 0) }
  }

  #proc(name: string): string {
    try {
      return readFileSync(`/proc/${this.#process?.pid}/${name}`, 'utf8')
    } catch {
      // The thread has ended.
      return ''
    }
  }
}

function cpuUsOf(stat: string): number {
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ')
  return (Number(fields[11]) + Number(fields[12])) * CLOCK_TICK_US
}
