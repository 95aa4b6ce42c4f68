import type { Socket } from 'node:net'
import tls, { type TLSSocket } from 'node:tls'
import type { TlsRefusal, TlsServerOptions, TlsSession } from '../kernel/ports.ts'
import { plainHost } from './real-connection.ts'
import { tlsServerContext, tlsSessionOf } from './tls-context.ts'
import { explainTlsError } from './tls-error.ts'

/** First byte of a TLS handshake record. A ZooKeeper frame starts with 0, a four-letter word with a letter. */
const HANDSHAKE_RECORD = 0x16

/** A socket with a handshake in progress. */
interface PendingHandshake {
  readonly socket: Socket
  /** Why the connection was refused; null while no reason is known. */
  refusal: Pick<TlsRefusal, 'kind' | 'reason'> | null
}

/** @param session null for a client without TLS */
export type OnSocket = (socket: Socket, session: TlsSession | null) => void

/**
 * Accepts TLS clients. A client is announced after its handshake. Every other client is disconnected after a time limit
 * and reported once.
 */
export class TlsAcceptor {
  #options: TlsServerOptions
  readonly #onSocket: OnSocket
  readonly #onRefusal: ((refusal: TlsRefusal) => void) | null
  #server: tls.Server
  /** Keyed by the client's address and port, the only data that both the raw socket and its TLS socket provide. */
  readonly #handshaking = new Map<string, PendingHandshake>()
  /** Connections that have sent nothing yet, oldest first. */
  readonly #silent = new Set<Socket>()
  /**
   * Closed connections that have not been reported yet. Their reason may still arrive from a TLS socket that no longer
   * knows its address.
   */
  readonly #unreported: PendingHandshake[] = []

  constructor(options: TlsServerOptions, onSocket: OnSocket, onRefusal: ((refusal: TlsRefusal) => void) | null) {
    this.#options = options
    this.#onSocket = onSocket
    this.#onRefusal = onRefusal
    this.#server = this.#makeServer(options)
  }

  /** Applies to new connections. Handshakes in progress keep the earlier settings. */
  setTls(options: TlsServerOptions): void {
    this.#server = this.#makeServer(options)
    this.#options = options
  }

  /** Number of handshakes in progress. */
  get handshakes(): number {
    return this.#handshaking.size
  }

