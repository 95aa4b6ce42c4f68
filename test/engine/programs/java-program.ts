import { delimiter, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { Dialogue } from '../../integration/engine/clients/dialogue.ts'

/** Time limit for a start, a stop, or the answer to an order, on a busy machine. */
export const PATIENCE_MS = 180_000

/** Contains log4j.properties. */
const FOLDER = fileURLToPath(new URL('.', import.meta.url))
/** Small and quick to start, because several of them share the machine with the servers. */
const JVM_FLAGS = ['-Xmx512m', '-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1']

/** Starts a JVM that ends with this process. @param words flags, main class or source file, and arguments */
export function startJava(classPath: string, words: readonly string[]): Dialogue {
  return new Dialogue('setpriv', [
    '--pdeathsig',
    'KILL',
    'java',
    ...JVM_FLAGS,
    '-cp',
    `${FOLDER}${delimiter}${classPath}`,
    ...words,
  ])
}

/** A program of this folder that takes one order a line and answers with a line `done RESULT`. */
export class Worker implements AsyncDisposable {
  readonly #program: Dialogue

  /** @param source file name */
  constructor(classPath: string, source: string, words: readonly string[]) {
    this.#program = startJava(classPath, [join(FOLDER, source), ...words])
  }

  /** @returns the result @throws if the program ends, for example because the order failed */
  async do(order: string): Promise<string> {
    this.#program.say(order)
    const heard = await this.#program.hear(/^done.*\n/m, PATIENCE_MS)
    return /^done ?(.*)\n/m.exec(heard)?.[1] ?? ''
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#program[Symbol.asyncDispose]()
  }
}
