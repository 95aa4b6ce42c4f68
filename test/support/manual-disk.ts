import { Prng } from '../../src/base/kernel/prng.ts'
import { SimDisk } from '../simulator/world/sim-disk.ts'
import type { SimFile, SyncMark } from '../simulator/world/sim-file.ts'

/** Thrown by every call while the power is off. */
export class PowerLoss extends Error {
  override readonly name = 'PowerLoss'
}

/** Sizes of the pieces that a power loss keeps or loses. Small ones tear headers; large ones lose whole writes. */
const PIECE_BYTES = [5, 40, 200, 4_096]

/** The simulator's disk outside a world: calls stay pending until `step` finishes them, in any order. */
export class ManualDisk extends SimDisk {
  readonly #queue: (() => void)[]
  #callsLeft = Infinity
  isOff = false

  constructor() {
    const queue: (() => void)[] = []
    super({ isUp: true, onCrash: () => undefined, later: (_ms, _what, finish) => queue.push(finish) }, new Prng(0))
    this.#queue = queue
    this.onCall = () => {
      if (--this.#callsLeft <= 0) this.isOff = true
      if (this.isOff) throw new PowerLoss('the power is off')
    }
  }

  get underWay(): number {
    return this.#queue.length
  }

  /** Finishes a pending call, by default the oldest. @returns false when there is none */
  step(index = 0): boolean {
    const [finish] = this.#queue.splice(index, 1)
    finish?.()
    return finish !== undefined
  }

  settle(): void {
    while (this.step());
  }

  /** Turns the power off during the `count`th call from now. That call and all later ones have no effect. */
  failPowerAfter(count: number): void {
    this.#callsLeft = count
  }

  /** The process ends but the machine keeps running. Its cache keeps all writes, also pending and failed ones. */
  kill(): void {
    this.interruptWrites((length) => length)
    this.#queue.length = 0
    this.#callsLeft = Infinity
    this.isOff = false
  }

  /** @param prng selects the unsynced changes that survive; without it, none does */
  losePower(prng?: Prng): void {
    this.kill()
    if (prng === undefined) this.folders.restore(this.image(true))
    else this.folders.losePower(prng, prng.pick(PIECE_BYTES))
  }

  /** Changes stored bytes, both the visible and the durable content. */
  damage(path: string, change: (bytes: Buffer) => Buffer): void {
    const file = this.existing(path, 'damaged')
    file.replace(change(file.read(0, file.sizeBytes)))
  }

  isOpen(path: string): boolean {
    return this.existing(path, 'examined').openCount > 0
  }

  /** Finishes both halves of `writeAndSync` in one step. */
  override startSync(file: SimFile, path: string, mark: SyncMark, onDone: (error: Error | null) => void): void {
    super.startSync(file, path, mark, onDone)
    if (mark.own !== null) this.step(this.underWay - 1)
  }
}
