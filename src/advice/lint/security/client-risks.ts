/** The risks from clients that reach the client ports. */
import { freeSecurePort } from '../listeners.ts'
import { allOf, changesIn, deleted, say, setting, type Instruction } from '../../../config/catalogue/instruction.ts'
import { NETTY_LINE } from '../../../config/catalogue/precautions.ts'
import { WORDS_KEY } from '../../../config/deployment/four-letter-words.ts'
import type { Site } from '../../../config/deployment/site.ts'
import type { ServerView } from '../../../config/deployment/server-view.ts'
import {
  canRequireSasl,
  closingFix,
  plainPort,
  requiresCertificate,
  requiresLogin,
  tlsPort,
  whoReachesClients,
  type ClientPort,
} from './client-ports.ts'
import { CERTS_HINT, isOn, type RiskChecks } from './risk-check.ts'

const SUPER_DIGEST = 'DigestAuthenticationProvider.superDigest'
/** They show sessions, clients and paths, or change the server. */
const TELLING_WORDS = ['cons', 'dump', 'wchc', 'wchp', 'crst', 'srst', 'stmk']

/** Hashes of `super:` with a password from tutorials and test suites: admin, super, test, superpw, password, secret, 123456. */
const PUBLISHED_DIGESTS = [
  'xQJmxLMiHGwaqBvst5y6rkB6HQs=',
  'gG7s8t3oDEtIqF6DM9LlI/R+9Ss=',
  'D/InIHSb7yEEbrWz8b9l71RjZJU=',
  'g9oN2HttPfn8MMWJZ2r45Np/LIA=',
  'DyNYQEQvajljsxlhf5uS4PJ9R28=',
  'lK75jTNcA+U9vtVEw5vB51mj/w4=',
  'BBO7K8dPkoek/JxIHqXxM75QRpI=',
]

export const CLIENT_RISKS: RiskChecks = {
  'skip-acl': function* (server) {
    if (server.written('skipACL') !== 'yes') return
    const members =
      server.detail(() => isOn(server, 'reconfigEnabled')) === true ? ', and replace the list of servers' : ''
    yield server.at('skipACL', 'access control is off (skipACL=yes)', {
      effect: `${whoReachesClients(server)} can read, change and delete every znode, whatever its ACL says${members}.`,
    })
  },
  'published-super-password': function* (server) {
    const hash = (server.whole(SUPER_DIGEST)?.reveal() ?? '').replace(/^super:/, '')
    if (!PUBLISHED_DIGESTS.includes(hash)) return
    yield server.at(SUPER_DIGEST, `the password of the superuser is in public examples`, {
      effect: `${whoReachesClients(server)} can log in as superuser and ignore all ACLs.`,
    })
  },
  'clients-unauthenticated': function* (server) {
    const plain = reachable(plainPort(server))
    const tls = reachable(tlsPort(server))
    const isTlsOpen = tls !== null && !requiresCertificate(server)
    if (requiresLogin(server) || (plain === null && !isTlsOpen)) return
    if (isSaslMissing(server)) {
      const ports = [plain, isTlsOpen ? tls : null].flatMap((each) => each?.port ?? [])
      const failed = server.isTrue('allowSaslFailedClients') ? ', even after a failed one' : ''
      const accepting = ports.length === 1 ? `port ${ports[0]} accepts` : `ports ${ports.join(' and ')} accept`
      yield server.at('sessionRequireClientSASLAuth', `${accepting} clients without a login${failed}`, {
        effect: openTreeText(server),
        mend: say`Set ${setting('sessionRequireClientSASLAuth', true)}.`,
      })
      return
    }
    if (plain !== null) {
      const what = isOn(server, 'enforce.auth.enabled')
        ? `port ${plain.port} accepts any name and password (enforce.auth.schemes=${server.written('enforce.auth.schemes')})`
        : `port ${plain.port} accepts clients without TLS and without a login`
      yield atPort(server, plain, what, { effect: openTreeText(server), mend: closePlainPort(server, plain, true) })
    }
    if (isTlsOpen)
      yield server.at('ssl.clientAuth', `port ${tls.port} accepts clients without a certificate`, {
        effect: openTreeText(server),
      })
  },
  'clients-unencrypted': function* (server) {
    const plain = reachable(plainPort(server))
    // Without a login, clients-unauthenticated reports the same port.
    if (plain === null || !(requiresLogin(server) || isSaslMissing(server))) return
    yield atPort(server, plain, `port ${plain.port} has no TLS`, { mend: closePlainPort(server, plain, false) })
  },
  'any-public-ca': function* (server) {
    const tls = reachable(tlsPort(server))
    if (tls === null || requiresLogin(server) || !requiresCertificate(server)) return
    if (server.written('ssl.keyStore.location') === null || server.written('ssl.trustStore.location') !== null) return
    yield server.at('ssl.trustStore.location', `port ${tls.port} accepts client certificates of every public CA`)
  },
  'four-letter-words': function* (server) {
    const plain = reachable(plainPort(server))
    const tls = reachable(tlsPort(server))
    const port = plain ?? (requiresCertificate(server) ? null : tls)
    const words = (server.written(WORDS_KEY) ?? '').split(',').map((word) => word.trim())
    const telling = words.filter((word) => TELLING_WORDS.includes(word))
    if (port === null || (telling.length === 0 && !words.includes('*'))) return
    const kept = words.filter((word) => word !== '*' && !telling.includes(word))
    const list = words.includes('*') ? 'srvr,ruok,mntr' : kept.join(',')
    yield server.at(
      WORDS_KEY,
      words.includes('*')
        ? 'every four-letter word is allowed'
        : `four-letter words are allowed: ${telling.join(', ')}`,
      {
        effect: `Anyone who reaches port ${port.port} can list sessions, client addresses and watched paths, reset statistics and slow down the server. No login is needed, even if clients need one.`,
        mend: list === '' ? say`Delete ${deleted(WORDS_KEY)}.` : say`Set ${setting(WORDS_KEY, list)}.`,
      },
    )
  },
}

