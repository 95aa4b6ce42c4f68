import { spawn, type ChildProcess } from 'node:child_process'
import { accessSync, closeSync, constants, openSync } from 'node:fs'
import { delimiter, dirname, join } from 'node:path'
import type { TlsClientOptions } from '../../../base/kernel/ports.ts'
import { ZktuneError } from '../../../base/kernel/errors.ts'
import type { ServerRole } from '../../../engine/process/server-message.ts'
import { askServer, parseRole, LOCAL_ASK_TIMEOUT_MS } from '../four-letter-word.ts'
import type { ServerPaths } from '../run-folders.ts'
import type { ConfigLine } from '../server-config.ts'
import { ServerChild } from '../server-child.ts'
import { LiveCommands } from './live-settings.ts'
import { endedEarly, exitText, notStarted, tailOf, type Exit, type ServerProcess } from '../local-process.ts'

const POLL_MS = 25

interface JvmToStart {
  readonly paths: ServerPaths
  readonly java: string
  readonly words: readonly string[]
  readonly host: string
  readonly clientPort: number
  readonly tls: TlsClientOptions | null
  /** Whether the process is a `LiveServer`, which reads commands. */
  readonly isChangeable: boolean
}

/**
 * One ZooKeeper server as a JVM. It has its own process group, because Ctrl-C signals all processes of the terminal's
 * group, and only this process should react to it. On Linux the kernel kills the JVM when the thread that started it
 * ends. JvmWatchdog covers the other cases.
 */
export class JvmProcess extends ServerChild implements ServerProcess {
  readonly serving: Promise<ServerRole>
  readonly #commands: LiveCommands

  private constructor(jvm: JvmToStart, child: ChildProcess, pid: number, onAnswer: (answer: string) => void) {
    super(jvm.paths.id, child, pid)
    this.#commands = new LiveCommands(child.stdin, dirname(jvm.paths.config))
    this.serving = this.#untilServing(jvm, onAnswer)
    this.serving.catch(() => undefined) // prevents an unhandled rejection when a caller stops the server during startup
  }

  /**
   * @param onAnswer receives the answer to `srvr` when the server serves clients
   * @throws ZktuneError ServerFailed when the operating system cannot start the process
   */
  static start(jvm: JvmToStart, onAnswer: (answer: string) => void): JvmProcess {
    const printed = openSync(jvm.paths.output, 'a')
    const setpriv = process.platform === 'linux' ? programInPath('setpriv') : null
    const [program, ...words] =
      setpriv === null ? [jvm.java, ...jvm.words] : [setpriv, '--pdeathsig', 'KILL', jvm.java, ...jvm.words]
    try {
      const child = spawn(program ?? jvm.java, words, {
        stdio: [jvm.isChangeable ? 'pipe' : 'ignore', printed, printed],
        cwd: dirname(jvm.paths.config),
        detached: true,
      })
      child.on('error', () => undefined) // a failed spawn has no pid; a failed kill is followed by `exit`
      if (child.pid === undefined) throw notStarted(jvm.paths, jvm.java)
      return new JvmProcess(jvm, child, child.pid, onAnswer)
    } finally {
      closeSync(printed)
    }
  }

  async change(settings: readonly ConfigLine[]): Promise<void> {
    await this.#commands.send(this.id, settings)
  }

  /** A server may listen long before it serves clients, so only its answer to `srvr` counts. */
  async #untilServing(
    { paths, host, clientPort, tls }: JvmToStart,
    onAnswer: (answer: string) => void,
  ): Promise<ServerRole> {
    const address = { host, port: clientPort }
    for (;;) {
      if (this.exit !== null) throw whyEnded(paths, this.exit)
      const answer = await askServer(address, 'srvr', LOCAL_ASK_TIMEOUT_MS, tls).catch(() => '')
      const role = parseRole(answer)
      // If this server failed to get the port, the answer may come from another program.
      if (role !== 'down' && this.isAlive) {
        onAnswer(answer)
        return role
      }
      await Promise.race([this.exited, new Promise((resolve) => setTimeout(resolve, POLL_MS))])
    }
  }
}

/** A port conflict gets its own error code, so that the caller retries with other ports. */
function whyEnded(paths: ServerPaths, exit: Exit): ZktuneError {
  const error = endedEarly(paths, exitText(exit))
  if (!/BindException|Address already in use/.test(tailOf(paths.output))) return error
  const { where, what, mend } = error
  return new ZktuneError('PortInUse', { where, what, mend })
}

function programInPath(name: string): string | null {
  const folders = (process.env['PATH'] ?? '').split(delimiter).filter((folder) => folder !== '')
  for (const path of folders.map((folder) => join(folder, name))) {
    try {
      accessSync(path, constants.X_OK)
      return path
    } catch {
      // not in this folder
    }
  }
  return null
}
