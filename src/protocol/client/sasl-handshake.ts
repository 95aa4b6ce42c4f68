import type { Entropy } from '../../base/kernel/ports.ts'
import { OpCode } from '../wire/op-code.ts'
import { WireError, wireErrorName } from '../wire/wire-error.ts'
import { DigestClient, type SaslLogin } from '../sasl/digest-client.ts'
import { CLIENT_DIGEST, md5Problem } from '../sasl/digest-proof.ts'
import type { ClientRequest } from './client-request.ts'

/**
 * Logs in with SASL on a new connection. The caller holds back all other requests until `onDone`.
 *
 * @param onDone called once, with null or the reason of the failure; never called if the connection is lost
 */
export function logIn(
  link: { submit(request: ClientRequest): void },
  { login, entropy }: { readonly login: SaslLogin; readonly entropy: Entropy },
  onDone: (failure: string | null) => void,
): void {
  const digest = new DigestClient({ names: CLIENT_DIGEST, login, entropy })
  const ask = (token: Uint8Array, onToken: (token: Uint8Array | null) => void): void => {
    link.submit({
      type: OpCode.sasl,
      writeTo: (out) => void out.buffer(token),
      onReply: (error, _zxid, from) => {
        if (error === WireError.connectionLoss) return
        if (error === WireError.ok) onToken(from.copy('sasl.token'))
        else onDone(`the server rejected the SASL login of the user "${login.user}" (${wireErrorName(error)})`)
      },
    })
  }
  ask(NO_TOKEN, (challenge) => {
    const problem = md5Problem()
    if (problem !== null) return onDone(problem)
    const response = challenge === null ? null : digest.respond(challenge)
    if (response === null) {
      onDone(challenge === null ? 'the server has no SASL users' : 'the server does not offer DIGEST-MD5')
      return
    }
    ask(response, (last) => {
      // A server that allows failed logins answers them without an error and without a token.
      if (last === null) onDone(`the server rejected the SASL login of the user "${login.user}"`)
      else onDone(digest.isServerProved(last) ? null : 'the server did not prove that it knows the SASL password')
    })
  })
}

const NO_TOKEN = new Uint8Array()
