import { spawn, type ChildProcess, type SpawnOptions } from 'node:child_process'
import { signalProcess } from '../../base/io/signal-process.ts'
import type { Problem } from '../../base/kernel/problems.ts'
import { InvalidInput } from '../../base/kernel/problems.ts'
import { revealing } from '../../base/kernel/secret.ts'
import { durationText } from '../../base/kernel/duration-text.ts'
import { readLines, writeMessage } from '../../base/io/message-lines.ts'
import { jsonRecordIn } from '../../base/kernel/shape.ts'
import { atHost, ZktuneError, type ErrorCode } from '../../base/kernel/errors.ts'
import { machineMs } from '../load/machine-clock.ts'
import {
  AGENT_PROTOCOL,
  type AgentCalls,
  type AgentEvent,
  type AgentHello,
  type FromAgent,
  type SentFailure,
  type ToAgent,
} from './agent/agent-message.ts'
import { EndedEarly } from '../ensemble/local-process.ts'
import { HostClock } from './host-clock.ts'

/** How to start the agent of a host. */
export interface AgentCommand {
  /** Name of the host, for errors. */
  readonly host: string
  /** A shell command, or a program with its arguments. */
  readonly run: string | readonly [program: string, ...words: string[]]
}

export interface ConnectOptions {
  /** Version of zktune that the agent must have. */
  readonly version: string
  readonly signal?: AbortSignal | undefined
}

const HELLO_TIMEOUT_MS = 30_000
/** A login banner has some dozen lines. */
const BANNER_MAX_LINES = 1_000
const PING_MS = 2_000
/** Time without any message after which the host counts as lost. */
const SILENCE_MS = 20_000
/**
 * The agent stops its servers before it ends, and servers whose agent was killed remove their files. They can belong to the
 * process group of the command, so it must not be killed earlier.
 */
const END_DEADLINE_MS = 15_000
const PRINTED_MAX = 2_000
const NOT_FOUND = 127
const KINDS: Readonly<Record<FromAgent['kind'], true>> = {
  done: true,
  failed: true,
  'server-exit': true,
  generator: true,
  'generator-end': true,
  data: true,
  closed: true,
}
const MESSAGE_START = new RegExp(`\\{"kind":"(?:${Object.keys(KINDS).join('|')})",`)
const CHECK_HOST =
  'Check the host and the network. Its servers end by themselves; zktune clean --hosts removes the rest.'
const PASS_INPUT =
  'The run command must pass on its standard input: add -i to docker exec and kubectl exec, and remove -n from ssh.'

interface Waiting {
  readonly resolve: (result: unknown) => void
  readonly reject: (error: Error) => void
}

/**
 * An agent on a host, reached through the standard input and output of a command. The agent ends with the command.
 *
 * The command gets a session of its own, because Ctrl-C signals all processes of a terminal, and the agent is still needed
 * then. So it cannot ask for a password either.
 */
export class AgentConnection {
  readonly host: string
  readonly clock = new HostClock()
  readonly #child: ChildProcess
  readonly #exited: Promise<void>
  readonly #waiting = new Map<number, Waiting>()
  readonly #listeners = new Set<(event: AgentEvent) => void>()
  readonly #lossListeners = new Set<(error: ZktuneError) => void>()
  #nextId = 1
  #lastMessageMs = performance.now()
  #ping: NodeJS.Timeout | undefined
  #deadline: NodeJS.Timeout | undefined
  #error: ZktuneError | null = null
  #isClosing = false
  #hasAnswered = false

  private constructor(host: string, child: ChildProcess, exited: Promise<void>) {
    this.host = host
    this.#child = child
    this.#exited = exited
  }

