/** The key stores and trust stores of a server, as this machine has them. */
import type { X509Certificate } from 'node:crypto'
import { existsSync, statSync } from 'node:fs'
import { dateOf } from '../base/io/certificates.ts'
import { readCertificates } from '../base/io/key-store.ts'
import { byExpiry, type CertificateDate } from '../base/kernel/certificate-date.ts'
import { gather, type Problem } from '../base/kernel/problems.ts'
import type { StoreSettings } from '../base/kernel/store-settings.ts'
import type { ServerView } from '../config/deployment/server-view.ts'
import { tlsPrefixes } from '../advice/lint/security/protection.ts'

/** A larger trust store is a bundle of public CAs, of which some always expire. */
const OWN_AUTHORITIES_MAX = 20

export interface ServerStore {
  /** `ssl.` or `ssl.quorum.` */
  readonly prefix: string
  readonly kind: 'keyStore' | 'trustStore'
  readonly settings: StoreSettings & { readonly location: string }
}

/** The stores that the server uses. */
export function storesOf(view: ServerView): readonly ServerStore[] {
  return tlsPrefixes(view).flatMap((prefix) =>
    (['keyStore', 'trustStore'] as const).flatMap((kind) => {
      const valueOf = (part: string): string | null => view.whole(`${prefix}${kind}.${part}`)?.reveal() || null
      const location = valueOf('location')
      if (location === null) return []
      const password = valueOf('password') ?? ''
      const settings = { location, where: null, password, passwordPath: valueOf('passwordPath'), type: valueOf('type') }
      return { prefix, kind, settings }
    }),
  )
}

/** @returns null after it has added a problem */
export function openStore(
  { prefix, kind, settings }: ServerStore,
  problems: Problem[],
): readonly X509Certificate[] | null {
  // A configuration may name a pipe or a device.
  const where = [settings.location, settings.passwordPath].find(
    (path) => path && existsSync(path) && !statSync(path).isFile(),
  )
  if (!where) return gather(problems, () => readCertificates(settings, kind, prefix + kind))
  problems.push({ code: 'BadConfigValue', where, what: 'this is no regular file', mend: 'Correct the path.' })
  return null
}

/** The earliest first. For a renewed CA, only its newest certificate counts. */
export function datesIn(certificates: readonly X509Certificate[], source: string): readonly CertificateDate[] {
  const isRenewed = ({ ca, subject, validTo }: X509Certificate): boolean =>
    ca && certificates.some((other) => other.subject === subject && Date.parse(other.validTo) > Date.parse(validTo))
  const dates = certificates.flatMap((each) => (isRenewed(each) ? [] : dateOf(each, source))).sort(byExpiry)
  return dates.length > OWN_AUTHORITIES_MAX ? dates.slice(-1) : dates
}

/** For each readable store, the certificate that ends first. The paths of a container are not those of this machine. */
export function storeDates(view: ServerView): readonly (CertificateDate & { readonly key: string })[] {
  if (view.files.container !== undefined || view.files.isRunning === true) return []
  const dates = storesOf(view).flatMap((store) => {
    const { prefix, kind, settings } = store
    // PEM and JKS show their certificates without the password.
    const withoutKey = {
      prefix,
      kind: 'trustStore',
      settings: { ...settings, password: '', passwordPath: null },
    } as const
    const [first] = datesIn(openStore(store, []) ?? openStore(withoutKey, []) ?? [], settings.location)
    return first === undefined ? [] : { ...first, key: `${prefix}${kind}.location` }
  })
  return dates.filter((date) => date === dates.find(({ source }) => source === date.source))
}
