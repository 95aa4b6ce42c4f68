/**
 * Checks the only promise that remains after acknowledged writes were lost: no server joins two histories. A server
 * that applies an entry on top of other earlier entries gets another tree digest than the servers that applied it before.
 */
export class HistoryChecker {
  readonly #report: (violation: string) => void
  readonly #known = new Map<string, { readonly digest: number; readonly replica: string }>()

  constructor(report: (violation: string) => void) {
    this.#report = report
  }

  /**
   * @param payload the bytes of the command, which no two commands share
   * @param digest digest of the replica's tree after this entry
   */
  onApplied(replica: string, slot: number, payload: Buffer, digest: number): void {
    if (payload.length === 0) return
    const entry = `${slot} ${payload.toString('latin1')}`
    const known = this.#known.get(entry)
    if (known === undefined) this.#known.set(entry, { digest, replica })
    else if (known.digest !== digest) {
      this.#report(`${replica} and ${known.replica} applied the same entry in slot ${slot} to different trees`)
    }
  }
}