  /** @throws ZktuneError CannotConnect when the command does not start an agent; NotSupported for another version */
  static async open({ host, run }: AgentCommand, options: ConnectOptions): Promise<AgentConnection> {
    const { version, signal } = options
    const child = startCommand(run)
    let printed = ''
    child.stderr?.on('data', (chunk: Buffer) => {
      printed = (printed + chunk.toString()).slice(-PRINTED_MAX)
    })
    child.stdin?.on('error', () => undefined) // the end of the process follows
    let how = ''
    const exited = new Promise<void>((resolve) => {
      child.once('error', (error) => {
        how ||= error.message
        resolve()
      })
      child.once('close', (code, killedBy) => {
        how ||= killedBy ?? `exit code ${code}`
        resolve()
      })
    })
    const connection = new AgentConnection(host, child, exited)
    const hello = await new Promise<AgentHello>((resolve, reject) => {
      let isOpen = false
      const refuse = (what: string, mend: string, code: ErrorCode = 'CannotConnect'): void => {
        clearTimeout(timer)
        signal?.removeEventListener('abort', onAbort)
        if (isOpen) return
        killGroup(child)
        reject(new ZktuneError(code, { ...atHost(host), what, mend }))
      }
      const onAbort = (): void => refuse('the connection was interrupted', 'Run it again.', 'Interrupted')
      const check = `Check that this command prints "zktune-agent": ${commandText(run)}`
      const timer = setTimeout(
        () => refuse(`no agent answered within ${durationText(HELLO_TIMEOUT_MS)}${outputText(printed)}`, check),
        HELLO_TIMEOUT_MS,
      )
      signal?.addEventListener('abort', onAbort, { once: true })
      if (signal?.aborted === true) onAbort()
      let banner = 0
      if (child.stdout === null) throw new TypeError('the output of the command must be a pipe')
      readLines(child.stdout, {
        onLine: (line) => {
          if (isOpen) return connection.#take(line)
          const first = helloIn(line)
          if (first !== null) {
            isOpen = true
            clearTimeout(timer)
            signal?.removeEventListener('abort', onAbort)
            resolve(first)
          } else if (++banner > BANNER_MAX_LINES) {
            refuse('the command prints text, but no agent answers', check)
          }
        },
        onEnd: () => {
          void exited.then(() => {
            const ended = `the command ended with ${how}${outputText(printed)}`
            const isMissing = child.exitCode === NOT_FOUND
            refuse(ended, isMissing ? `Install zktune ${version} on the host, or write its full path.` : check)
            connection.#lose(`the connection ended with ${how}${lastLineText(printed)}`)
          })
        },
      })
    })
    const misfit = misfitOf(hello, version)
    if (misfit !== null) {
      await connection.close()
      throw new ZktuneError(misfit.code, { ...atHost(host), ...misfit })
    }
    connection.#lastMessageMs = performance.now()
    connection.#ping = setInterval(() => connection.#keepAlive(), PING_MS)
    return connection
  }

  /** Null while the agent is reachable. */
  get error(): ZktuneError | null {
    return this.#error
  }

