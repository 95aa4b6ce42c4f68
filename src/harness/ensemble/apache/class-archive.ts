import { spawn, type ChildProcess } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import type { JvmOptions } from './jvm-command.ts'

/** The first release with long-term support that archives the classes of applications. */
const ARCHIVE_SINCE = 11

/**
 * Lets JVMs share the classes that an earlier one has loaded (AppCDS). Together with the quick compiler alone, a start
 * then takes about a third of the CPU time. Only for servers whose speed is not measured.
 */
export class ClassArchive {
  readonly #list: string
  readonly #file: string
  /** The software of the JVM that writes the list; null: none has started. */
  #listed: Pick<JvmOptions, 'java' | 'zooKeeper'> | null = null
  #builder: { readonly child: ChildProcess; readonly ended: Promise<unknown> } | null = null
  #isReady = false

  constructor(folder: string, name: string) {
    this.#list = join(folder, `${name}.classes`)
    this.#file = join(folder, `${name}.jsa`)
  }

  /** The options for the next JVM. Java ignores an archive that does not fit its other options. */
  nextOptions(software: Pick<JvmOptions, 'java' | 'zooKeeper'>): readonly string[] {
    const quick = '-XX:TieredStopAtLevel=1'
    if (this.#isReady) return [quick, `-XX:SharedArchiveFile=${this.#file}`]
    if (this.#listed !== null || software.java.major < ARCHIVE_SINCE) return [quick]
    this.#listed = software
    // Other JVMs than HotSpot ignore the option.
    writeFileSync(this.#list, '')
    return [quick, `-XX:DumpLoadedClassList=${this.#list}`]
  }

  /** Builds the archive in the background, once the first JVM serves. After a failure, JVMs start without it. */
  build(): void {
    if (this.#listed === null || this.#builder !== null) return
    const { java, zooKeeper } = this.#listed
    // The JVM still appends to its list.
    const text = readFileSync(this.#list, 'utf8')
    const list = `${this.#list}.complete`
    writeFileSync(list, text.slice(0, text.lastIndexOf('\n') + 1))
    const files = [`-XX:SharedClassListFile=${list}`, `-XX:SharedArchiveFile=${this.#file}`]
    const words = ['-Xshare:dump', '-Xmx256m', ...files, '-cp', zooKeeper.jars.join(delimiter)]
    const child = spawn(java.path, words, { stdio: 'ignore' })
    child.once('exit', (code) => (this.#isReady = code === 0))
    this.#builder = { child, ended: new Promise((resolve) => child.once('exit', resolve).on('error', resolve)) }
  }

  async close(): Promise<void> {
    this.#builder?.child.kill('SIGKILL')
    await this.#builder?.ended
  }
}
