import { X509Certificate } from 'node:crypto'
import type { TlsSession } from '../../../base/kernel/ports.ts'

/** An IPv6 address contains a colon. */
const IP_ADDRESS = /^(?:\d+\.\d+\.\d+\.\d+|.*:.*)$/

/**
 * Checks that the certificate of a peer names one of the hosts on its `server.N` line.
 *
 * @param hosts names or IP addresses
 *
 * @returns why the certificate does not prove the identity of the peer, as the end of a sentence; null if it does
 */
export function certificateProblem(session: TlsSession, hosts: readonly string[]): string | null {
  if (session.peerCertificate === null) return null // ssl.quorum.clientAuth allows it
  const certificate = new X509Certificate(session.peerCertificate)
  const isNamed = hosts.some((host) => {
    return (IP_ADDRESS.test(host) ? certificate.checkIP(host) : certificate.checkHost(host)) !== undefined
  })
  if (isNamed) return null
  const names = certificate.subjectAltName ?? certificate.subject.replaceAll('\n', ', ')
  return `its certificate is for "${names}", not for ${hosts.join(' or ')}`
}
