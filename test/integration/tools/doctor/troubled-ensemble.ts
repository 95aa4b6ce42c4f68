import { spawn, type ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { appendFileSync, closeSync, mkdirSync, openSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { askRole } from '../../../../src/harness/ensemble/four-letter-word.ts'
import { holdFreePorts } from '../../../../src/harness/ensemble/ports.ts'
import { LiveApache } from '../../../releases/live-apache.ts'
import { connectedClient } from '../../connected-client.ts'

/** The layout of Apache's own conf/logback.xml. */
const LOGBACK = `<configuration><appender name="out" class="ch.qos.logback.core.ConsoleAppender"><encoder>
<pattern>%d{ISO8601} [myid:%X{myid}] - %-5p [%t:%C{1}@%L] - %m%n</pattern></encoder></appender>
<root level="INFO"><appender-ref ref="out"/></root></configuration>`
const LOG4J = `log4j.rootLogger=INFO, out
log4j.appender.out=org.apache.log4j.ConsoleAppender
log4j.appender.out.layout=org.apache.log4j.PatternLayout
log4j.appender.out.layout.ConversionPattern=%d{ISO8601} [myid:%X{myid}] - %-5p [%t:%C{1}@%L] - %m%n`
/** Reads java.env as zkEnv.sh does. */
const START = 'set -f; . conf/java.env; exec "$@" java -Xmx${ZK_SERVER_HEAP:-1000}m $SERVER_JVMFLAGS $JVMFLAGS $REST'
const DEADLINE_MS = 90_000

export interface Setup {
  readonly size: number
  readonly settings?: Readonly<Record<string, string | number>>
  readonly options?: string
  readonly heapMiB?: number
}

export const sleep = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms))

/** Apache servers with files of their own, in `folder/N`. All logs are in `folder/logs`. */
export class TroubledEnsemble implements AsyncDisposable {
  readonly folder: string
  readonly home: string
  readonly ports: readonly number[]
  readonly ids: readonly number[]
  readonly logs: string
  readonly #apache: LiveApache
  readonly #running = new Map<number | string, ChildProcess>()

  private constructor(folder: string, home: string, ports: readonly number[], apache: LiveApache) {
    this.#apache = apache
    this.folder = folder
    this.home = home
    this.ports = ports
    this.ids = Array.from({ length: ports.length / 3 }, (_, index) => index + 1)
    this.logs = join(folder, 'logs')
  }

  static async prepare(folder: string, home: string, setup: Setup): Promise<TroubledEnsemble> {
    const apache = await LiveApache.find(home)
    const held = await holdFreePorts(3 * setup.size)
    await held.release()
    const ensemble = new TroubledEnsemble(folder, home, held.ports, apache)
    const { ids, ports } = ensemble
    mkdirSync(ensemble.logs, { recursive: true })
    writeFileSync(join(folder, 'logback.xml'), LOGBACK)
    writeFileSync(join(folder, 'log4j.properties'), LOG4J)
    // The JVM looks names up in this file only.
    writeFileSync(join(folder, 'hosts'), `127.0.0.1 localhost ${ids.map((id) => `zk${id}.example`).join(' ')}\n`)
    const members = ids.map(
      (id) => [`server.${id}`, `zk${id}.example:${ports[3 * id - 2]}:${ports[3 * id - 1]}`] as const,
    )
    for (const id of ids) {
      for (const each of ['conf', 'data']) mkdirSync(ensemble.path(id, each), { recursive: true })
      const settings = {
        tickTime: 1000,
        initLimit: 20,
        syncLimit: 10,
        preAllocSize: 1024,
        'admin.enableServer': 'false',
        dataDir: ensemble.path(id, 'data'),
        clientPort: ensemble.port(id),
        clientPortAddress: '127.0.0.1',
        '4lw.commands.whitelist': 'srvr,mntr,conf,ruok',
        ...Object.fromEntries(ids.length > 1 ? members : []),
        ...setup.settings,
      }
      const lines = Object.entries(settings).map(([key, value]) => `${key}=${value}\n`)
      writeFileSync(ensemble.config(id), lines.join(''))
      const env = `SERVER_JVMFLAGS="-Xmx${setup.heapMiB ?? 512}m ${setup.options ?? ''}"\n`
      writeFileSync(ensemble.path(id, 'conf', 'java.env'), env)
      if (ids.length > 1) writeFileSync(ensemble.path(id, 'data', 'myid'), `${id}\n`)
    }
    return ensemble
  }

  path(id: number, ...parts: string[]): string {
    return join(this.folder, String(id), ...parts)
  }

  config(id: number): string {
    return this.path(id, 'conf', 'zoo.cfg')
  }

  port(id = 1): number {
    return this.ports[3 * id - 3] ?? NaN
  }

  get connect(): string {
    return this.ids.map((id) => `127.0.0.1:${this.port(id)}`).join(',')
  }

