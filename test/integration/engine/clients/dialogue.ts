import { spawn, type ChildProcessWithoutNullStreams } from 'node:child_process'

/** An interactive program, controlled through its standard input and output. */
export class Dialogue implements AsyncDisposable {
  readonly #child: ChildProcessWithoutNullStreams
  readonly #exited: Promise<number | null>
  #heard = ''
  #complaints = ''
  #onHeard: () => void = () => undefined

  constructor(command: string, words: readonly string[]) {
    // Its own process group, because scripts start programs that would outlive them.
    this.#child = spawn(command, words, { detached: true })
    this.#child.stdout.on('data', (chunk: Buffer) => {
      this.#heard += chunk.toString()
      this.#onHeard()
    })
    this.#child.stderr.on('data', (chunk: Buffer) => {
      this.#complaints += chunk.toString()
    })
    this.#exited = new Promise((resolve) => {
      this.#child.once('close', (code) => {
        resolve(code)
        this.#onHeard()
      })
    })
  }

  say(line: string): void {
    this.#child.stdin.write(`${line}\n`)
  }

  /**
   * Waits until the output since the last call matches.
   *
   * @returns the output up to the end of the match
   * @throws when the deadline passes or the program ends first; the error contains the output
   */
  async hear(pattern: RegExp, deadlineMs = 30_000): Promise<string> {
    let timer: NodeJS.Timeout | undefined
    const late = new Promise<never>((_, reject) => {
      timer = setTimeout(() => reject(this.#inVain(pattern, `${deadlineMs} ms`)), deadlineMs)
    })
    try {
      for (;;) {
        const match = pattern.exec(this.#heard)
        if (match !== null) {
          const end = match.index + match[0].length
          const text = this.#heard.slice(0, end)
          this.#heard = this.#heard.slice(end)
          return text
        }
        if (!this.#isRunning) throw this.#inVain(pattern, 'the program ended')
        await Promise.race([late, new Promise<void>((resolve) => (this.#onHeard = resolve))])
      }
    } finally {
      clearTimeout(timer)
    }
  }

  /** Waits for the program to end. @returns the output since the last `hear` */
  async end(): Promise<string> {
    this.#child.stdin.end()
    const code = await this.#exited
    if (code !== 0) throw new Error(`the program ended with ${code}:\n${this.#heard}\n${this.#complaints}`)
    return this.#heard
  }

  /** Stops the program for a while. Its connections stay open. */
  async suspended(work: () => Promise<unknown>): Promise<void> {
    this.#child.kill('SIGSTOP')
    try {
      await work()
    } finally {
      this.#child.kill('SIGCONT')
    }
  }

  /** Sends a signal that ends the program, and waits for its end. */
  async kill(signal: NodeJS.Signals): Promise<void> {
    if (this.#isRunning) this.#child.kill(signal)
    await this.#exited
  }

  async [Symbol.asyncDispose](): Promise<void> {
    if (this.#isRunning && this.#child.pid !== undefined) process.kill(-this.#child.pid, 'SIGKILL')
    await this.#exited
  }

  get #isRunning(): boolean {
    return this.#child.exitCode === null && this.#child.signalCode === null
  }

  #inVain(pattern: RegExp, until: string): Error {
    return new Error(`no match for ${String(pattern)} until ${until}; output:\n${this.#heard}\n${this.#complaints}`)
  }
}
