/**
 * The settings that a running Apache server can change, through the MBean of the server. `java/LiveServer.java` starts the server and sets
 * the attributes, because the protocols for remote access to MBeans need a Java client.
 */
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Writable } from 'node:stream'
import { setTimeout as sleep } from 'node:timers/promises'
import { ZktuneError } from '../../../base/kernel/errors.ts'
import { javaLong } from '../../../config/zoocfg/java-number.ts'
import type { ConfigLine } from '../server-config.ts'
import { MAIN_CLASS } from './jvm-command.ts'
import { LIVE_SERVER_CLASS } from './live-server-class.ts'

interface LiveSetting {
  /** Attribute of ZooKeeperServerMXBean. */
  readonly attribute: string
  /** Apache's value without the setting, as in its source. */
  readonly fallback: (valueOf: (key: string) => number) => number
}

const LIVE_SETTINGS: Readonly<Record<string, LiveSetting>> = {
  flushDelay: { attribute: 'FlushDelay', fallback: () => 0 },
  maxWriteQueuePollTime: {
    attribute: 'MaxWriteQueuePollTime',
    fallback: (valueOf) => Math.floor(valueOf('flushDelay') / 3),
  },
  maxBatchSize: { attribute: 'MaxBatchSize', fallback: () => 1_000 },
  request_throttle_max_requests: { attribute: 'RequestThrottleLimit', fallback: () => 0 },
  'commitProcessor.maxReadBatchSize': { attribute: 'CommitProcMaxReadBatchSize', fallback: () => -1 },
  'commitProcessor.maxCommitBatchSize': { attribute: 'CommitProcMaxCommitBatchSize', fallback: () => 1 },
}

/** @returns whether a running Apache server can change the setting; before version 3.6 it cannot */
export function isLive(key: string): boolean {
  return Object.hasOwn(LIVE_SETTINGS, key)
}

/** The attributes that give a running server all live settings of a configuration: `FlushDelay=0`. */
export function liveAttributes(settings: readonly ConfigLine[]): readonly string[] {
  const valueOf = (key: string): number => {
    const text = settings.findLast((setting) => setting.key === key)?.value
    return (text === undefined ? null : javaLong(text)) ?? LIVE_SETTINGS[key]?.fallback(valueOf) ?? 0
  }
  return Object.entries(LIVE_SETTINGS).map(([key, { attribute }]) => `${attribute}=${valueOf(key)}`)
}

const LIVE_CLASS = 'LiveServer'
const ANSWER_DEADLINE_MS = 10_000
const POLL_MS = 5

/** The `java` arguments of a server that can change settings. Writes its class to `folder`, the first one of the class path. */
export function changeable(words: readonly string[], folder: string): readonly string[] {
  writeFileSync(join(folder, `${LIVE_CLASS}.class`), Buffer.from(LIVE_SERVER_CLASS, 'base64'))
  return words.map((word) => (word === MAIN_CLASS ? LIVE_CLASS : word))
}

/** Sends changes of settings to one `LiveServer`. */
export class LiveCommands {
  readonly #input: Writable | null
  readonly #folder: string
  #sent = 0

  /** @param input standard input of the server; null if it reads no commands */
  constructor(input: Writable | null, folder: string) {
    this.#input = input
    this.#folder = folder
    input?.on('error', () => undefined) // the server has ended, and does not answer
  }

  /** @throws ZktuneError ServerFailed */
  async send(id: number, settings: readonly ConfigLine[]): Promise<void> {
    this.#sent++
    const answer = join(this.#folder, `${this.#sent}.answer`)
    this.#input?.write(`${this.#sent} ${liveAttributes(settings).join(' ')}\n`)
    const untilMs = performance.now() + ANSWER_DEADLINE_MS
    while (!existsSync(answer) && performance.now() < untilMs) await sleep(POLL_MS)
    const problem = existsSync(answer) ? readFileSync(answer, 'utf8') : 'no answer'
    rmSync(answer, { force: true })
    if (problem === '') return
    const what = `the running server did not change its settings: ${problem}`
    throw new ZktuneError('ServerFailed', { where: `server ${id}`, what, mend: 'Start the server with the settings.' })
  }
}
