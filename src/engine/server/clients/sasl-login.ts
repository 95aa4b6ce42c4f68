import { DecodeError, type ByteReader } from '../../../base/kernel/bytes.ts'
import { WireError } from '../../../protocol/wire/wire-error.ts'
import { CLIENT_DIGEST } from '../../../protocol/sasl/digest-proof.ts'
import { DigestServer } from '../../../protocol/sasl/digest-server.ts'
import { shownUser } from '../../../protocol/sasl/shown-user.ts'
import { SASL_ALIAS } from '../../tree/access/credentials.ts'
import type { ServerSettings } from '../settings.ts'
import type { Caller } from './caller.ts'

/** The answer to one SASL packet. */
interface SaslAnswer {
  /** Any error closes the connection after the reply. */
  readonly error: number
  readonly token: Uint8Array | null
  /** Why the login failed, for the log; completes a sentence whose subject is the client. Null: it did not fail. */
  readonly refusal: string | null
}

interface SaslLoginParts {
  readonly settings: ServerSettings
  readonly fill: (bytes: Uint8Array) => void
}

const SUPER_USER = 'super'

/**
 * The SASL login of one connection. The client sends an empty token, gets a challenge, and sends its response.
 *
 * Source: ZooKeeperServer.processSasl, SaslServerCallbackHandler (Apache ZooKeeper 3.8).
 */
export class SaslLogin {
  readonly #settings: ServerSettings
  readonly #fill: (bytes: Uint8Array) => void
  readonly #caller: Caller
  #exchange: DigestServer | null = null

  constructor({ settings, fill }: SaslLoginParts, caller: Caller) {
    this.#settings = settings
    this.#fill = fill
    this.#caller = caller
  }

  take(token: Uint8Array): SaslAnswer {
    const { saslUsers } = this.#settings
    // As in Apache, a server without users answers without an error, and the identity of the client does not change.
    if (saslUsers === null) return { error: WireError.ok, token: null, refusal: null }
    if (this.#exchange === null) {
      // As in Apache, the content of the first token does not matter.
      this.#exchange = this.#open(saslUsers)
      return { error: WireError.ok, token: this.#exchange.challenge, refusal: null }
    }
    const verdict = this.#exchange.judge(token)
    if (verdict.kind === 'refused') {
      const name = verdict.user === null ? '' : ` (user ${shownUser(verdict.user)})`
      return this.#refuse(`${verdict.reason}${name}`)
    }
    if (!this.#identify(verdict.user)) return this.#refuse('has too many identities')
    return { error: WireError.ok, token: verdict.token, refusal: null }
  }

  #open(users: ReadonlyMap<string, string>): DigestServer {
    const { superPassword } = this.#settings.security.sasl
    return new DigestServer({
      names: CLIENT_DIGEST,
      entropy: { fill: this.#fill },
      passwordOf: (user) => (user === SUPER_USER ? superPassword : null) ?? users.get(user) ?? null,
    })
  }

  /** @returns false if the ids would no longer fit into a command */
  #identify(user: string): boolean {
    const { superUsers, sharedUser } = this.#settings.security.sasl
    const isAdded = this.#caller.addProved({ scheme: 'sasl', id: user }, superUsers.includes(user))
    return isAdded && (sharedUser === null || this.#caller.addProved({ scheme: SASL_ALIAS, id: sharedUser }))
  }

  #refuse(refusal: string): SaslAnswer {
    return { error: this.#errorOfFailure, token: null, refusal }
  }

  get #errorOfFailure(): number {
    const { requiredSchemes, sasl } = this.#settings.security
    if (requiredSchemes.includes('sasl')) return WireError.sessionClosedRequireSaslAuth
    return sasl.allowsFailure ? WireError.ok : WireError.authFailed
  }
}

/**
 * @param from positioned at the record of a SASL request
 *
 * @returns null for a null or malformed token
 */
export function readSaslToken(from: ByteReader): Buffer | null {
  try {
    return from.buffer('sasl.token')
  } catch (error) {
    if (error instanceof DecodeError) return null
    throw error
  }
}
