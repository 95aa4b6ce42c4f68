/** Can a server use one store? A trial with Apache decides. Without one, only the tested forms pass. */
import type { X509Certificate } from 'node:crypto'
import { Pkcs12Error } from '../../base/io/pkcs12.ts'
import { declaredType } from '../../base/io/key-store.ts'
import { expiryText } from '../../base/kernel/certificate-date.ts'
import type { Problem } from '../../base/kernel/problems.ts'
import type { ServerView } from '../../config/deployment/server-view.ts'
import { datesIn, openStore, storesOf, type ServerStore } from '../../files/server-stores.ts'
import type { StoreTrials } from '../../harness/ensemble/apache/apache-stores.ts'
import { hostFinding } from './certificate-host.ts'
import { checksCaller } from './certificate-names.ts'
import { doubt, problem, unfinished, type StoreFinding } from './store-finding.ts'
import { formFinding } from './store-forms.ts'

const USAGES = { serverAuth: '1.3.6.1.5.5.7.3.1', clientAuth: '1.3.6.1.5.5.7.3.2' }
const ANY_USAGE = '2.5.29.37.0'
/** Whether a key fits them shows only in a handshake. */
const HANDSHAKE_KEYS = ['ciphersuites', 'enabledProtocols', 'protocol']

/** @returns null if the store passes */
export async function checkStore(
  store: ServerStore,
  view: ServerView,
  trials: StoreTrials,
): Promise<StoreFinding | null> {
  const { prefix, kind } = store
  const trial = trials.get(prefix + kind)
  const problems: Problem[] = []
  const written = openStore(store, problems)
  const ofForm = written === null ? unreadFinding(store, problems) : formFinding(store, written)
  if (trial?.kind === 'fails') {
    const ofContent = written === null ? null : await contentFinding(store, written, view, trials)
    const known = [ofForm, ofContent].find((each) => each?.kind === 'problem')
    return known ?? refusal(trial.reason, written === null ? null : ofForm, store, view)
  }
  if (trial?.kind !== 'works') {
    if (written === null || ofForm?.kind === 'problem') return ofForm
    return (
      (await contentFinding(store, written, view, trials)) ?? unfinished(trial) ?? ofForm ?? handshakeDoubt(store, view)
    )
  }
  const ignored = kind === 'trustStore' ? written?.filter((each) => isIgnoredAuthority(each, trial.certificates)) : []
  if (ofForm !== null && written !== null && ignored !== undefined && ignored.length > 0)
    return problem(
      `Apache trusts only ${trial.certificates.length} of its ${written.length} certificates: ${ofForm.text}`,
    )
  return await contentFinding(store, trial.certificates, view, trials)
}

function isIgnoredAuthority(certificate: X509Certificate, trusted: readonly X509Certificate[]): boolean {
  // A renewed CA keeps its key.
  const isSame = ({ subject, publicKey }: X509Certificate): boolean =>
    subject === certificate.subject && publicKey.equals(certificate.publicKey)
  return certificate.ca && !trusted.some(isSame)
}

/** Java reads more formats than zktune. */
function unreadFinding({ settings }: ServerStore, [first]: readonly Problem[]): StoreFinding {
  const isOnlyForJava = first?.cause instanceof Pkcs12Error && first.cause.isUnsupported
  if (isOnlyForJava) return doubt('zktune does not read its encryption.')
  if (declaredType(settings) === 'BCFKS' && first?.code === 'BadConfigValue')
    return doubt('zktune does not read BCFKS.')
  return problem(`${first?.what}. Fix: ${first?.mend}`)
}

function refusal(reason: string, ofForm: StoreFinding | null, store: ServerStore, view: ServerView): StoreFinding {
  const { prefix, kind, settings } = store
  const said = settings.password === '' ? reason : reason.replaceAll(settings.password, '***')
  const keys = kind === 'keyStore' ? handshakeKeys(prefix, view) : []
  const fix =
    keys.length > 0
      ? `Check that the key fits ${keys.join(' and ')}.`
      : `Check ${prefix}${kind}.password and ${prefix}${kind}.type.`
  return problem(`Apache cannot use it (${said})${ofForm === null ? `. Fix: ${fix}` : `: ${ofForm.text}`}`)
}

function handshakeKeys(prefix: string, view: ServerView): readonly string[] {
  return HANDSHAKE_KEYS.map((key) => prefix + key).filter((key) => view.written(key))
}

function handshakeDoubt({ prefix, kind }: ServerStore, view: ServerView): StoreFinding | null {
  const keys = kind === 'keyStore' ? handshakeKeys(prefix, view) : []
  return keys.length === 0 ? null : doubt(`only a handshake shows whether the key fits ${keys.join(' and ')}.`)
}

async function contentFinding(
  { prefix, kind, settings }: ServerStore,
  certificates: readonly X509Certificate[],
  view: ServerView,
  trials: StoreTrials,
): Promise<StoreFinding | null> {
  // One valid CA can be enough, and one ended certificate breaks a chain.
  const date = datesIn(certificates, settings.location).at(kind === 'keyStore' ? 0 : -1)
  if (date !== undefined && date.daysLeft < 0) return problem(`${date.subject} ${expiryText(date)}. Fix: Renew it.`)
  const [own] = certificates
  if (kind === 'trustStore' || own === undefined) return null
  if (Date.parse(own.validFrom) > Date.now())
    return problem(`the certificate begins on ${own.validFrom}. Fix: Check the clock.`)
  const isOfPeers = prefix === 'ssl.quorum.'
  const dials = isOfPeers && checksCaller(view)
  const lacking = (['serverAuth', ...(dials ? (['clientAuth'] as const) : [])] as const).find(
    (usage) => own.keyUsage?.some((each) => each === USAGES[usage] || each === ANY_USAGE) === false,
  )
  if (lacking !== undefined)
    return problem(`the extended key usage lacks ${lacking}. Fix: Issue the certificate again with it.`)
  if (!isOfPeers) return null
  const findings = [
    await hostFinding(own, view, trials),
    trustFinding(certificates, view, trials),
    unfinished(trials.get('ssl.quorum.peers')),
  ]
  return findings.find((each) => each?.kind === 'problem') ?? findings.find((each) => each !== null) ?? null
}

/** Servers with self-signed certificates need only those of the others. */
function trustFinding(chain: readonly X509Certificate[], view: ServerView, trials: StoreTrials): StoreFinding | null {
  const store = storesOf(view).find(({ prefix, kind }) => prefix === 'ssl.quorum.' && kind === 'trustStore')
  const loaded = trials.get('ssl.quorum.trustStore')
  const trusted = loaded?.kind === 'works' ? loaded.certificates : store && openStore(store, [])
  if (!trusted) return null
  const isTrusted = chain.some((each) =>
    trusted.some((ca) => each.raw.equals(ca.raw) || (each.checkIssued(ca) && each.verify(ca.publicKey))),
  )
  if (!isTrusted && chain[0]?.issuer === chain[0]?.subject) return null
  if (!isTrusted)
    return problem(
      `${store?.settings.location} lacks the CA of this certificate. Fix: Add that CA, or append the whole chain here.`,
    )
  const peers = trials.get('ssl.quorum.peers')
  return peers?.kind === 'fails' && trials.get('ssl.quorum.keyStore')?.kind === 'works'
    ? problem(
        `two servers with these stores refuse each other (${peers.reason}). Fix: Check the order, the extensions and the algorithms of its chain.`,
      )
    : null
}
