import { createHash } from 'node:crypto'
import { DecodeError, type ByteReader } from '../../../base/kernel/bytes.ts'
import { readAuthRequest } from '../../../protocol/wire/auth.ts'
import { NO_IDS, tryEncodeIds } from '../../tree/command.ts'
import type { AuthId } from '../../tree/access/credentials.ts'
import type { DigestSettings } from '../../../config/zoocfg/settings/security-settings.ts'

/** A connection with this id bypasses all access lists. */
const SUPER: AuthId = { scheme: 'super', id: '' }

/**
 * The identities of one connection: its address from the start, and those it proves later. Identities are never
 * removed.
 */
export class ClientIdentities {
  /** For access checks of reads; always the same array. */
  readonly ids: readonly AuthId[]
  /** For commands. */
  encoded: Buffer
  readonly #address: string
  readonly #digest: DigestSettings | null
  readonly #ids: AuthId[]

  /** @param digest null: the digest scheme is disabled */
  constructor(address: string, digest: DigestSettings | null) {
    this.#address = address
    this.#digest = digest
    this.#ids = [{ scheme: 'ip', id: address }]
    this.ids = this.#ids
    this.encoded = tryEncodeIds(this.#ids) ?? NO_IDS
  }

  get isSuper(): boolean {
    return this.#ids.includes(SUPER)
  }

  hasAnyOf(schemes: readonly string[]): boolean {
    return this.#ids.some(({ scheme }) => schemes.includes(scheme))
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
    let identity: AuthId | null = null
    try {
      const { scheme, auth } = readAuthRequest(from)
      identity = this.#identityOf(scheme, auth)
    } catch (error) {
      if (!(error instanceof DecodeError)) throw error
    }
    if (identity === null || !this.add(identity)) return false
    const isSuper = identity.scheme === 'digest' && identity.id === this.#digest?.superDigest
    return !isSuper || this.add(SUPER)
  }

  /**
   * Adds an id that is already proven, for example by TLS.
   *
   *
   * @returns false if the ids would no longer fit into a command
   */
  add(identity: AuthId): boolean {
    if (this.#ids.some(({ scheme, id }) => scheme === identity.scheme && id === identity.id)) return true
    const encoded = tryEncodeIds([...this.#ids, identity])
    if (encoded === null) return false
    this.#ids.push(identity)
    this.encoded = encoded
    return true
  }

  /** Lets the connection bypass all access lists. */
  addSuper(): boolean {
    return this.add(SUPER)
  }

  /**
   * The identity that an auth packet proves, by scheme:
   *
   * - `digest`: the data is `user:password`. Any pair is accepted; ACLs compare its hash.
   * - `ip`: adds nothing, because every connection already has its address.
   * - `x509`: repeats the subject of the TLS client certificate.
   *
   * Source: DigestAuthenticationProvider, IPAuthenticationProvider, X509AuthenticationProvider (Apache ZooKeeper 3.9).
   */
  #identityOf(scheme: string | null, auth: Uint8Array | null): AuthId | null {
    if (auth === null) return null
    switch (scheme) {
      case 'digest': {
        if (this.#digest === null) return null
        return { scheme: 'digest', id: digestOf(Buffer.from(auth).toString('utf8'), this.#digest.algorithm) }
      }
      case 'ip':
        return { scheme: 'ip', id: this.#address }
      case 'x509':
        return this.#ids.find((id) => id.scheme === 'x509') ?? null
      default:
        return null
    }
  }
}

/**
 * @param text `user:password`; without a colon, all of it is the user name and is hashed as it is
 *
 * @param algorithm a name known to node:crypto
 */
export function digestOf(text: string, algorithm = 'sha1'): string {
  const colon = text.indexOf(':')
  const user = colon === -1 ? text : text.slice(0, colon)
  return `${user}:${createHash(algorithm).update(text, 'utf8').digest('base64')}`
}

/** Removes the IPv6 prefix of a mapped IPv4 address, to match the form used in ACLs and logs. */
export function plainAddress(remoteHost: string): string {
  return remoteHost.startsWith('::ffff:') ? remoteHost.slice('::ffff:'.length) : remoteHost
}