function reachable(port: ClientPort | null): ClientPort | null {
  return port?.isReachable === true ? port : null
}

/** Whether SASL is set up and only needs to be required. Closing a plain port beside a TLS port with certificates also does it. */
function isSaslMissing(server: ServerView): boolean {
  const isTlsAlternative = tlsPort(server) !== null && requiresCertificate(server)
  return canRequireSasl(server) && !isTlsAlternative && !requiresLogin(server)
}

function openTreeText(server: ServerView): string {
  return `${whoReachesClients(server)} can read, change and delete every znode without an ACL, and create znodes until the disk is full. The root znode has no ACL until you set one.`
}

/** @param isForLogin whether the certificates of clients replace a login */
function closePlainPort(server: ServerView, plain: ClientPort, isForLogin: boolean): Instruction {
  const close = closingFix(server, plain)
  if (tlsPort(server) !== null) return say`${close}.`
  const keyStore = setting('ssl.keyStore.location')
  const stores = isForLogin
    ? [keyStore, setting('ssl.trustStore.location')]
    : [setting('ssl.clientAuth', 'none'), keyStore]
  const tls = allOf([setting('secureClientPort', freeSecurePort(server)), NETTY_LINE, ...stores])
  const beginsList = changesIn(close).some(({ key }) => key === 'clientPortAddress')
  return say`${close}, ${beginsList ? '' : 'and set '}${tls}. ${CERTS_HINT}`
}

function atPort(
  server: ServerView,
  { serverLinePart }: ClientPort,
  what: string,
  texts: Pick<Site, 'effect' | 'mend'>,
): Site {
  if (serverLinePart === null) return server.at('clientPort', what, texts)
  const first = server.ownLine ?? server.members.servers.find(({ client }) => client !== null)
  return server.atMember(`server.${first?.id ?? 1}`, what, texts)
}
