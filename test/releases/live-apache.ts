/** Starts one server of the installed Apache ZooKeeper at a time, and ends it by its pid. */
import { spawn } from 'node:child_process'
import type { ChildProcessByStdio } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import type { Readable } from 'node:stream'

import { findJava } from '../../src/harness/ensemble/apache/find-java.ts'
import type { Java } from '../../src/harness/ensemble/apache/find-java.ts'
import { findZooKeeper } from '../../src/harness/ensemble/apache/find-zookeeper.ts'
import type { ZooKeeperInstallation } from '../../src/harness/ensemble/apache/find-zookeeper.ts'
import { LOGBACK } from '../../src/harness/ensemble/apache/log-config.ts'
import { sharedClassesOf } from './shared-classes.ts'

export type Start =
  | { readonly kind: 'refused'; readonly exitCode: number | null; readonly printed: string }
  | { readonly kind: 'started'; readonly printed: string }
  | { readonly kind: 'silent'; readonly printed: string }

/**
 * Log messages of a successful start: a standalone server sets up its pipeline (3.5: its container manager), a member of an ensemble looks
 * for a leader.
 */
const STARTED = /ZooKeeper audit is|Using checkIntervalMs=|LOOKING/
/** Some errors end a server only after several attempts to bind its ports. */
const PATIENCE_MS = 20_000
/** Errors after a successful start appear within this time. */
const AFTERMATH_MS = 500

export class LiveApache {
  /** The options that shorten the start of a JVM whose class path begins with `classPath`. */
  readonly quickOptions = ['-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC']
  readonly #java: Java
  readonly #zooKeeper: ZooKeeperInstallation

  private constructor(java: Java, zooKeeper: ZooKeeperInstallation) {
    this.#java = java
    this.#zooKeeper = zooKeeper
  }

  /**
   * @param home folder of an unpacked release; null: the installed ZooKeeper
   *
   * @throws ZktuneError when Java or ZooKeeper is not installed
   */
  static async find(home: string | null = null): Promise<LiveApache> {
    const zooKeeper = findZooKeeper({ home, environment: process.env })
    const java = await findJava(process.env)
    const apache = new LiveApache(java, zooKeeper)
    apache.quickOptions.push(`-XX:SharedArchiveFile=${await sharedClassesOf(apache, java.version)}`)
    return apache
  }

  get version(): string {
    return this.#zooKeeper.version ?? 'unknown'
  }

  get classPath(): string {
    return this.#zooKeeper.jars.join(delimiter)
  }

  get java(): string {
    return this.#java.path
  }

  /** Starts a server that the caller must end. @param options of the JVM; they win against its small heap */
  spawn(
    config: string,
    folder: string,
    properties: Readonly<Record<string, string>> = {},
    classes: string | null = null,
    options: readonly string[] = [],
  ): ChildProcessByStdio<null, Readable, Readable> {
    const logConfig = join(folder, LOGBACK.file)
    writeFileSync(logConfig, LOGBACK.text)
    const words = [
      '-Xmx64m',
      ...this.quickOptions,
      ...options,
      ...Object.entries({
        'zookeeper.jmx.log4j.disable': 'true',
        'logback.configurationFile': logConfig,
        ...properties,
      }).map(([key, value]) => `-D${key}=${value}`),
      '-cp',
      [this.classPath, ...(classes === null ? [] : [classes])].join(delimiter),
      'org.apache.zookeeper.server.quorum.QuorumPeerMain',
      config,
    ]
    return spawn(this.#java.path, words, { cwd: folder, stdio: ['ignore', 'pipe', 'pipe'] })
  }

  /**
   * Starts a server and ends it in any case.
   *
   * @param classes additional folder for the class path; null for none
   * @param expected a server that should refuse to start gets the full timeout; one that should start is ended soon after its start
   */
  start(
    config: string,
    folder: string,
    expected: 'refused' | 'started',
    properties: Readonly<Record<string, string>> = {},
    classes: string | null = null,
  ): Promise<Start> {
    return new Promise((resolve, reject) => {
      const server = this.spawn(config, folder, properties, classes)
      let printed = ''
      let hasStarted = false
      const give = (): void => void server.kill('SIGKILL')
      let patience = setTimeout(give, PATIENCE_MS)
      const hear = (chunk: Buffer): void => {
        printed += chunk.toString('latin1')
        if (hasStarted || !STARTED.test(printed)) return
        hasStarted = true
        if (expected === 'refused') return
        clearTimeout(patience)
        patience = setTimeout(give, AFTERMATH_MS)
      }
      server.stdout.on('data', hear)
      server.stderr.on('data', hear)
      server.on('error', reject)
      server.on('close', (exitCode, signal) => {
        clearTimeout(patience)
        if (signal === null) resolve({ kind: 'refused', exitCode, printed })
        else resolve({ kind: hasStarted ? 'started' : 'silent', printed })
      })
    })
  }
}
