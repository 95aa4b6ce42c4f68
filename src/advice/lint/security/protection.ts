/** The protections that the settings of a server offer or demand. */
import type { ServerView } from '../../../config/deployment/server-view.ts'
import { plainPort, tlsPort } from './client-ports.ts'
import { isOn, type LocalFiles } from './risk-check.ts'

export const JAAS_KEY = 'java.security.auth.login.config'
const KERBEROS_KEYS = [
  'quorum.auth.kerberos.servicePrincipal',
  'kerberos.removeHostFromPrincipal',
  'kerberos.removeRealmFromPrincipal',
]

export function offersTls(server: ServerView): boolean {
  return tlsPort(server) !== null || isOn(server, 'client.portUnification')
}

/** Whether clients on other machines get nothing done without TLS. */
export function demandsTls(server: ServerView): boolean {
  if (!offersTls(server)) return false
  if (isOn(server, 'enforce.auth.enabled') && server.written('enforce.auth.schemes') === 'x509') return true
  const plain = plainPort(server)
  return plain === null || (!plain.isReachable && tlsPort(server)?.isReachable === true)
}

/** The beginnings of the keys of the stores in use. */
export function tlsPrefixes(server: ServerView): readonly string[] {
  return [
    ...(offersTls(server) ? ['ssl.'] : []),
    ...(isOn(server, 'sslQuorum') || isOn(server, 'portUnification') ? ['ssl.quorum.'] : []),
  ]
}

/** By the JAAS file if this machine has it, and else by the settings that only Kerberos needs. */
export function loginMechanism(server: ServerView, local: LocalFiles): 'kerberos' | 'passwords' | 'unknown' {
  const login = server.property(JAAS_KEY)
  // In a container, the path is another one.
  const jaas = login === null || server.files.made !== undefined ? null : local.textOf(login)
  if (jaas !== null) return /Krb5LoginModule/.test(jaas) && !/\buser_/.test(jaas) ? 'kerberos' : 'passwords'
  const isNamed = KERBEROS_KEYS.some((key) => server.written(key) !== null)
  return isNamed || server.property('java.security.krb5.conf') !== null ? 'kerberos' : 'unknown'
}
