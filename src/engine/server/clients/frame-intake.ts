import type { Connection } from '../../../base/kernel/ports.ts'
import { FrameReader, type FrameSink, type LargeFrames } from '../../../protocol/wire/frame-reader.ts'

/**
 * Splits the bytes from a client's socket into frames. It pauses the socket while the sink accepts no more, so TCP flow
 * control slows the client down and no data accumulates here.
 */
export class FrameIntake {
  readonly #connection: Connection
  readonly #frames: FrameReader
  #isPaused = false
  #isOver = false

  /** @param sizeMax the largest accepted payload, in bytes */
  constructor(connection: Connection, sizeMax: number, sink: FrameSink, large: LargeFrames | null) {
    this.#connection = connection
    this.#frames = new FrameReader(sizeMax, sink, large)
  }

  get isPaused(): boolean {
    return this.#isPaused
  }

  /** The invalid frame length; it may be a four letter word. */
  get badLength(): number {
    return this.#frames.badLength
  }

  /** The bytes that arrived after the invalid length. */
  get behindBadLength(): Buffer {
    return this.#frames.bytesAfterBadLength
  }

  /** @returns false after an invalid frame length, see `badLength` */
  push(bytes: Buffer): boolean {
    return this.#goOn(this.#frames.push(bytes))
  }

  /**
   * Continues after a pause.
   *
   *
   * @returns the same as `push`
   */
  resume(): boolean {
    return this.#goOn(this.#frames.resume())
  }

  /** The connection is closing: ignores all further data. */
  close(): void {
    this.#isOver = true
    if (this.#isPaused) this.#connection.resume() // Otherwise the client's FIN would never be read.
  }

  #goOn(outcome: ReturnType<FrameReader['push']>): boolean {
    if (this.#isOver) return true
    if (outcome === 'badLength') return false
    const mustPause = outcome === 'stopped'
    if (mustPause === this.#isPaused) return true
    this.#isPaused = mustPause
    if (mustPause) this.#connection.pause()
    else this.#connection.resume()
    return true
  }
}
