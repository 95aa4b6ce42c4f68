/** Maps between the paths that the caller uses and the server's paths, for a client whose root is a znode below `/`. */
export class Chroot {
  readonly #root: string

  /** @param root starts with `/` and does not end with `/`; empty when the client sees the whole tree */
  constructor(root: string) {
    this.#root = root
  }

  /** Converts the caller's path to the server's path. */
  absolute(path: string): string {
    if (this.#root === '') return path
    return path === '/' ? this.#root : this.#root + path
  }

  /**
   * Converts the server's path to the caller's path. A path outside the root is returned unchanged; servers do not send
   * such paths.
   */
  relative(path: string): string {
    if (this.#root === '' || !path.startsWith(this.#root)) return path
    if (path.length === this.#root.length) return '/'
    return path.charAt(this.#root.length) === '/' ? path.slice(this.#root.length) : path
  }
}