  log(id: number | 'client' = 1): string {
    return readFileSync(join(this.logs, id === 'client' ? 'app.log' : `zk${id}.log`), 'utf8')
  }

  set(key: string, value: string | number): void {
    for (const id of this.ids) {
      const others = readFileSync(this.config(id), 'utf8').replace(new RegExp(`^${key}=.*\n`, 'm'), '')
      writeFileSync(this.config(id), others)
      appendFileSync(this.config(id), `${key}=${value}\n`)
    }
  }

  /** @param before a program that runs the JVM, such as prlimit */
  launch(id: number, before: readonly string[] = []): void {
    const rest = `${this.javaOptions().join(' ')} org.apache.zookeeper.server.quorum.QuorumPeerMain conf/zoo.cfg`
    this.#spawn(id, `zk${id}.log`, ['sh', '-c', START, 'sh', ...before], this.path(id), { REST: rest })
  }

  async start(...ids: number[]): Promise<void> {
    const all = ids.length > 0 ? ids : this.ids
    for (const id of all) this.launch(id)
    await this.serving(...all)
  }

  /** Apache's own command-line client. It logs to `logs/app.log` and ends with its input. */
  javaClient(words: readonly string[], options: readonly string[] = []): ChildProcess {
    const main = ['org.apache.zookeeper.ZooKeeperMain', '-server', this.connect, ...words]
    return this.#spawn(
      'client',
      'app.log',
      ['java', '-Xmx128m', ...options, ...this.javaOptions(), ...main],
      this.folder,
    )
  }

  /** Runs another program, which logs to `logs/NAME.log`. */
  run(name: string, words: string[]): void {
    this.#spawn(name, `${name}.log`, words, this.folder)
  }

  client(id = 1, sessionTimeoutMs = 20_000) {
    return connectedClient(`127.0.0.1:${this.port(id)}`, { sessionTimeoutMs })
  }

  role(id: number): Promise<string> {
    return askRole({ host: '127.0.0.1', port: this.port(id) }, 2_000)
  }

  async withRole(role: string): Promise<number[]> {
    const roles = await Promise.all(this.ids.map((id) => this.role(id)))
    return this.ids.filter((_, index) => roles[index] === role)
  }

  async serving(...ids: number[]): Promise<void> {
    for (const id of ids) await this.until(`server ${id} serves`, async () => (await this.role(id)) !== 'down')
  }

  async until(what: string, isTrue: () => boolean | Promise<boolean>): Promise<void> {
    for (const endMs = Date.now() + DEADLINE_MS; !(await isTrue()); await sleep(150))
      if (Date.now() > endMs) throw new Error(`Not true after ${DEADLINE_MS} ms: ${what}\n${this.log().slice(-3_000)}`)
  }

  /** Waits until the server serves or has exited. */
  async settled(id = 1): Promise<void> {
    await this.until('serves or exits', async () => !this.isRunning(id) || (await this.role(id)) !== 'down')
  }

  pid(id: number | string): number {
    const pid = this.#running.get(id)?.pid
    if (pid === undefined) throw new Error(`${id} does not run`)
    return pid
  }

  isRunning(id: number | 'client'): boolean {
    return this.#running.has(id)
  }

  async pause(id: number | string, ms: number): Promise<void> {
    process.kill(this.pid(id), 'SIGSTOP')
    await sleep(ms)
    process.kill(this.pid(id), 'SIGCONT')
  }

  async stop(id: number | string, signal: NodeJS.Signals = 'SIGTERM'): Promise<void> {
    const child = this.#running.get(id)
    if (child?.kill(signal) === true) await once(child, 'exit')
  }

  /** No server sees the end of another one. */
  async [Symbol.asyncDispose](): Promise<void> {
    for (const child of this.#running.values()) child.kill('SIGSTOP')
    await Promise.all([...this.#running.keys()].map((id) => this.stop(id, 'SIGKILL')))
  }

  javaOptions(...classPath: string[]): string[] {
    const files = [
      `-Dlogback.configurationFile=${this.folder}/logback.xml`,
      `-Dlog4j.configuration=file:${this.folder}/log4j.properties`,
      `-Djdk.net.hosts.file=${this.folder}/hosts`,
    ]
    return [
      ...this.#apache.quickOptions,
      ...files,
      '-cp',
      [this.#apache.classPath, '/usr/share/java/commons-cli.jar', ...classPath].join(':'),
    ]
  }

  #spawn(id: number | string, log: string, words: string[], cwd: string, env = {}): ChildProcess {
    const output = openSync(join(this.logs, log), 'a')
    const options = { cwd, env: { ...process.env, ...env } }
    const child = spawn('setpriv', ['--pdeathsig', 'KILL', ...words], { ...options, stdio: ['pipe', output, output] })
    closeSync(output)
    this.#running.set(id, child)
    child.once('exit', () => this.#running.delete(id))
    return child
  }
}
