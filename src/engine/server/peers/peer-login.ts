/**
 * SASL between servers (DIGEST-MD5). The server that connects sends an empty token, gets a challenge, proves that it
 * knows the password, and gets a proof that the other server knows it, too. Only then do both send their hello.
 *
 * Both ids are part of the proof, so that it is valid for no other pair of servers.
 */
import type { Entropy } from '../../../base/kernel/ports.ts'
import { DigestClient, type SaslLogin } from '../../../protocol/sasl/digest-client.ts'
import { QUORUM_DIGEST } from '../../../protocol/sasl/digest-proof.ts'
import { DigestServer } from '../../../protocol/sasl/digest-server.ts'
import { shownUser } from '../../../protocol/sasl/shown-user.ts'
import type { PeerSasl } from '../settings.ts'
import type { PeerLink } from './peer-link.ts'
import type { PeerMessage } from './peer-message.ts'

const NOTHING = Buffer.alloc(0)
const IDS = /^server (\d+) to server (\d+)$/
/** A user with such a name belongs to one server. */
const OWN_USER = /^server\.(\d+)$/

interface OutgoingLogin {
  readonly login: SaslLogin
  readonly entropy: Entropy
  /** Ids of this server and of the one to which it connects. */
  readonly self: number
  readonly peer: number
}

/** Logs in to another server, or fails the link. @param onLoggedIn the other server has proved that it knows the password */
export function logIn(link: PeerLink, { login, entropy, self, peer }: OutgoingLogin, onLoggedIn: () => void): void {
  const authorizationId = `server ${self} to server ${peer}`
  const exchange = new DigestClient({ names: QUORUM_DIGEST, login, entropy, authorizationId })
  let hasResponded = false
  const send = (token: Uint8Array): void => {
    link.write({ kind: 'loginStep', token: Buffer.from(token) })
    link.flush()
  }
  link.onMessage = (message) => {
    if (message.kind !== 'loginStep') return link.fail('it does not take part in the SASL login')
    if (hasResponded) {
      if (!exchange.isServerProved(message.token)) return link.fail('it did not prove that it knows the password')
      return onLoggedIn()
    }
    const response = exchange.respond(message.token)
    if (response === null) return link.fail('it sent an invalid SASL challenge')
    hasResponded = true
    send(response)
  }
  send(NOTHING)
}

/** The login of a server that connects to this one. */
export class IncomingLogin {
  readonly #sasl: PeerSasl | null
  readonly #entropy: Entropy
  readonly #self: number
  #exchange: DigestServer | null = null
  /** Null: the other server has not logged in. */
  #peer: number | null = null

  /** @param sasl null: SASL is disabled */
  constructor(sasl: PeerSasl | null, entropy: Entropy, self: number) {
    this.#sasl = sasl
    this.#entropy = entropy
    this.#self = self
  }

  /** @returns the answer, or why the login is refused */
  take(token: Uint8Array): PeerMessage | string {
    if (this.#sasl === null) return 'it logs in with SASL, but quorum.auth.enableSasl is not true on this server'
    if (this.#exchange === null) {
      const { users } = this.#sasl
      const passwordOf = (user: string): string | null => users.get(user) ?? null
      this.#exchange = new DigestServer({ names: QUORUM_DIGEST, passwordOf, entropy: this.#entropy })
      return answer(this.#exchange.challenge)
    }
    const verdict = this.#exchange.judge(token)
    if (verdict.kind === 'refused') {
      return `it ${verdict.reason}${verdict.user === null ? '' : ` (user ${shownUser(verdict.user)})`}`
    }
    const [, from, to] = IDS.exec(verdict.authorizationId ?? '') ?? []
    if (from === undefined || Number(to) !== this.#self) return 'its SASL login is for another server'
    const owner = OWN_USER.exec(verdict.user)?.[1]
    if (owner !== undefined && owner !== from)
      return `it claims to be server ${from}, but is the user of server ${owner}`
    this.#peer = Number(from)
    return answer(verdict.token)
  }

  /** @param claimed the id in the hello @returns why the hello is refused; null if it is not */
  problemOf(claimed: number): string | null {
    if (this.#peer === claimed) return null
    const claim = `it claims to be server ${claimed}, but`
    if (this.#peer !== null) return `${claim} has logged in as server ${this.#peer}`
    if (this.#exchange !== null) return `${claim} did not finish its SASL login`
    return this.#sasl?.requiresLogin === true
      ? `${claim} has not logged in with SASL, which this server requires`
      : null
  }
}

function answer(token: Uint8Array): PeerMessage {
  return { kind: 'loginStep', token: Buffer.from(token) }
}