  /** @throws the ZktuneError with which the agent refused; ConnectionLost */
  async call<Name extends keyof AgentCalls>(
    name: Name,
    ...args: Parameters<AgentCalls[Name]>
  ): Promise<Awaited<ReturnType<AgentCalls[Name]>>> {
    if (this.#error !== null) throw this.#error
    const id = this.#nextId++
    const message: ToAgent = { id, call: name, args }
    const answered = new Promise<unknown>((resolve, reject) => this.#waiting.set(id, { resolve, reject }))
    if (this.#child.stdin !== null) writeMessage(this.#child.stdin, message, revealing)
    return (await answered) as Awaited<ReturnType<AgentCalls[Name]>>
  }

  /** @returns ends the subscription */
  onEvent(listener: (event: AgentEvent) => void): () => void {
    this.#listeners.add(listener)
    return () => void this.#listeners.delete(listener)
  }

  /** The listener is called at most once, and not for `close`. @returns ends the subscription */
  onLost(listener: (error: ZktuneError) => void): () => void {
    this.#lossListeners.add(listener)
    return () => void this.#lossListeners.delete(listener)
  }

  /** Compares the clocks several times. */
  async compareClocks(times: number): Promise<void> {
    for (let reading = 0; reading < times; reading++) await this.#readClock()
  }

  /** Ends the agent, and everything that it has started. */
  async close(): Promise<void> {
    this.#isClosing = true
    this.#end()
    await this.#exited
    clearTimeout(this.#deadline)
  }

  /** Further calls have no effect. */
  #end(): void {
    clearInterval(this.#ping)
    this.#child.stdin?.end()
    this.#deadline ??= setTimeout(() => killGroup(this.#child), END_DEADLINE_MS)
  }

  async #readClock(): Promise<void> {
    const askedMs = machineMs()
    const reading = await this.call('clock')
    this.clock.add(reading, askedMs, machineMs(), Date.now())
  }

  #keepAlive(): void {
    const silentMs = performance.now() - this.#lastMessageMs
    if (silentMs > SILENCE_MS) this.#lose(`it has not answered for ${durationText(silentMs, 2)}`)
    else this.#readClock().catch(() => undefined) // a loss is reported to the listeners
  }

  #take(line: string): void {
    // The shell of the host, or a job that it has started, may print at any time, also without an end of line.
    const start = line.search(MESSAGE_START)
    if (start < 0) return
    this.#lastMessageMs = performance.now()
    const message = jsonRecordIn(line.slice(start)) as FromAgent | null
    if (message === null) {
      const mend = 'Make sure that login scripts and background jobs on the host do not print to standard output.'
      return this.#lose('another program has printed into a message of the agent', mend)
    }
    switch (message.kind) {
      case 'done':
        this.#hasAnswered = true
        this.#waiting.get(message.id)?.resolve(message.result)
        this.#waiting.delete(message.id)
        return
      case 'failed':
        this.#waiting.get(message.id)?.reject(errorOf(message.failures))
        this.#waiting.delete(message.id)
        return
      default:
        for (const listener of this.#listeners) listener(message)
    }
  }

  #lose(what: string, mend = this.#hasAnswered ? CHECK_HOST : PASS_INPUT): void {
    if (this.#error !== null) return
    this.#error = new ZktuneError('ConnectionLost', { ...atHost(this.host), what, mend })
    for (const { reject } of this.#waiting.values()) reject(this.#error)
    this.#waiting.clear()
    if (this.#isClosing) return
    this.#end()
    for (const listener of this.#lossListeners) listener(this.#error)
  }
}

function startCommand(run: AgentCommand['run']): ChildProcess {
  const options: SpawnOptions = { stdio: 'pipe', detached: true }
  if (typeof run === 'string') return spawn(run, { ...options, shell: true })
  const [program, ...words] = run
  return spawn(program, words, options)
}

function commandText(run: AgentCommand['run']): string {
  return typeof run === 'string' ? run : run.join(' ')
}

/** The shell and the program that it runs. */
function killGroup({ pid }: ChildProcess): void {
  if (pid !== undefined) signalProcess(-pid, 'SIGKILL')
}

/** @returns why zktune cannot work with this agent; null: it can */
function misfitOf(hello: AgentHello, version: string): Omit<Problem, 'where'> | null {
  if (hello.isTerminal) {
    const what = 'the run command gives the agent a terminal, which changes messages'
    return { code: 'BadConfigValue', what, mend: 'Remove -t from ssh, docker exec or kubectl exec.' }
  }
  if (hello.version !== version) {
    const what = `it has zktune ${hello.version}, and this machine has ${version}`
    return { code: 'NotSupported', what, mend: 'Install the same version on all machines.' }
  }
  if (hello.protocol === AGENT_PROTOCOL) return null
  const what = `its agent speaks protocol ${hello.protocol ?? 0}, and this machine speaks ${AGENT_PROTOCOL}`
  return { code: 'NotSupported', what, mend: `Install the same build of zktune ${version} on all machines.` }
}

function helloIn(line: string): AgentHello | null {
  const hello = jsonRecordIn(line)
  return hello?.['kind'] === 'zktune-agent' && typeof hello['version'] === 'string'
    ? (hello as unknown as AgentHello)
    : null
}

function outputText(printed: string): string {
  const text = shown(printed)
  return text === '' ? '' : `; its output:\n${text}\n`
}

/** `: Connection to zk1 closed by remote host` */
function lastLineText(printed: string): string {
  const line = shown(printed).split('\n').at(-1) ?? ''
  return line === '' ? '' : `: ${line.replace(/\.$/, '')}`
}

/** Without control characters, which could change the terminal. */
function shown(printed: string): string {
  return printed.replaceAll(/[^\P{Cc}\n\t]/gu, '').trim()
}

function errorOf([first, ...others]: readonly SentFailure[]): Error {
  if (first === undefined) return new TypeError('a failed request needs a reason')
  return first.ended
    ? new EndedEarly(first.ended.server, first.ended.exit, first)
    : new InvalidInput([first, ...others])
}
