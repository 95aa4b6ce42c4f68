import type { ByteReader } from '../../../base/kernel/bytes.ts'
import { COMMAND_FLAG } from '../../tree/command.ts'
import type { AuthId } from '../../tree/access/credentials.ts'
import type { Reader } from '../../tree/operations/reads.ts'
import type { Watcher } from '../../tree/watches/watch-index.ts'
import type { ServerSettings } from '../settings.ts'
import { ClientIdentities } from './client-auth.ts'
import { commandFlagsOf } from './command-flags.ts'

/** The identity and session with which a connection's requests run, both for reads and for commands. */
export class Caller implements Reader {
  isSuper = false
  readonly skipAcl: boolean
  sessionHigh = 0
  sessionLow = 0
  readonly watcher: Watcher
  /** False until the client has authenticated with a required scheme; until then it may do nothing else. */
  isAdmitted: boolean
  /** True for a local session, which only this server knows. */
  isLocal = false
  /** True if a server in read-only mode created the session; it may change nothing. */
  isReadOnly = false
  /** The header of the next command. Only the fields that differ between commands are set each time. */
  readonly command
  readonly #requiredSchemes: readonly string[]
  readonly #identities: ClientIdentities

  /**
   * @param address the client's address
   *
   * @param connection this server's number for the connection
   *
   * @param watcher receives the events of watches that the connection sets
   */
  constructor(settings: ServerSettings, address: string, connection: number, watcher: Watcher) {
    const { skipAcl, digest, requiredSchemes } = settings.security
    this.skipAcl = skipAcl
    this.watcher = watcher
    this.#requiredSchemes = requiredSchemes
    this.#identities = new ClientIdentities(address, digest)
    this.command = {
      flags: flagsOf(settings),
      origin: settings.id,
      type: 0,
      requestNumber: 0,
      connection,
      sessionHigh: 0,
      sessionLow: 0,
      cxid: 0,
      ids: this.#identities.encoded,
    }
    this.isAdmitted = this.#mayAsk()
  }

  get ids(): readonly AuthId[] {
    return this.#identities.ids
  }

  setSession(high: number, low: number, isLocal: boolean): void {
    this.sessionHigh = this.command.sessionHigh = high
    this.sessionLow = this.command.sessionLow = low
    this.isLocal = isLocal
    if (isLocal) this.command.flags |= COMMAND_FLAG.localSession
  }

  /** The session was upgraded to a global one. */
  onUpgraded(): void {
    this.isLocal = false
    this.command.flags &= ~COMMAND_FLAG.localSession
  }

  /**
   * Handles an auth packet.
   *
   *
   * @param from positioned at the request record
   *
   * @returns false if authentication fails: the server answers AUTHFAILED and closes
   */
  authenticate(from: ByteReader): boolean {
    const isProved = this.#identities.authenticate(from)
    this.#onIdentities()
    return isProved
  }

  /**
   * Adds an id that is already proven, such as the subject of a TLS client certificate (scheme `x509`).
   *
   *
   * @param isSuper also lets the connection bypass all access lists
   *
   * @returns false if the ids would no longer fit into a command
   */
  addProved(identity: AuthId, isSuper = false): boolean {
    const isAdded = this.#identities.add(identity) && (!isSuper || this.#identities.addSuper())
    this.#onIdentities()
    return isAdded
  }

  #onIdentities(): void {
    this.command.ids = this.#identities.encoded
    this.isSuper = this.#identities.isSuper
    if (this.isSuper) this.command.flags |= COMMAND_FLAG.super
    this.isAdmitted = this.#mayAsk()
  }

  #mayAsk(): boolean {
    return this.#requiredSchemes.length === 0 || this.#identities.hasAnyOf(this.#requiredSchemes)
  }
}

function flagsOf({ security, tree, secureClient }: ServerSettings): number {
  return (
    (secureClient === null ? 0 : COMMAND_FLAG.x509) |
    (security.sasl.isRegistered ? COMMAND_FLAG.sasl : 0) |
    (security.skipAcl ? COMMAND_FLAG.skipAcl : 0) |
    commandFlagsOf(tree)
  )
}
