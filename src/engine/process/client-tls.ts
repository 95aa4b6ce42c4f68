import { throwProblems } from '../../base/kernel/problems.ts'
import type { Problem } from '../../base/kernel/problems.ts'
import type { TlsServerOptions } from '../../base/kernel/ports.ts'
import type { ServerConfig } from '../../config/zoocfg/server-config.ts'
import type { TlsSettings } from '../../config/zoocfg/settings/tls-settings.ts'
import type { SecureClientSettings } from '../server/settings.ts'
import { readServerTls, refuseRevocation } from './server-tls.ts'

/**
 * Reads the TLS settings for clients of a server, including the files named in its zoo.cfg.
 * @returns null when zoo.cfg does not enable TLS
 * @throws InvalidInput with all errors in the settings and the files
 */
export function clientTlsOf(config: ServerConfig): SecureClientSettings | null {
  const { tls } = config.settings
  const isUnified = tls.unifiesPorts && config.clientPort !== null
  if (config.secureClientPort === null && !isUnified) return null
  return { host: config.secureClientHost ?? '0.0.0.0', port: config.secureClientPort, tls: tlsOptionsOf(tls) }
}

/** @throws InvalidInput with all errors in the settings and the files */
export function tlsOptionsOf(tls: TlsSettings): TlsServerOptions {
  const problems: Problem[] = []
  const options = readServerTls({ ...tls, prefix: 'ssl', mode: 'tls' }, problems)
  refuseRevocation(tls.checksRevocation, problems)
  throwProblems(problems)
  if (options === null) throw new TypeError('a valid key store must contain an identity')
  return options
}
