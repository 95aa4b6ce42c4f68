/** TLS and SASL for clients: the servers offer both ways, the clients move, and then the old way closes. */
import { CLIENT_LOGINS } from '../../config/catalogue/precautions.ts'
import { boundAddress, isLoopback } from '../../config/zoocfg/host-name.ts'
import { servesTls, storesAction } from './certificates.ts'
import type { Clients } from './change-plan.ts'
import { clientPortOf, idsOf, isOn, plainValue, textOf, listedPort, type Server, type Sides } from './ensemble.ts'
import { LOGIN_KEYS } from './peer-security.ts'
import { fixedValues, keptValues, manual, oldValues, type Holds, type Sequence, type Situation } from './sequence.ts'

type PortKey = 'clientPort' | 'secureClientPort'

const PORT_KEYS = ['clientPort', 'clientPortAddress', 'secureClientPort', 'secureClientPortAddress']
const REQUIRING_KEYS = ['sessionRequireClientSASLAuth', 'enforce.auth.enabled', 'enforce.auth.schemes']

/** Where the old servers offer two ways, some clients use the one that closes. */
export function firstClients({ before, after }: Sides): Clients {
  const [old] = before.servers
  const [next] = after.servers
  return {
    ids: idsOf(before.servers),
    usesTls: servesTls(old) && !closes('clientPort', old, next),
    logsIn: requiresLogin(old) || (offersLogin(old) && !requiresLogin(next)),
  }
}

export function clientTls({ before, after, keys }: Situation): Sequence | null {
  const [old] = before.servers
  const [next] = after.servers
  const turnsOn = closes('clientPort', old, next) && servesTls(next) && !closes('secureClientPort', old, next)
  const turnsOff =
    servesTls(old) &&
    servesPlain(next) &&
    (!servesTls(next) ||
      (isLocal(next, 'secureClientPort') && !isLocal(old, 'secureClientPort') && !isLocal(next, 'clientPort')))
  if (!turnsOn && !turnsOff) return null
  const [closing, opening] = turnsOn
    ? (['clientPort', 'secureClientPort'] as const)
    : (['secureClientPort', 'clientPort'] as const)
  const ofTls = keys.filter((key) => /^(ssl\.(?!quorum\.)|serverCnxnFactory$|client\.portUnification$)/.test(key))
  const oldPort: Holds[string] = (server) => plainValue(clientPortOf(server, closing) ?? '')
  const ofClosing = [
    `${closing}Address`,
    ...(turnsOn && isOn(old, 'client.portUnification') ? ['client.portUnification'] : []),
  ]
  const ports: Holds =
    clientPortOf(old, closing) === clientPortOf(next, opening)
      ? { clientPort: oldPort, secureClientPort: () => undefined, ...fixedValues({ 'client.portUnification': true }) }
      : { [closing]: oldPort, ...oldValues(ofClosing) }
  const open = {
    title: 'Accept clients with and without TLS',
    holds: { ...(turnsOn ? {} : oldValues(ofTls)), ...ports },
    ...((isLocal(next, closing) || (listedPort(old, closing) && !listedPort(next, opening))) && {
      holdsList: true as const,
    }),
    first: turnsOn ? storesAction('ssl', next, keys) : [],
  }
  const isOpen = clientPortOf(old, opening) !== null && !closes(opening, next, old)
  return {
    keys: isOpen ? [closing, ...ofClosing, ...(turnsOn ? [] : ofTls)] : [...PORT_KEYS, ...ofTls],
    why: `Clients lose their connection if the ${turnsOn ? 'plain' : 'TLS'} port closes before they have left it.`,
    rounds: [
      ...(isOpen ? [] : [open]),
      { title: `${turnsOn ? 'Require' : 'Turn off'} TLS for clients`, clients: { usesTls: turnsOn } },
    ],
  }
}

export function clientSasl({ before, after, keys }: Situation): Sequence | null {
  const [old] = before.servers
  const [next] = after.servers
  const providers = [old, next].flatMap(saslProviders).filter((key) => keys.includes(key))
  const own = [...REQUIRING_KEYS, ...providers, ...LOGIN_KEYS.slice(0, 1)]
  if (requiresLogin(next) && !requiresLogin(old)) {
    const first = [manual('sessionRequireClientSASLAuth', CLIENT_LOGINS)]
    const isOffered = offersLogin(old) && !LOGIN_KEYS.some((key) => keys.includes(key))
    return {
      keys: own,
      why: 'The server closes the sessions of clients that have not logged in. A login protects only the znodes whose ACLs name it.',
      rounds: [
        ...(isOffered ? [] : [{ title: 'Accept logins of clients', holds: oldValues(REQUIRING_KEYS), first }]),
        { title: 'Require logins of clients', clients: { logsIn: true } },
      ],
    }
  }
  if (!offersLogin(old) || offersLogin(next)) return null
  const accept = { title: 'Accept clients without a login', holds: keptValues([...providers, ...LOGIN_KEYS]) }
  const acls = manual(providers[0] ?? null, 'Check that no znode has only sasl entries in its ACL.')
  return {
    keys: own,
    why: 'Clients that still log in fail, and znodes with sasl ACLs become unreachable.',
    rounds: [
      ...(requiresLogin(old) ? [accept] : []),
      { title: 'Turn off SASL for clients', first: [acls], clients: { logsIn: false } },
    ],
  }
}

/** For clients on other machines, a port also closes when it moves to a loopback address. */
function closes(key: PortKey, old: Server, next: Server): boolean {
  if (clientPortOf(old, key) === null) return false
  return clientPortOf(next, key) === null || (isLocal(next, key) && !isLocal(old, key))
}

export function isLocal(server: Server, key: PortKey): boolean {
  return isLoopback(boundAddress(textOf(server, `${key}Address`)) ?? listedPort(server, key)?.host ?? '')
}

function servesPlain(server: Server): boolean {
  return clientPortOf(server, 'clientPort') !== null
}

function saslProviders({ values }: Server): readonly string[] {
  return [...values].flatMap(([key, { whole }]) =>
    key.startsWith('authProvider.') && whole.endsWith('SASLAuthenticationProvider') ? key : [],
  )
}

export function offersLogin(server: Server): boolean {
  return saslProviders(server).length > 0 || requiresLogin(server)
}

export function requiresLogin(server: Server): boolean {
  const isEnforced = isOn(server, 'enforce.auth.enabled') && textOf(server, 'enforce.auth.schemes') === 'sasl'
  return isEnforced || isOn(server, 'sessionRequireClientSASLAuth')
}
