import { throwProblems } from '../../base/kernel/problems.ts'
import type { Problem } from '../../base/kernel/problems.ts'
import type { TlsServerOptions } from '../../base/kernel/ports.ts'
import type { HttpTls } from '../server/settings.ts'
import type { AdminSettings } from '../../config/zoocfg/settings/admin-settings.ts'
import type { HttpTlsSettings } from '../../config/zoocfg/settings/http-tls-settings.ts'
import { readServerTls } from './server-tls.ts'

const DETECTION_TIMEOUT_MS = 5_000
/** A server has few administrators. */
const HANDSHAKES_MAX = 100

/**
 * Reads the TLS settings for the HTTP ports of a server, including the files named in its zoo.cfg.
 * @throws InvalidInput with all errors in the files
 */
export function httpTlsOf({ adminServer, metrics }: AdminSettings): HttpTls {
  const problems: Problem[] = []
  const read = (settings: HttpTlsSettings | null): TlsServerOptions | null => {
    if (settings === null) return null
    const limits = {
      verifiesClientAddress: false,
      detectionTimeoutMs: DETECTION_TIMEOUT_MS,
      handshakesMax: HANDSHAKES_MAX,
    }
    return readServerTls({ ...settings, ...limits }, problems)
  }
  const tls = { admin: read(adminServer?.tls ?? null), metrics: read(metrics?.https?.tls ?? null) }
  throwProblems(problems)
  return tls
}
