import { readFileSync } from 'node:fs'
import type { Socket } from 'node:net'
import type { TLSSocket } from 'node:tls'
import { nodeTls } from '../../base/io/node-tls.ts'
import type { PeerStores } from './run-certificates.ts'

/** The two sides of a relayed connection after their TLS handshakes. */
type OnSecured = (near: TLSSocket, far: TLSSocket) => void

/**
 * TLS on both sides of a relay, with the certificate of the servers. The relay needs it to rewrite the first message of
 * an election connection (`ElectionGreeting`).
 */
export type RelayTls = (near: Socket, far: Socket, onSecured: OnSecured) => void

/** `near` comes from the server that connects, and `far` goes to the other one. If a handshake fails, both are closed. */
export function relayTls({ keyStore, trustStore }: PeerStores): RelayTls {
  const identity = readFileSync(keyStore, 'utf8')
  const options = { key: identity, cert: identity, ca: readFileSync(trustStore, 'utf8') }
  return (near, far, onSecured) => {
    const close = (): void => {
      near.destroy()
      far.destroy()
    }
    near.once('close', close)
    const secureFar = nodeTls().connect({ ...options, socket: far }, () => {
      const server = nodeTls().createServer(
        { ...options, requestCert: true, rejectUnauthorized: true },
        (secureNear) => {
          near.off('close', close) // data may still be on its way
          secureNear.on('error', close)
          onSecured(secureNear, secureFar)
        },
      )
      server.on('tlsClientError', close)
      server.emit('connection', near)
    })
    secureFar.on('error', close)
  }
}
