/** TLS and SASL between servers. Sources: zookeeperAdmin.md, QuorumCnxManager, QuorumAuthUpgradeTest. */
import { QUORUM_LOGINS } from '../../config/catalogue/precautions.ts'
import { storesAction } from './certificates.ts'
import { isOn, textOf, type Server } from './ensemble.ts'
import { fixedValues, keptValues, manual, oldValues, type Round, type Sequence, type Situation } from './sequence.ts'

/** Each one needs those before it. */
export const SASL_FLAGS = ['enableSasl', 'learnerRequireSasl', 'serverRequireSasl'].map((name) => `quorum.auth.${name}`)
export const LOGIN_KEYS = ['java.security.auth.login.config', 'fips-mode']
const PROTOCOL = 'ssl.quorum.protocol'
const VERSIONS = 'ssl.quorum.enabledProtocols'
const SUITES = 'ssl.quorum.ciphersuites'

/** By the number of flags that are on afterwards. */
const SASL_ON = ['', 'Accept logins between servers', 'Log in between servers', 'Require logins between servers']
const SASL_OFF = ['Turn off SASL between servers', 'Stop logging in between servers', 'Accept servers without a login']

/** `sslQuorum` decides how a server dials, and `portUnification` makes it accept both ways. */
export function quorumTls({ before, after, keys, isMixed }: Situation): Sequence | null {
  const [next] = after.servers
  const turnsOn = isOn(next, 'sslQuorum')
  if (before.servers.every((old) => isOn(old, 'sslQuorum') === turnsOn)) return null
  const stores = keys.filter((key) => key.startsWith('ssl.quorum.'))
  const both = { ...(turnsOn ? {} : oldValues(stores)), ...fixedValues({ portUnification: true }) }
  const acceptsBoth = before.servers.every((old) => isOn(old, 'portUnification')) && !(turnsOn && stores.length > 0)
  const accept: Round = {
    title: 'Accept servers with and without TLS',
    holds: { ...both, ...fixedValues({ sslQuorum: !turnsOn }) },
  }
  const dial: Round = { title: `Connect to servers ${turnsOn ? 'with' : 'without'} TLS`, holds: both }
  const last: Round = { title: `${turnsOn ? 'Require' : 'Turn off'} TLS between servers` }
  const [first = last, ...rest] = isMixed ? [...(acceptsBoth ? [] : [accept]), dial, last] : []
  return {
    keys: ['sslQuorum', 'portUnification', ...stores],
    why: 'A server with TLS cannot talk to a server without it, so a single rolling restart loses the quorum.',
    rounds: [{ ...first, first: turnsOn ? storesAction('ssl.quorum', next, keys) : [] }, ...rest],
  }
}

/** The number of flags that are on, up to the first one that is off. */
export function saslLevel(server: Server): number {
  const index = SASL_FLAGS.findIndex((key) => !isOn(server, key))
  return index < 0 ? SASL_FLAGS.length : index
}

/** With a principal for each host, a server admits only the hosts that its list had at its start. Source: QuorumPeer.initialize. */
export function admitsOnlyListedHosts(server: Server): boolean {
  return saslLevel(server) > 0 && textOf(server, 'quorum.auth.kerberos.servicePrincipal')?.includes('_HOST') === true
}

export function quorumSasl({ before, after, keys, isMixed }: Situation): Sequence | null {
  const to = saslLevel(after.servers[0])
  const levels = before.servers.map(saslLevel)
  const turnsOn = Math.min(...levels) < to
  const from = turnsOn ? Math.min(...levels) : Math.max(...levels)
  if (from === to) return null
  const own = keys.filter((key) => key.startsWith('quorum.auth.'))
  const steps = Array.from({ length: Math.abs(to - from) }, (_, index) => from + (turnsOn ? index + 1 : -index - 1))
  const holdsAt = (level: number): NonNullable<Round['holds']> => ({
    ...(turnsOn ? {} : { ...oldValues([...own, 'fips-mode']), ...keptValues(LOGIN_KEYS.slice(0, 1)) }),
    ...fixedValues(Object.fromEntries(SASL_FLAGS.map((key, index) => [key, index < level]))),
  })
  return {
    keys: [...new Set([...SASL_FLAGS, ...own]), ...(from === 0 ? LOGIN_KEYS.slice(0, 1) : [])],
    why: `A server that requires SASL rejects the servers that do not use it, so a single rolling restart loses the quorum.${turnsOn && from < 2 ? ' A wrong password shows only with learnerRequireSasl.' : ''}`,
    rounds: (isMixed ? steps : [to]).map((level, index) => ({
      title: (turnsOn ? SASL_ON : SASL_OFF)[level] ?? '',
      holds: level === to ? {} : holdsAt(level),
      first: from === 0 && index === 0 ? [manual('quorum.auth.enableSasl', QUORUM_LOGINS)] : [],
    })),
  }
}

/** Old and new servers need a common version and a common cipher suite. Source: SSLContextAndOptions. */
export function tlsVersions({ before, after, isMixed }: Situation): Sequence | null {
  const pair = [before.servers[0], after.servers[0]]
  if (!isMixed || !pair.every((server) => isOn(server, 'sslQuorum'))) return null
  const itemsOf = (text: string | null): readonly string[] => text?.split(',').map((item) => item.trim()) ?? []
  const versions = pair.map((server) => itemsOf(textOf(server, VERSIONS) ?? textOf(server, PROTOCOL) ?? 'TLSv1.2'))
  const suites = pair.map((server) => itemsOf(textOf(server, SUITES)))
  const areApart = ([was = [], is = []]: readonly (readonly string[])[]): boolean =>
    !was.some((item) => is.includes(item))
  const hasSuites = suites.every(({ length }) => length > 0)
  const all = [...new Set(versions.flat())].sort()
  const needsVersions = areApart(versions) && all.every((version) => version.startsWith('TLSv'))
  if (!needsVersions && !(hasSuites && areApart(suites))) return null
  const holds = {
    ...(needsVersions && fixedValues({ [VERSIONS]: all.join(), [PROTOCOL]: all.at(-1) ?? '' })),
    ...(hasSuites ? fixedValues({ [SUITES]: [...new Set(suites.flat())].join() }) : { [SUITES]: () => undefined }),
  }
  const what = needsVersions ? 'TLS versions' : 'cipher suites'
  return {
    keys: Object.keys(holds),
    why: `A server with only the new ${what} cannot talk to a server with only the old ones.`,
    rounds: [{ title: `Accept the old and the new ${what} between servers`, holds }, { title: `Drop the old ${what}` }],
  }
}
