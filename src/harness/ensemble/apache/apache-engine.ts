import { writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { fileText } from '../../../base/io/file-text.ts'
import type { PlannedJvm } from '../../../plan/model/planned-jvm.ts'
import { ZktuneError } from '../../../base/kernel/errors.ts'
import type { LocalEngine, ServerToStart } from '../local-engine.ts'
import { PID_FILE } from '../../../engine/process/pid-file.ts'
import type { ServerPaths } from '../run-folders.ts'
import type { ConfigLine } from '../server-config.ts'
import type { KeptJvms, Software } from '../ensemble.ts'
import type { LoggedEvent } from '../server-event.ts'
import type { ServerProcess } from '../local-process.ts'
import { eventsInApacheLog, pausesInGcLog } from './apache-log.ts'
import type { ClassArchive } from './class-archive.ts'
import { findJava } from './find-java.ts'
import { findZooKeeper, installationText } from './find-zookeeper.ts'
import { GC_LOG, isJvmProperty, jvmArguments, restartScript, type JvmOptions } from './jvm-command.ts'
import { type JvmWatchdog, startWatchdog } from './jvm-watchdog.ts'
import type { HostedServer } from './hosted-server.ts'
import type { JvmPool } from './jvm-pool.ts'
import { JvmProcess } from './jvm-process.ts'
import { writeLogConfig } from './log-config.ts'
import { slowDiskArguments } from './slow-disk-agent.ts'

const RESTART_SCRIPT = 'start.sh'

/** For the servers of a rehearsal. */
export interface JvmExtras {
  readonly archive?: ClassArchive | null
  /** Unlike those of a plan, these options are not checked. */
  readonly jvmOptions?: readonly string[]
}

interface ApacheOptions extends JvmExtras {
  /** Installation folder; null: search the usual locations. */
  readonly zookeeperHome: string | null
  /** Heap of each server's JVM in bytes, allocated at startup; null: at most 1,000 MiB, as with zkServer.sh. */
  readonly heapBytes: number | null
  readonly jvm?: PlannedJvm | undefined
  /** Absent: each server has a new JVM. */
  readonly jvms?: JvmPool | undefined
  readonly environment: Readonly<Record<string, string | undefined>>
}

/**
 * Apache ZooKeeper as installed on this machine, with one JVM per server.
 * @throws ZktuneError NotSupported, BadConfigValue or ServerFailed when Java or ZooKeeper is missing or does not run
 */
export async function apacheEngine(options: ApacheOptions): Promise<LocalEngine> {
  const { zookeeperHome: home, heapBytes, jvm, environment, jvms = null } = options
  const zooKeeper = findZooKeeper({ home, environment })
  const java = await findJava(environment)
  return new ApacheEngine(
    { java, zooKeeper, heapBytes, jvm, sharesClasses: (options.archive ?? null) !== null },
    jvms,
    options,
  )
}

/** @returns a line with the versions that `--engine apache` uses, or with the reason why it is not available */
export async function apacheVersions(environment: ApacheOptions['environment']): Promise<string> {
  try {
    const zooKeeper = findZooKeeper({ home: null, environment })
    const java = await findJava(environment)
    return `${installationText(zooKeeper)}, Java ${java.version} (${java.path})`
  } catch (error) {
    if (error instanceof ZktuneError) return `not available: ${error.what}`
    throw error
  }
}

class ApacheEngine implements LocalEngine {
  readonly kind = 'apache'
  readonly dataFolder = 'version-2'
  readonly hasRelayPortsInConfig = true
  readonly #options: JvmOptions
  readonly #extras: JvmExtras
  readonly #pool: JvmPool | null
  /** The latest server of each id, if it runs in a JVM of the pool. */
  readonly #hosted = new Map<number, HostedServer>()
  #problem: string | null = null
  #version: string | null
  #watchdog: JvmWatchdog | null = null

  constructor(options: JvmOptions, pool: JvmPool | null, extras: JvmExtras) {
    this.#extras = extras
    this.#options = options
    this.#pool = pool
    this.#version = options.zooKeeper.version
  }

  get software(): readonly Software[] {
    return [
      { name: 'Apache ZooKeeper', version: this.#version ?? 'unknown' },
      { name: 'Java', version: this.#options.java.version },
    ]
  }

  get jvms(): KeptJvms | undefined {
    if (this.#pool === null) return undefined
    return { areWarm: [...this.#hosted.values()].every(({ isWarm }) => isWarm), problem: this.#problem }
  }

  inZooCfg(settings: readonly ConfigLine[]): readonly ConfigLine[] {
    return settings.filter(({ key }) => !isJvmProperty(key))
  }

  async prepare(): Promise<void> {
    if (this.#pool === null) this.#watchdog ??= await startWatchdog()
    await this.#pool?.prepare()
    this.#problem ??= this.#pool?.takeProblem() ?? null
  }

  start(toStart: ServerToStart): ServerProcess {
    const { paths, settings, disk, orphanRemoves } = toStart
    const folder = dirname(paths.config)
    writeLogConfig(folder)
    const java = this.#options.java.path
    const { archive, jvmOptions = [] } = this.#extras
    const words = [
      ...slowDiskArguments(disk, folder),
      ...(archive?.nextOptions(this.#options) ?? []),
      ...jvmOptions,
      ...jvmArguments(paths, settings, this.#options),
    ]
    const script = restartScript(java, words, folder, join(paths.dataDir, PID_FILE))
    writeFileSync(join(folder, RESTART_SCRIPT), script, { mode: 0o700 })
    const onAnswer = (answer: string): void => {
      this.#version = versionInAnswer(answer) ?? this.#version
    }
    if (this.#pool !== null) {
      const hosted = this.#pool.start(toStart, this.#options, onAnswer)
      this.#hosted.set(paths.id, hosted)
      return hosted
    }
    const server = JvmProcess.start({ ...toStart, java, words }, onAnswer)
    this.#watchdog?.watch({ pid: server.pid, mark: paths.config, removes: orphanRemoves })
    return server
  }

  restartCommand({ paths: { config } }: Pick<ServerToStart, 'paths'>): string {
    return `sh ${join(dirname(config), RESTART_SCRIPT)}`
  }

  /**
   * Some installations lack the libraries of the AdminServer. The server then logs this line and continues without it.
   */
  async hasAdminServer({ output }: ServerPaths): Promise<boolean> {
    return !(await fileText(output)).includes('not starting JettyAdminServer')
  }

  async eventsOf({ id, output, config }: ServerPaths): Promise<readonly LoggedEvent[]> {
    const [log, gc] = await Promise.all([
      fileText(output),
      this.#hosted.get(id)?.gcLog() ?? fileText(join(dirname(config), GC_LOG)),
    ])
    return [...eventsInApacheLog(log), ...pausesInGcLog(gc)]
  }

  async close(): Promise<void> {
    await this.#watchdog?.close()
    this.#watchdog = null
  }
}

/** @param answer to `srvr`: `Zookeeper version: 3.8.0-5a02a05eddb59aee6ac762f7ea82e92a68eb9c0f, built on …` */
export function versionInAnswer(answer: string): string | null {
  return /^Zookeeper version: (\d+\.\d+\.\d+(?:-(?:alpha|beta|rc|SNAPSHOT)[\w.]*)?)/m.exec(answer)?.[1] ?? null
}
