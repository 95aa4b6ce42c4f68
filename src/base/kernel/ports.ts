/**
 * Interfaces to the outside world: clock, disk, network, randomness. `io/` implements them for production and `sim/`
 * for simulation; the code that uses them is the same. They take callbacks instead of promises because they are on the
 * hot path. A callback never runs before the call that received it has returned.
 */

export interface Timer {
  cancel(): void
}

export interface Clock {
  /** Monotonic milliseconds with a fraction, from an arbitrary start. */
  nowMs(): number
  /** Whole milliseconds of wall time since 1970. */
  wallMs(): number
  setTimer(delayMs: number, onFire: () => void): Timer
  /**
   * Runs the callback after the input that has already arrived is read, so that replies to one turn's requests leave in
   * one write.
   */
  afterTurn(callback: () => void): void
}

/** Fills a buffer with unpredictable bytes, for session ids and passwords. */
export interface Entropy {
  fill(bytes: Uint8Array): void
}

export interface OpenFile {
  /** Writes all of `bytes` at `position`. The data is durable only after a `sync` that started later has finished. */
  write(bytes: Uint8Array, position: number, onDone: (error: Error | null) => void): void
  /** fdatasync: flushes the data and the metadata needed to read it back. */
  sync(onDone: (error: Error | null) => void): void
  /** `write` followed by `sync`, in one step. */
  writeAndSync(bytes: Uint8Array, position: number, onDone: (error: Error | null) => void): void
  /** Blocks the event loop for a whole flush. Only for startup and for tests of single steps. */
  writeAndSyncNow(bytes: Uint8Array, position: number): void
  /** Sets the file length; new bytes read as zero. Blocks. */
  resizeNow(sizeBytes: number): void
  /** Blocks. The caller must have no write in progress. */
  closeNow(): void
}

/**
 * Files, by full path. The blocking calls are for startup, segment changes and shutdown. Failures are ZktuneErrors
 * (`DiskFailed`) that name the path, thrown or passed to the callback.
 *
 * Creating, renaming or removing a file is durable only after `syncFolder` on its folder. The simulated disk loses the
 * change otherwise.
 */
export interface Disk {
  /** Names in a folder, sorted; empty when the folder does not exist. */
  list(folder: string): string[]
  exists(path: string): boolean
  /** Also creates missing parents. All of them are durable when the call returns. */
  makeFolder(folder: string): void
  sizeBytes(path: string): number
  /** The whole file, or `length` bytes from `position` (fewer at the end of the file). */
  read(path: string, position?: number, length?: number): Buffer
  /** Opens for writing; creates the file when it does not exist. */
  open(path: string): OpenFile
  rename(from: string, to: string): void
  remove(path: string): void
  syncFolder(folder: string): void
}

export interface ConnectionHandler {
  /** @param bytes buffer valid only during the call */
  onData(bytes: Buffer): void
  /** Called when the buffered bytes are sent after `write` returned false. */
  onDrain(): void
  /** Called once, whichever side closed. @param error null when the connection ended cleanly */
  onClose(error: Error | null): void
}

export interface Connection {
  /** Handles incoming data. Set it in the callback that announces the connection, before that callback returns. */
  handler: ConnectionHandler
  readonly remoteHost: string
  readonly remotePort: number
  /** The negotiated TLS session; null for a connection without TLS. */
  readonly tls: TlsSession | null
  /**
   * The connection uses `bytes` until `bufferedBytes` is 0.
   *
   * @returns false when the caller should wait for `onDrain`
   */
  write(bytes: Uint8Array): boolean
  /** Bytes accepted by `write` that the operating system has not taken yet. */
  readonly bufferedBytes: number
  /** Stops calls of `onData` until `resume`. The sender slows down when its TCP window is full. */
  pause(): void
  resume(): void
  /** Sends the buffered bytes, then closes. */
  end(): void
  /** Closes immediately and discards the buffered bytes. */
  destroy(): void
}

export interface TlsSession {
  readonly protocol: TlsVersion
  /** IANA name: `TLS_AES_256_GCM_SHA384`. */
  readonly cipher: string
  /** The peer's verified certificate as DER; null when it sent none. */
  readonly peerCertificate: Uint8Array | null
}

export type TlsVersion = 'TLSv1.2' | 'TLSv1.3'

/** A private key with its certificate chain. */
export interface TlsIdentity {
  /** PKCS#8 or the key type's traditional format, as PEM; not encrypted. */
  readonly keyPem: string
  /** The server's or client's own certificate first, then the intermediates up to a root, as PEM. */
  readonly chainPem: string
}

