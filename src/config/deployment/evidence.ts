/** The subject that stands for all `server.N`, `group.N` and `weight.N` lines. */
export const MEMBER_LIST = 'the server list'

export interface SettingRead {
  /** The view that has read it. */
  readonly server: object
  /** The key of a setting, `-D` and the name of another JVM property, `MEMBER_LIST`, or the name of another fact. */
  readonly subject: string
  /** The reason why the value is unknown, as a clause; null: it is known. */
  readonly why: string | null
}

/** Records the settings that views read, so that a conclusion can be traced to its premises. */
export class Evidence {
  #current: SettingRead[] = []
  #all: SettingRead[] = []

  /** The premises of a conclusion that is drawn now. */
  get current(): readonly SettingRead[] {
    return [...this.#current]
  }

  /** Also the readings for earlier items of `each`. */
  get all(): readonly SettingRead[] {
    return this.#all
  }

  add(reading: SettingRead): void {
    if (this.#current.some(({ server, subject }) => server === reading.server && subject === reading.subject)) return
    this.#current.push(reading)
    this.#all.push(reading)
  }

  clear(): void {
    this.#current = []
    this.#all = []
  }

  /** For a loop whose rounds are independent: a conclusion about one item does not rest on the readings for another. */
  *each<Item>(items: Iterable<Item>): Iterable<Item> {
    const { length } = this.#current
    for (const item of items) {
      yield item
      this.#current.length = length
    }
  }

  /**
   * For a detail of a text, on which the conclusion does not rest.
   *
   * @returns null if `read` has read an unknown value
   */
  detail<Value>(read: () => Value): Value | null {
    const current = this.#current
    const all = this.#all
    this.clear()
    const value = read()
    const isKnown = this.#all.every(({ why }) => why === null)
    this.#current = current
    this.#all = all
    return isKnown ? value : null
  }
}
