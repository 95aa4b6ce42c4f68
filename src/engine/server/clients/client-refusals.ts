import type { TlsRefusal } from '../../../base/kernel/ports.ts'
import type { ServerStatistics } from '../admin/server-statistics.ts'

type Kind = TlsRefusal['kind'] | 'TLS on the plain port' | 'large request' | 'SASL' | 'unauthenticated' | 'silent'

/** At most one line per kind of refusal in this time, so that failing clients cannot fill the disk. */
const LINE_EVERY_MS = 1_000

/** Logs connections that the server closed because of security settings or limits, and counts the TLS failures. */
export class ClientRefusals {
  readonly #statistics: ServerStatistics
  readonly #nowMs: () => number
  readonly #onNote: (note: string) => void
  readonly #logged = new Map<Kind, { atMs: number; suppressedCount: number }>()

  constructor(statistics: ServerStatistics, nowMs: () => number, onNote: (note: string) => void) {
    this.#statistics = statistics
    this.#nowMs = nowMs
    this.#onNote = onNote
  }

  onRefusal({ kind, remoteHost, reason }: TlsRefusal): void {
    if (kind === 'limit') this.#statistics.counters.exceededHandshakes++
    else this.#statistics.counters.failedHandshakes++
    this.#note(kind, `closed the connection of a client at ${remoteHost}, which ${reason}`)
  }

  /** A client started TLS on a port without TLS. */
  onTlsOnPlainPort(remoteHost: string): void {
    this.#statistics.counters.failedHandshakes++
    const where = 'on the port without TLS; use secureClientPort'
    this.#note(
      'TLS on the plain port',
      `closed the connection of a client at ${remoteHost}, which started TLS ${where}`,
    )
  }

  /** @param sizeBytes as announced by the client */
  onLargeRequest(remoteHost: string, sizeBytes: number, juteMaxBufferBytes: number): void {
    const limit = `jute.maxbuffer allows ${juteMaxBufferBytes}`
    this.#note(
      'large request',
      `closed the connection of a client at ${remoteHost}, which sent a request of ${sizeBytes} bytes; ${limit}`,
    )
  }

  /** @param refusal see `SaslAnswer` */
  onSaslRefused(remoteHost: string, refusal: string, isClosed: boolean): void {
    const line = `rejected the SASL login of a client at ${remoteHost}, which ${refusal}`
    this.#note('SASL', isClosed ? line : `${line}; it stays connected without an identity`)
  }

  /** @param schemes one of which the client must authenticate with first */
  onUnauthenticated(remoteHost: string, schemes: readonly string[]): void {
    const line = `closed the connection of a client at ${remoteHost}, which sent a request without authentication`
    this.#note('unauthenticated', `${line}; this server requires ${schemes.join(' or ')}`)
  }

  onSilent(remoteHost: string, timeoutMs: number): void {
    const line = `closed the connection of a client at ${remoteHost}, which did not ask for a session`
    this.#note('silent', `${line} within ${timeoutMs} ms`)
  }

  #note(kind: Kind, line: string): void {
    const nowMs = this.#nowMs()
    const last = this.#logged.get(kind)
    if (last !== undefined && nowMs - last.atMs < LINE_EVERY_MS) {
      last.suppressedCount++
      return
    }
    const suppressedCount = last?.suppressedCount ?? 0
    this.#logged.set(kind, { atMs: nowMs, suppressedCount: 0 })
    this.#onNote(suppressedCount === 0 ? line : `${line} (and ${suppressedCount} similar ones before)`)
  }
}