/** TLS settings shared by servers and clients. */
export interface TlsParameters {
  /** Trusted CA certificates for the peer, as PEM; null uses the platform's default roots. */
  readonly authorityPem: string | null
  readonly minVersion: TlsVersion
  readonly maxVersion: TlsVersion
  /** OpenSSL names in order of preference; null uses the platform's default list. */
  readonly ciphers: readonly string[] | null
}

/**
 * - `tls`: accepts only TLS
 * - `either`: the first bytes decide between TLS and plaintext
 */
type TlsMode = 'tls' | 'either'

export interface TlsServerOptions extends TlsParameters {
  readonly identity: TlsIdentity
  /** `want`: a client may connect without a certificate, but not with an untrusted one. */
  readonly clientAuth: 'need' | 'want' | 'none'
  /** Whether a client's certificate must name the client's IP address. */
  readonly verifiesClientAddress: boolean
  readonly mode: TlsMode
  /** Only for `either`: a client that has sent nothing after this time is treated as plaintext. */
  readonly detectionTimeoutMs: number
  readonly handshakeTimeoutMs: number
  /** Limit on handshakes in progress; further clients are closed immediately. */
  readonly handshakesMax: number
  /** At the limit, closes the client whose handshake takes longest instead of the new one. Absent means false. */
  readonly dropsOldest?: boolean
}

export interface TlsClientOptions extends TlsParameters {
  /** Null: the client sends no certificate. */
  readonly identity: TlsIdentity | null
  /** Whether the server's certificate must name the host of the connection. */
  readonly verifiesHost: boolean
}

/** A connection that a TLS listener closed before announcing it. */
export interface TlsRefusal {
  readonly kind: 'plaintext' | 'handshake' | 'certificate' | 'timeout' | 'limit' | 'gone'
  readonly remoteHost: string
  /** Completes a sentence whose subject is the client. */
  readonly reason: string
}

export interface Listener {
  readonly port: number
  /** TLS handshakes in progress. */
  readonly handshakes: number
  /** Replaces the TLS options for new connections. Only for a listener that was opened with TLS. */
  setTls(options: TlsServerOptions): void
  /** Stops accepting; open connections stay open. */
  close(onClosed: () => void): void
}

export interface ListenOptions {
  readonly host: string
  /** 0 uses any free port. */
  readonly port: number
  /** Null uses the operating system's default. */
  readonly backlog: number | null
  /** Whether TCP keepalive is on; absent means off. */
  readonly keepsAlive?: boolean
  /** Absent: no TLS. With TLS, a connection is announced after its handshake. */
  readonly tls?: TlsServerOptions
  /** Called for connections that TLS setup rejected. */
  readonly onTlsRefusal?: (refusal: TlsRefusal) => void
}

export interface ConnectTo {
  readonly host: string
  readonly port: number
  /** Limit for connecting, including the TLS handshake. */
  readonly timeoutMs: number
  /** Whether TCP keepalive is on; absent means off. */
  readonly keepsAlive?: boolean
  /** Absent: no TLS. */
  readonly tls?: TlsClientOptions
}

export interface Network {
  /** @param onListening receives the listener, or a ZktuneError (`PortInUse`, `CannotListen`) */
  listen(
    options: ListenOptions,
    onConnection: (connection: Connection) => void,
    onListening: (result: Listener | Error) => void,
  ): void
  /**
   * @param onConnected receives the connection, or a ZktuneError (`CannotConnect`)
   * @returns a handle that cancels the attempt, so that `onConnected` is not called; it has no effect afterwards
   */
  connect(to: ConnectTo, onConnected: (result: Connection | Error) => void): { cancel(): void }
}

/** Facts about the machine and the process for administrators. */
export interface Host {
  /** Constant while the process runs; names and order match the `envi` command. */
  readonly properties: ReadonlyMap<string, string>
  /** The process's heap: unused bytes, current size and maximum size. */
  memory(): { readonly freeBytes: number; readonly totalBytes: number; readonly maxBytes: number }
  /** Null when the system does not report it. */
  openFiles(): number | null
  openFilesMax(): number | null
}

export type HttpHandler = (request: Request) => Response | Promise<Response>

export interface HttpOptions {
  readonly host: string
  /** 0 uses any free port. */
  readonly port: number
  /** A connection without traffic for this long is closed. */
  readonly idleTimeoutMs: number
  /** Absent: HTTP without TLS. */
  readonly tls?: TlsServerOptions
  /** Called for connections that TLS setup rejected. */
  readonly onTlsRefusal?: (refusal: TlsRefusal) => void
}

export interface HttpListener {
  readonly port: number
  /** Also closes open connections. */
  close(onClosed: () => void): void
}

/**
 * Serves requests with the types of the Fetch standard. Promises are acceptable because HTTP is not on the hot path.
 */
export interface Http {
  /** @throws ZktuneError PortInUse, CannotListen */
  serve(options: HttpOptions, handler: HttpHandler): Promise<HttpListener>
}
