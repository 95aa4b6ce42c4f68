import type { Entropy } from '../../base/kernel/ports.ts'
import { digestProof, isSameProof, NONCE_COUNT, newNonce, type DigestFacts, type DigestNames } from './digest-proof.ts'
import { onlyValue, quoted, readDirectives, type Directives } from './directives.ts'

interface DigestServerOptions {
  readonly names: DigestNames
  /** @returns null for an unknown user */
  readonly passwordOf: (user: string) => string | null
  readonly entropy: Entropy
}

type DigestVerdict =
  | {
      readonly kind: 'accepted'
      readonly user: string
      /** Text that the client chose and that its proof covers; null if it sent none. */
      readonly authorizationId: string | null
      /** Proves to the client that the server knows the password. */
      readonly token: Uint8Array
    }
  | {
      readonly kind: 'refused'
      /** Completes a sentence whose subject is the client. Contains no secret and nothing that the client sent. */
      readonly reason: string
      /** As the client sent it; null if the message is malformed. */
      readonly user: string | null
    }

const RESPONSE_SIZE_MAX_BYTES = 4096

/** The server's side of one DIGEST-MD5 login: a challenge, then a verdict on the response. Source: RFC 2831. */
export class DigestServer {
  /** The first token of the server. Its nonce is valid for one response. */
  readonly challenge: Uint8Array
  readonly #options: DigestServerOptions
  #nonce: string | null

  constructor(options: DigestServerOptions) {
    this.#options = options
    this.#nonce = newNonce(options.entropy)
    // Apache ZooKeeper sends the same directives in this order.
    this.challenge = Buffer.from(
      `realm=${quoted(options.names.realm)},nonce=${quoted(this.#nonce)},charset=utf-8,algorithm=md5-sess`,
    )
  }

  judge(response: Uint8Array): DigestVerdict {
    const nonce = this.#nonce
    this.#nonce = null
    if (nonce === null) return refused('sent a second response to one challenge')
    if (response.length > RESPONSE_SIZE_MAX_BYTES) return refused('sent a response that is too long')
    const sent = readDirectives(Buffer.from(response).toString('latin1'))
    const facts = sent === null ? null : this.#factsOf(sent)
    const proof = sent === null ? null : onlyValue(sent, 'response')
    if (facts === null || proof === null) return refused('sent a malformed response')
    if (facts.nonce !== nonce) return refused('answered another challenge', facts.user)
    const password = this.#options.passwordOf(facts.user)
    // An unknown user takes as long as a wrong password.
    const isProved = isSameProof(digestProof('client', { ...facts, password: password ?? '' }), proof)
    if (password === null) return refused('named an unknown user', facts.user)
    if (!isProved) return refused('used a wrong password', facts.user)
    const token = Buffer.from(`rspauth=${digestProof('server', { ...facts, password })}`)
    return { kind: 'accepted', user: facts.user, authorizationId: facts.authorizationId, token }
  }

  /** @returns null if a directive is missing, repeated or has another value than the exchange requires */
  #factsOf(sent: Directives): Omit<DigestFacts, 'password'> | null {
    const { protocol, realm } = this.#options.names
    const charset = sent.has('charset') ? onlyValue(sent, 'charset')?.toLowerCase() : 'latin1'
    if (charset !== 'utf-8' && charset !== 'latin1') return null
    const text = (name: string): string | null => {
      const value = onlyValue(sent, name)
      return value === null || charset === 'latin1' ? value : Buffer.from(value, 'latin1').toString('utf8')
    }
    const user = text('username')
    const nonce = onlyValue(sent, 'nonce')
    const clientNonce = onlyValue(sent, 'cnonce')
    const uri = onlyValue(sent, 'digest-uri')
    const hasFixedValues =
      text('realm') === realm &&
      onlyValue(sent, 'nc') === NONCE_COUNT &&
      (!sent.has('qop') || onlyValue(sent, 'qop') === 'auth') &&
      uri?.toLowerCase() === `${protocol}/${realm}`.toLowerCase()
    if (!hasFixedValues || !user || nonce === null || !clientNonce) return null
    const authorizationId = text('authzid')
    if (sent.has('authzid') && authorizationId === null) return null
    return { user, realm, nonce, clientNonce, uri, authorizationId }
  }
}

function refused(reason: string, user: string | null = null): DigestVerdict {
  return { kind: 'refused', reason, user }
}
