/** A standalone built-in server in this process, with real files and sockets on loopback. */
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { RunnableServer } from '../../src/engine/process/run-server.ts'
import { readServerFiles } from '../../src/engine/process/server-files.ts'
import { startServer } from '../../src/engine/process/start-server.ts'

const DEADLINE_MS = 20_000

export class LiveServer implements AsyncDisposable {
  /** The lines of the server's log. */
  readonly notes: readonly string[]
  readonly #running: RunnableServer
  /** Set when the server has stopped because of an error. */
  failure: Error | null = null

  private constructor(notes: readonly string[], running: RunnableServer) {
    this.notes = notes
    this.#running = running
  }

  /**
   * @param folder the dataDir and the zoo.cfg are created in it
   * @param lines lines of zoo.cfg that override the defaults
   */
  static async start(folder: string, lines: Readonly<Record<string, string>> = {}): Promise<LiveServer> {
    const dataDir = join(folder, 'data')
    mkdirSync(dataDir, { recursive: true })
    const all = { tickTime: '2000', dataDir, clientPort: '0', clientPortAddress: '127.0.0.1', ...lines }
    const config = join(folder, 'zoo.cfg')
    writeFileSync(
      config,
      Object.entries(all)
        .map(([key, value]) => `${key}=${value}\n`)
        .join(''),
    )
    const notes: string[] = []
    return await new Promise<LiveServer>((resolve, reject) => {
      const running = startServer(readServerFiles(config).settings, {
        onNote: (note) => notes.push(note),
        onServing: () => setImmediate(() => resolve(server)),
        onFatal: (error) => {
          server.failure = error
          reject(error)
        },
      })
      const server = new LiveServer(notes, running)
    })
  }

  get port(): number {
    return this.portIn(/^listening for clients on .*:(\d+)$/)
  }

  /** @param line with the port as its only group */
  portIn(line: RegExp): number {
    const port = this.notes.flatMap((note) => line.exec(note)?.[1] ?? [])[0]
    if (port === undefined) throw new Error(`no line like ${line.source} in ${this.notes.join('\n')}`)
    return Number(port)
  }

  /** Waits for a line in the server's log. */
  async until(line: RegExp): Promise<void> {
    const deadlineMs = performance.now() + DEADLINE_MS
    while (!this.notes.some((note) => line.test(note))) {
      if (performance.now() > deadlineMs) throw new Error(`waited ${DEADLINE_MS} ms for a line like ${line.source}`)
      await new Promise((resolve) => setTimeout(resolve, 10))
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#running.stop()
  }
}
