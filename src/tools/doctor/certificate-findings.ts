/** Certificates near their end, from handshakes and from readable stores. */
import { byExpiry, expiresSoon, expiryText } from '../../base/kernel/certificate-date.ts'
import { storeDates } from '../../files/server-stores.ts'
import type { Inputs } from '../inputs/read-inputs.ts'
import type { Finding } from './finding.ts'
import { ownView } from '../../config/deployment/server-view.ts'

const STEPS = [
  'Renew the certificate, unless its file is new already.',
  'Restart the servers one at a time. zktune inspect --access then shows the dates of the certificates in use.',
]

export function certificateFindings({ certificates, deployments }: Inputs): readonly Finding[] {
  const stored = deployments.flatMap(({ servers }) => servers.flatMap((server) => storeDates(ownView(server))))
  const ending = [...certificates, ...stored].filter(expiresSoon).sort(byExpiry)
  const [first] = ending
  if (first === undefined) return []
  return [
    {
      kind: 'tls',
      impact: certificates.some(({ daysLeft }) => daysLeft < 0) ? 'errors' : 'risk',
      certainty: 'certain',
      causes: [],
      title: `A TLS certificate ${expiryText(first)}`,
      happened: 'After that date, new TLS connections fail.',
      cause: certificates.includes(first)
        ? 'The certificate is not renewed, or the server has not read its new file.'
        : 'The store has no renewed certificate.',
      evidence: ending
        .filter((date) => date === ending.find(({ source }) => source === date.source))
        .map((date) => ({
          file: date.source,
          line: null,
          time: null,
          text: `${expiryText(date)}: ${date.subject}`,
          count: 1,
        })),
      fix: STEPS,
    },
  ]
}
