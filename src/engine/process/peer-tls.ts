import { throwProblems } from '../../base/kernel/problems.ts'
import type { Problem } from '../../base/kernel/problems.ts'
import type { PeerTls } from '../server/settings.ts'
import type { PeerTlsSettings } from '../../config/zoocfg/settings/peer-tls-settings.ts'
import { readServerTls, refuseRevocation } from './server-tls.ts'

/** Far above the number of servers. When more handshakes are in progress, the oldest one is dropped. */
const HANDSHAKES_MAX = 500

/**
 * Reads the TLS settings for connections between servers, including the files named in zoo.cfg.
 * @throws InvalidInput with all errors in the settings and the files
 */
export function peerTlsOf(settings: PeerTlsSettings): PeerTls {
  const problems: Problem[] = []
  // The listener does not know yet which server connects, so the certificate's name is checked with the hello.
  const limits = { verifiesClientAddress: false, handshakesMax: HANDSHAKES_MAX }
  const accept = readServerTls({ ...settings, ...limits, prefix: 'ssl.quorum' }, problems)
  refuseRevocation(settings.checksRevocation, problems)
  throwProblems(problems)
  if (accept === null) throw new TypeError('a valid key store must contain an identity')
  const { identity, authorityPem, minVersion, maxVersion, ciphers } = accept
  return {
    accept: { ...accept, dropsOldest: true },
    connect: settings.connectsWithTls
      ? { identity, authorityPem, minVersion, maxVersion, ciphers, verifiesHost: false }
      : null,
  }
}
