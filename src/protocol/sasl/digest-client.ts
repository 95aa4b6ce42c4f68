import type { Entropy } from '../../base/kernel/ports.ts'
import { digestProof, isSameProof, NONCE_COUNT, newNonce, type DigestFacts, type DigestNames } from './digest-proof.ts'
import { onlyValue, quoted, readDirectives } from './directives.ts'

/** A user name with its password. Never print it. */
export interface SaslLogin {
  readonly user: string
  readonly password: string
}

interface DigestClientOptions {
  readonly names: DigestNames
  readonly login: SaslLogin
  readonly entropy: Entropy
  /** Text that the proof covers, so that nobody can change it; absent: none. */
  readonly authorizationId?: string
}

/** The client's side of one DIGEST-MD5 login. The first token of the client is empty. Source: RFC 2831. */
export class DigestClient {
  readonly #options: DigestClientOptions
  #facts: DigestFacts | null = null

  constructor(options: DigestClientOptions) {
    this.#options = options
  }

  /** @returns the token that proves the password; null if the challenge is not one that this client can answer */
  respond(challenge: Uint8Array): Uint8Array | null {
    const { names, login, entropy, authorizationId = null } = this.#options
    const sent = readDirectives(Buffer.from(challenge).toString('latin1'))
    const nonce = sent === null ? null : onlyValue(sent, 'nonce')
    if (sent === null || nonce === null || onlyValue(sent, 'algorithm') !== 'md5-sess') return null
    const offered = (onlyValue(sent, 'qop') ?? 'auth').split(',').map((quality) => quality.trim())
    if (!offered.includes('auth')) return null
    const realms = sent.get('realm') ?? []
    const realm = realms.includes(names.realm) ? names.realm : (realms[0] ?? '')
    const uri = `${names.protocol}/${names.realm}`
    const facts = { ...login, realm, nonce, clientNonce: newNonce(entropy), uri, authorizationId }
    this.#facts = facts
    return Buffer.from(
      [
        'charset=utf-8',
        `username=${quoted(login.user)}`,
        `realm=${quoted(realm)}`,
        `nonce=${quoted(nonce)}`,
        `nc=${NONCE_COUNT}`,
        `cnonce=${quoted(facts.clientNonce)}`,
        `digest-uri=${quoted(uri)}`,
        'maxbuf=65536',
        `response=${digestProof('client', facts)}`,
        'qop=auth',
        ...(authorizationId === null ? [] : [`authzid=${quoted(authorizationId)}`]),
      ].join(','),
    )
  }

  /** @param token the last token of the server */
  isServerProved(token: Uint8Array): boolean {
    const sent = readDirectives(Buffer.from(token).toString('latin1'))
    const proof = sent === null ? null : onlyValue(sent, 'rspauth')
    return this.#facts !== null && proof !== null && isSameProof(digestProof('server', this.#facts), proof)
  }
}
