import { DecodeError, type ByteReader, type ByteWriter } from '../../../base/kernel/bytes.ts'
import {
  PASSWORD_SIZE_BYTES,
  readConnectRequest,
  writeConnectResponse,
  type ConnectRequest,
} from '../../../protocol/wire/connect.ts'
import { OpCode } from '../../../protocol/wire/op-code.ts'
import { encodeCommand, NO_IDS } from '../../tree/command.ts'
import { encodeCreateSession } from '../../tree/operations/create-session.ts'
import type { ServerSettings } from '../settings.ts'
import type { ClientSideParts } from './client-side-parts.ts'
import type { HandshakeKind } from './connection-throttle.ts'
import { LocalSession } from './local-sessions.ts'

const NO_PASSWORD = Buffer.alloc(PASSWORD_SIZE_BYTES)

/** Reasons to close a connection without answering its first frame. */
type HandshakeRefusal = 'not serving' | 'malformed' | 'throttled' | 'ahead of this server' | 'no local sessions'

/** `asked`: the service will answer later; `local` and `refused`: this server has decided. */
type HandshakeAnswer = 'asked' | 'local' | 'refused'

/**
 * One client's request for a session, from its first frame to the answer. A new session is created by a replicated
 * command. For an existing one, the leader checks that it is alive and verifies the password. Until then nothing
 * changes, so naming another client's session does not affect it. Local sessions are handled by this server alone.
 */
export class Handshake {
  readonly timeoutMs: number
  sessionHigh: number
  sessionLow: number
  /** Identifies the service's answer to this handshake. */
  requestNumber = 0
  /** This server is in read-only mode. */
  readonly isReadOnly: boolean
  readonly #kind: HandshakeKind
  readonly #password: Uint8Array
  readonly #request: ConnectRequest

  private constructor(request: ConnectRequest, kind: HandshakeKind, settings: ServerSettings, isReadOnly: boolean) {
    this.isReadOnly = isReadOnly
    this.#request = request
    this.#kind = kind
    this.timeoutMs = Math.min(
      Math.max(request.timeoutMs, settings.sessions.minSessionTimeoutMs),
      settings.sessions.maxSessionTimeoutMs,
    )
    this.sessionHigh = request.sessionHigh
    this.sessionLow = request.sessionLow
    this.#password = kind === 'renewed' ? (request.password ?? Buffer.alloc(0)) : Buffer.alloc(PASSWORD_SIZE_BYTES)
  }

  /** Decodes a connection's first frame and makes the checks that need only this server. */
  static open(from: ByteReader, parts: ClientSideParts): Handshake | HandshakeRefusal {
    const { service, settings } = parts
    if (service.clientAccess === 'none') return 'not serving'
    let request: ConnectRequest
    try {
      request = readConnectRequest(from)
    } catch (error) {
      if (error instanceof DecodeError) return 'malformed'
      throw error
    }
    const isReadOnly = service.clientAccess === 'read-only'
    if (isReadOnly && request.readOnly !== true) return 'not serving'
    const kind = kindOf(request, parts)
    if (isReadOnly && kind === 'newGlobal') return 'no local sessions'
    // Only a leader could tell whether a global session is still alive.
    if (isReadOnly && kind === 'renewed' && parts.localSessions.get(request.sessionHigh, request.sessionLow) === null) {
      return 'not serving'
    }
    if (!parts.connectionThrottle.admits(kind, parts.nowMs())) return 'throttled'
    // The client has seen a newer state than this server's, so it must not read older data here.
    if (request.lastZxidSeen > service.tree.lastZxid) return 'ahead of this server'
    return new Handshake(request, kind, settings, isReadOnly)
  }

  /** Requests the session. Call it again if the random id of a new session was in use. */
  submit(parts: ClientSideParts, connection: number): HandshakeAnswer {
    const { service, settings, localSessions } = parts
    switch (this.#kind) {
      case 'newLocal':
        do this.#draw(parts)
        while (!service.tree.sessions.isFree(this.sessionHigh, this.sessionLow) || !this.#keepLocally(parts))
        return 'local'
      case 'newGlobal':
        this.requestNumber = service.nextRequestNumber()
        this.#draw(parts)
        service.submit(
          createSessionCommand(
            { origin: settings.id, connection, requestNumber: this.requestNumber },
            { high: this.sessionHigh, low: this.sessionLow, timeoutMs: this.timeoutMs, password: this.#password },
          ),
        )
        return 'asked'
      case 'renewed': {
        const own = localSessions.get(this.sessionHigh, this.sessionLow)
        if (own !== null) {
          return localSessions.attach(own, this.#password, this.timeoutMs, parts.nowMs()) ? 'local' : 'refused'
        }
        this.requestNumber = service.nextRequestNumber()
        service.attach({
          requestNumber: this.requestNumber,
          sessionHigh: this.sessionHigh,
          sessionLow: this.sessionLow,
          password: this.#password,
          timeoutMs: this.timeoutMs,
          connection,
        })
        return 'asked'
      }
    }
  }

  writeAccepted(out: ByteWriter): void {
    writeConnectResponse(out, {
      protocolVersion: 0,
      timeoutMs: this.timeoutMs,
      sessionHigh: this.sessionHigh,
      sessionLow: this.sessionLow,
      password: this.#password,
      readOnly: this.#readOnly,
    })
  }

  /** The response is the same for a wrong password and an expired session. */
  writeRefused(out: ByteWriter): void {
    writeConnectResponse(out, {
      protocolVersion: 0,
      timeoutMs: 0,
      sessionHigh: 0,
      sessionLow: 0,
      password: NO_PASSWORD,
      readOnly: this.#readOnly,
    })
  }

  /** Draws a random id and password. They must be unpredictable: together they give access to the session. */
  #draw({ fill, settings }: ClientSideParts): void {
    const id = Buffer.alloc(8)
    fill(id)
    id[0] = settings.id
    this.sessionHigh = id.readInt32BE(0)
    this.sessionLow = id.readInt32BE(4)
    fill(this.#password)
  }

  #keepLocally(parts: ClientSideParts): boolean {
    const session = new LocalSession(this.sessionHigh, this.sessionLow, this.#password, this.timeoutMs)
    return parts.localSessions.add(session, parts.nowMs())
  }

  /** Clients before 3.4 do not expect this flag. */
  get #readOnly(): boolean | null {
    return this.#request.readOnly === null ? null : this.isReadOnly
  }
}

/** A standalone server has no replication to avoid, so its sessions are always stored on disk, as in Apache. */
function kindOf(request: ConnectRequest, { service, settings }: ClientSideParts): HandshakeKind {
  if (request.sessionHigh !== 0 || request.sessionLow !== 0) return 'renewed'
  return settings.sessions.localSessionsEnabled && service.mode !== 'standalone' ? 'newLocal' : 'newGlobal'
}

/** The command that creates a global session, or upgrades a local one. */
export function createSessionCommand(
  requester: { readonly origin: number; readonly connection: number; readonly requestNumber: number },
  session: {
    readonly high: number
    readonly low: number
    readonly timeoutMs: number
    readonly password: Uint8Array
  },
): Buffer {
  const fields = {
    flags: 0,
    ...requester,
    type: OpCode.createSession,
    sessionHigh: session.high,
    sessionLow: session.low,
    cxid: 0,
    ids: NO_IDS,
  }
  return encodeCommand(fields, encodeCreateSession(session))
}
