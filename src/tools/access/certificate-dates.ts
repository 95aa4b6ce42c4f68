/** When do certificates expire? */
import { byExpiry, expiresSoon, type CertificateDate } from '../../base/kernel/certificate-date.ts'
import type { ServerView } from '../../config/deployment/server-view.ts'
import { storeDates, storesOf } from '../../files/server-stores.ts'
import type { AskOptions, ServerReport } from '../../harness/ensemble/remote/server-report.ts'
import { shownCertificates } from '../../harness/ensemble/remote/shown-certificates.ts'
import { answerOf, unanswered, type Answer } from './access-answer.ts'

export function hasCertificates(
  reports: readonly ServerReport[],
  { tls }: AskOptions,
  views: readonly ServerView[],
): boolean {
  return (reports.length > 0 && tls !== null) || views.some((view) => storesOf(view).length > 0)
}

export async function certificateDates(
  reports: readonly ServerReport[],
  ask: AskOptions,
  views: readonly ServerView[],
): Promise<Answer<CertificateDate>> {
  if (!hasCertificates(reports, ask, views))
    return unanswered('Specify the TLS ports, with --tls-ca and --tls-cert. On a server, add --from with its zoo.cfg.')
  const shown = await shownCertificates(reports, ask)
  const stored = views
    .flatMap(storeDates)
    .map(({ source, subject, expiresAt, daysLeft }) => ({ source, subject, expiresAt, daysLeft }))
  const dates = [...shown, ...stored].sort(byExpiry)
  const lacks = (name: string): boolean => !dates.some(({ source }) => source === name)
  const endpoints = ask.tls === null ? [] : reports.map(({ endpoint }) => endpoint)
  const files = views.flatMap(storesOf).map(({ settings }) => settings.location)
  return answerOf(
    dates.filter((date) => date === dates.find(({ source }) => source === date.source)),
    expiresSoon,
    [
      ...endpoints.filter(lacks).map((name) => `${name} completes no handshake. Check the port, and --tls-cert.`),
      ...files
        .filter(lacks)
        .map((name) => `${name} cannot be read here. Run this on the server, or use keytool -list -v.`),
    ],
    [
      shown.length === 0 &&
        'A running server can still use an older certificate. Specify its TLS port to see that one.',
      stored.length === 0 &&
        'The certificates used between servers were not checked. On a server, add --from with its zoo.cfg.',
    ].filter((note) => note !== false),
  )
}
