/** The checks of a plan that adds protection: the files first, the clients before a way closes, and the stranger at the end. */
import { RELEASE_ASSUMED } from '../../config/catalogue/release.ts'
import { whitelistWith, WORDS_KEY } from '../../config/deployment/four-letter-words.ts'
import { ServerView } from '../../config/deployment/server-view.ts'
import { offersAdminServer } from './admin-reach.ts'
import { servesTls } from './certificates.ts'
import type { AccessCheck, Action } from './change-plan.ts'
import { isLocal, offersLogin, requiresLogin } from './client-security.ts'
import { changedKeys, clientPortOf, isOn, plainValue, textOf, type Server, type Sides } from './ensemble.ts'
import { saslLevel } from './peer-security.ts'
import type { SharedRound } from './rounds.ts'
import { manual, oldValues, type Holds } from './sequence.ts'

const OF_FILES = /^ssl\.(quorum\.)?(key|trust)Store\.|^java\.security\.auth\.login\.config$/
/** These decide which names a server accepts in the certificate of another one. */
const OF_NAMES = /^(release|fips-mode|ssl\.quorum\.((clientH|h)ostnameVerification|allowReverseDnsLookup))$/
const OF_ADMIN_SERVER = ['admin.enableServer', 'admin.serverAddress']

const FILES = check(
  'files',
  'Check that each server can read its stores and its JAAS file, and that their passwords fit.',
)
const NAMES = check('files', 'Check that the certificate of each server names its host and its address.')
const CLIENTS = check('clients', 'Check that no client is left on the plain port: zktune inspect --access clients.')
const ZNODES = check(
  'znodes',
  'Check which znodes stay open, in the data of one server: zktune inspect --access znodes.',
)
const STRANGER = check('stranger', 'Check that an unauthenticated client is refused: zktune inspect --access stranger.')
const ONE_PORT = manual(
  null,
  'Stop here until you know from each client that it uses TLS. Apache does not show that on a port that also accepts plain clients. zktune can check it if TLS has a separate port.',
)
const LOGINS = manual(
  null,
  'Stop here until you know that every client logs in. Apache does not show the login of a connection. With audit.enable=true (from 3.6), its audit log names the user of each write, but no reader. zktune inspect --access clients lists the addresses.',
)
const CERTIFICATES = manual(
  null,
  'Stop here until you know that every client of the TLS port has a certificate that the new trust store accepts. Apache does not show that.',
)
const ACLS = manual(
  null,
  'Give the znodes ACLs that name their users, as with setAcl -R PATH sasl:NAME:cdrwa in zkCli.sh. Let the clients create new znodes with such ACLs, because a znode inherits none. Until then, every user with a login can change them. zktune changes no ACL.',
)

export function withAccessChecks(rounds: readonly SharedRound[], { before, after }: Sides): readonly SharedRound[] {
  const [old] = before.servers
  const [next] = after.servers
  const closing = rounds.findIndex(({ clients }) => clients.usesTls === true)
  const isOnePort = clientPortOf(old, 'clientPort') === clientPortOf(next, 'secureClientPort')
  const ofTls = isOnePort ? ONE_PORT : CLIENTS
  const becomesMutual = servesTls(old) && !needsCertificate(old) && needsCertificate(next)
  const atEnd = [
    ...(requiresLogin(next) && !requiresLogin(old) ? [ACLS, ZNODES] : []),
    ...(refusesStrangers(next) && (closing >= 0 || !refusesStrangers(old)) ? [STRANGER] : []),
  ]
  const words = [
    ...(closing > 0 && !isOnePort ? ['cons'] : []),
    // Only a login shows that the other port refuses a stranger too.
    ...(atEnd.includes(STRANGER) && !requiresLogin(next) ? ['conf'] : []),
  ]
  return rounds.map((round, index) => ({
    ...round,
    holds: index < closing && !isOnePort ? { ...listOfClients(next), ...round.holds } : round.holds,
    first: [
      ...round.first,
      ...(index === 0 && words.length > 0 && answersNoWords(old, next) ? [allowWords(words)] : []),
      ...(index === 0 ? fileChecks(old, next) : []),
    ],
    checks: [
      ...(index === 0 && becomesMutual ? [CERTIFICATES] : []),
      ...(index === closing ? [ofTls] : []),
      ...(round.clients.logsIn === true ? [LOGINS] : []),
    ],
    last: index === rounds.length - 1 ? [...round.last, ...atEnd] : round.last,
  }))
}

function check(question: AccessCheck, text: string): Action {
  return { kind: 'manual', key: null, text, check: question }
}

function fileChecks(old: Server, next: Server): readonly Action[] {
  if (needsOtherFiles(old, next)) return [FILES]
  const checksNames = isOn(next, 'sslQuorum') && isOn(next, 'ssl.quorum.hostnameVerification')
  return checksNames && changedKeys(old, next).some((key) => OF_NAMES.test(key)) ? [NAMES] : []
}

function needsOtherFiles(old: Server, next: Server): boolean {
  const uses = [
    servesTls,
    offersLogin,
    (each: Server) => isOn(each, 'sslQuorum'),
    (each: Server) => saslLevel(each) > 0,
  ]
  const hasChanged = changedKeys(old, next).some((key) => OF_FILES.test(key) && next.values.has(key))
  return uses.some((has) => has(next) && (hasChanged || !has(old)))
}

function refusesStrangers(server: Server): boolean {
  const isPlainClosed =
    clientPortOf(server, 'clientPort') === null ||
    (isLocal(server, 'clientPort') && !isLocal(server, 'secureClientPort'))
  return (
    requiresLogin(server) ||
    (isPlainClosed && clientPortOf(server, 'secureClientPort') !== null && needsCertificate(server))
  )
}

function needsCertificate(server: Server): boolean {
  return servesTls(server) && (textOf(server, 'ssl.clientAuth') ?? 'need').toLowerCase() === 'need'
}

function allowWords(words: readonly string[]): Action {
  return manual(
    null,
    `Allow ${words.join(' and ')} in the JVM options of each server, which zktune has not seen: extend their whitelist, or add -Dzookeeper.${WORDS_KEY}=srvr,${words.join(',')},mntr. Later checks need that, and you can undo it at the end.`,
  )
}

/** Whether the plan can neither allow a four-letter word, nor reach an AdminServer in its place. */
function answersNoWords(old: Server, next: Server): boolean {
  const hasAdminServer = offersAdminServer(new ServerView(old.source, RELEASE_ASSUMED), old.members)
  return !hasAdminServer && whitelistWith('cons', new ServerView(next.source, RELEASE_ASSUMED)) === null
}

/** `cons` is allowed until the plain port closes. If the whitelist is unknown, the old ways to the list stay. */
function listOfClients(first: Server): Holds {
  const listOf = ({ source }: Server): string | null => whitelistWith('cons', new ServerView(source, RELEASE_ASSUMED))
  if (listOf(first) === null) return oldValues([WORDS_KEY, ...OF_ADMIN_SERVER])
  return {
    [WORDS_KEY]: (old, next) => {
      const list = listOf(next)
      return list === null ? old.values.get(WORDS_KEY) : plainValue(list)
    },
  }
}
