import { X509Certificate } from 'node:crypto'
import { dateOf } from '../../../base/io/certificates.ts'
import { errnoOf } from '../../../base/io/system-error.ts'
import { alertOf, explainTlsError, isUntrusted } from '../../../base/io/tls-error.ts'
import { expiryText } from '../../../base/kernel/certificate-date.ts'
import type { TlsClientOptions } from '../../../base/kernel/ports.ts'

/** @returns why zktune's own handshake has failed, with the fix, in sentences; null for another failure */
export function tlsFailureText(error: unknown, tls: TlsClientOptions | null): string | null {
  if (tls === null || !(error instanceof Error)) return null
  if (isUntrusted(error))
    return "The CA of --tls-ca does not fit the server's certificate. Fix: Specify the CA of the servers."
  const own = tls.identity === null ? null : dateOf(new X509Certificate(tls.identity.chainPem), '--tls-cert')
  // With TLS 1.3, the reset of the connection can overtake the alert.
  const isRefused = alertOf(error) !== null || ['ECONNRESET', 'EPIPE'].includes(errnoOf(error) ?? '')
  if (isRefused && own !== null && own.daysLeft < 0)
    return `The certificate of --tls-cert (${own.subject}) ${expiryText(own)}. Fix: Renew it.`
  const explained = explainTlsError(error)
  return explained && `The TLS handshake failed: ${explained.what}. Fix: ${explained.mend}`
}