  /** Takes over a newly accepted connection. */
  accept(socket: Socket): void {
    if (this.#options.mode === 'tls') this.#startHandshake(socket)
    else this.#detectTls(socket)
  }

  /**
   * A client that starts with a TLS record gets TLS. A client that starts with other bytes, or sends nothing within the
   * detection timeout, is accepted without TLS.
   */
  #detectTls(socket: Socket): void {
    const [oldest] = this.#silent
    if (this.#options.dropsOldest === true && this.#silent.size >= this.#options.handshakesMax) oldest?.destroy()
    this.#silent.add(socket)
    const decide = (): void => {
      const first: unknown = socket.read()
      if (first === null && !socket.destroyed && !socket.readableEnded) return // no data yet
      stop()
      if (!Buffer.isBuffer(first)) socket.destroy()
      else {
        socket.unshift(first)
        if (first[0] === HANDSHAKE_RECORD) this.#startHandshake(socket)
        else this.#onSocket(socket, null)
      }
    }
    const timer = setTimeout(() => {
      stop()
      this.#onSocket(socket, null)
    }, this.#options.detectionTimeoutMs)
    const onError = (): void => undefined // `close` follows
    const stop = (): void => {
      clearTimeout(timer)
      this.#silent.delete(socket)
      socket.off('readable', decide)
      socket.off('close', stop)
      socket.off('error', onError)
    }
    socket.on('readable', decide)
    socket.on('close', stop)
    socket.on('error', onError)
  }

  #startHandshake(socket: Socket): void {
    const remoteHost = plainHost(socket.remoteAddress)
    const count = this.#handshaking.size
    if (count >= this.#options.handshakesMax) {
      const [oldest] = this.#handshaking.values()
      if (this.#options.dropsOldest !== true || oldest === undefined) {
        socket.destroy()
        const reason = `connected while ${count} TLS handshakes were in progress, which is the limit`
        this.#onRefusal?.({ kind: 'limit', remoteHost, reason })
        return
      }
      oldest.refusal ??= { kind: 'limit', reason: `did not finish the TLS handshake before ${count} others began` }
      oldest.socket.destroy()
    }
    const key = keyOf(socket)
    const handshake: PendingHandshake = { socket, refusal: null }
    this.#handshaking.set(key, handshake)
    socket.once('close', () => {
      if (this.#handshaking.get(key) !== handshake) return // the handshake has succeeded
      this.#handshaking.delete(key)
      if (handshake.refusal === null) this.#unreported.push(handshake)
      setImmediate(() => {
        const index = this.#unreported.indexOf(handshake)
        if (index !== -1) this.#unreported.splice(index, 1)
        const refusal = handshake.refusal ?? { kind: 'gone', reason: 'closed the connection during the TLS handshake' }
        this.#onRefusal?.({ ...refusal, remoteHost })
      })
    })
    this.#server.emit('connection', socket)
  }

  #makeServer(options: TlsServerOptions): tls.Server {
    const server = tls.createServer({
      ...tlsServerContext(options),
      requestCert: options.clientAuth !== 'none',
      // With `want`, clients without a certificate must pass, so `certificateProblem` checks the certificates.
      rejectUnauthorized: options.clientAuth === 'need',
      handshakeTimeout: options.handshakeTimeoutMs,
    })
    server.on('secureConnection', (socket) => this.#onSecure(socket, options))
    server.on('tlsClientError', (error, socket) => {
      // Node closes both sockets of a connection together, and different connections one after the other, so the first
      // entry belongs to this socket.
      const handshake = this.#handshaking.get(keyOf(socket)) ?? this.#unreported.shift()
      if (handshake !== undefined) handshake.refusal ??= refusalOf(error, socket)
      socket.destroy()
    })
    return server
  }

  #onSecure(socket: TLSSocket, options: TlsServerOptions): void {
    const key = keyOf(socket)
    const problem = certificateProblem(socket, options)
    if (problem !== null) {
      const handshake = this.#handshaking.get(key)
      if (handshake !== undefined) handshake.refusal = { kind: 'certificate', reason: problem }
      socket.on('error', () => undefined)
      socket.destroy()
      return
    }
    this.#handshaking.delete(key)
    // Each renegotiation costs a handshake on this single thread. ZooKeeper forbids it too.
    socket.disableRenegotiation()
    this.#onSocket(socket, tlsSessionOf(socket))
  }
}

/** @returns why the client's certificate is not accepted; null when it is, or when none is required */
function certificateProblem(socket: TLSSocket, options: TlsServerOptions): string | null {
  if (options.clientAuth === 'none') return null
  const certificate = socket.getPeerX509Certificate()
  if (certificate === undefined) return options.clientAuth === 'want' ? null : 'sent no certificate'
  if (!socket.authorized) return `sent a certificate that is not accepted (${String(socket.authorizationError)})`
  const host = plainHost(socket.remoteAddress)
  if (options.verifiesClientAddress && certificate.checkIP(host) === undefined) {
    return `sent a certificate that does not contain its address ${host}`
  }
  return null
}

function refusalOf(error: Error, socket: TLSSocket): Pick<TlsRefusal, 'kind' | 'reason'> {
  const verdict: unknown = socket.authorizationError // declared as Error, but Node sets a string code
  if (typeof verdict === 'string') {
    return { kind: 'certificate', reason: `sent a certificate that is not accepted (${verdict})` }
  }
  const code = 'code' in error ? error.code : ''
  if (code === 'ERR_TLS_HANDSHAKE_TIMEOUT')
    return { kind: 'timeout', reason: 'did not finish the TLS handshake in time' }
  if (code === 'ERR_SSL_WRONG_VERSION_NUMBER' || code === 'ERR_SSL_HTTP_REQUEST' || isNotTlsRecord(code)) {
    return { kind: 'plaintext', reason: 'does not speak TLS, but this port requires it' }
  }
  if (code === 'ECONNRESET') return { kind: 'gone', reason: 'closed the connection during the TLS handshake' }
  const what = explainTlsError(error)?.what ?? error.message
  return { kind: 'handshake', reason: `failed the TLS handshake: ${what}` }
}

/** OpenSSL errors for input that is not a TLS record. */
function isNotTlsRecord(code: unknown): boolean {
  return code === 'ERR_SSL_PACKET_LENGTH_TOO_LONG' || code === 'ERR_SSL_HTTPS_PROXY_REQUEST'
}

function keyOf(socket: Socket): string {
  return `${socket.remoteAddress} ${socket.remotePort}`
}
