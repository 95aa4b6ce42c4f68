/** The risks from hosts that reach the ports between the servers. */
import { listed } from '../../../base/kernel/list-text.ts'
import { allOf, deleted, say, setting, type Instruction } from '../../../config/catalogue/instruction.ts'
import type { ServerView } from '../../../config/deployment/server-view.ts'
import { checksNamesInFips } from '../../releases/fips-names.ts'
import { isLoopback } from '../../../config/zoocfg/host-name.ts'
import type { ServerLine } from '../../../config/zoocfg/server-line.ts'
import { hasSasl } from './client-ports.ts'
import { loginMechanism } from './protection.ts'
import { CERTS_HINT, isOn, wordOf, type RiskChecks } from './risk-check.ts'
import { lacksFix } from '../../../config/catalogue/release.ts'
import { fixedReleasesOf } from '../../releases/known-bugs.ts'

const LOOKUP = 'ssl.quorum.allowReverseDnsLookup'

export const PEER_RISKS: RiskChecks = {
  'peers-unauthenticated': function* (server) {
    const member = reachableMember(server)
    if (member === null || requiresPeerLogin(server)) return
    const effect = `Anyone who reaches ${portsText(member)} can join as a server, read all data and, as leader, replace it.`
    if (!isOn(server, 'sslQuorum')) {
      const isSaslOptional = isOn(server, 'quorum.auth.enableSasl')
      yield server.at(
        isSaslOptional ? 'quorum.auth.serverRequireSasl' : 'sslQuorum',
        isSaslOptional ? 'servers may connect without their SASL login' : 'any host can join as a server',
        {
          effect,
          mend: isSaslOptional
            ? say`Set ${setting('quorum.auth.learnerRequireSasl', true)} and ${setting('quorum.auth.serverRequireSasl', true)}.`
            : turnTlsOn(isOn(server, 'portUnification')),
        },
      )
      return
    }
    const open = [
      ...(isOn(server, 'portUnification') ? ['portUnification'] : []),
      ...(wordOf(server, 'ssl.quorum.clientAuth') === 'need' ? [] : ['ssl.quorum.clientAuth']),
    ]
    const [first] = open
    if (first === undefined) return
    const values = open.map((key) => `${key}=${server.written(key)}`)
    yield server.at(first, `servers accept other servers without a certificate (${values.join(', ')})`, {
      effect,
      mend: say`Delete ${allOf(open.map((key) => deleted(key)))}.`,
    })
  },
  'peers-unencrypted': function* (server) {
    const member = reachableMember(server)
    const isMixed = isOn(server, 'portUnification')
    const isTls = isOn(server, 'sslQuorum')
    // In the other cases, the fix of peers-unauthenticated is TLS.
    const isOwnRisk = isTls ? isMixed && requiresPeerLogin(server) : isOn(server, 'quorum.auth.enableSasl')
    if (member === null || !isOwnRisk) return
    yield server.at(
      isMixed ? 'portUnification' : 'sslQuorum',
      isMixed ? 'servers may connect without TLS (portUnification=true)' : 'there is no TLS between servers',
      {
        mend: isTls ? say`Delete ${deleted('portUnification')}.` : turnTlsOn(isMixed),
      },
    )
  },
  'peer-names-unchecked': function* (server) {
    if (reachableMember(server) === null || !isOn(server, 'sslQuorum') || requiresPeerLogin(server)) return
    const off = ['ssl.quorum.hostnameVerification', 'ssl.quorum.clientHostnameVerification'].filter(
      (key) => server.written(key) !== null && !isOn(server, key),
    )
    const usesOwnCheck = !isOn(server, 'fips-mode')
    const isFips = !usesOwnCheck && !checksNamesInFips(server.release)
    const [first = 'fips-mode'] = off
    const hasLookup =
      (usesOwnCheck || isFips) &&
      lacksFix(server.release, fixedReleasesOf('CVE-2026-24281')) === false &&
      server.isTrue(LOOKUP)
    if (off.length === 0 && !isFips) {
      const what = 'servers believe reverse DNS when they check the host name in a certificate (CVE-2026-24281)'
      const effect =
        'Any certificate of the same CA is enough to join as a server, for someone who controls reverse DNS.'
      if (hasLookup) yield server.at(LOOKUP, what, { effect, mend: checkNames([], false, true) })
      return
    }
    const causes = [...off.map((key) => `${key}=${server.written(key)}`), ...(isFips ? ['fips-mode=true'] : [])]
    const isDefault = isFips && server.written('fips-mode') === null
    yield server.at(
      first,
      `servers do not check the host name in each other's certificates (${causes.join(', ')}${isDefault ? ' by default' : ''})`,
      { mend: checkNames(off, isFips, hasLookup) },
    )
  },
  'passwords-refused': function* (server, local) {
    if (!isOn(server, 'fips-mode') || loginMechanism(server, local) === 'kerberos') return
    const logins = [
      ...(hasSasl(server) ? ['clients'] : []),
      ...(isOn(server, 'quorum.auth.enableSasl') ? ['servers'] : []),
    ]
    if (logins.length === 0) return
    const how = server.written('fips-mode') === null ? 'fips-mode is on by default' : 'fips-mode is on'
    yield server.at('fips-mode', `${listed(logins)} cannot log in with a password, because ${how}`)
  },
}

/** Whether servers must log in to each other with SASL. */
function requiresPeerLogin(server: ServerView): boolean {
  return ['enableSasl', 'learnerRequireSasl', 'serverRequireSasl'].every((name) => isOn(server, `quorum.auth.${name}`))
}

/** A member whose port other machines reach; null if there is none. */
function reachableMember(server: ServerView): ServerLine | null {
  if (!server.isDistributed) return null
  const isOpen = ({ endpoints }: ServerLine): boolean => endpoints.some(({ host }) => !isLoopback(host))
  return server.possibleLines.find((line) => isOpen(line) || isOn(server, 'quorumListenOnAllIPs')) ?? null
}

function portsText({ endpoints: [{ quorumPort, electionPort }] }: ServerLine): string {
  return `port ${quorumPort} or ${electionPort}`
}

function turnTlsOn(isMixed: boolean): Instruction {
  const changes = [
    setting('sslQuorum', true),
    ...(isMixed ? [setting('portUnification', false)] : []),
    setting('ssl.quorum.keyStore.location'),
    setting('ssl.quorum.trustStore.location'),
  ]
  return say`Set ${allOf(changes)}. ${CERTS_HINT}`
}

/** @param off the settings that turn the check of host names off */
function checkNames(off: readonly string[], isFips: boolean, hasLookup: boolean): Instruction {
  const set = [...(isFips ? [setting('fips-mode', false)] : []), ...(hasLookup ? [setting(LOOKUP, false)] : [])]
  // Without the lookup, a server knows only the address of a server that connects to it.
  const need = hasLookup ? ' Each certificate must first list the IP address of its server.' : ''
  if (off.length === 0) return say`Set ${allOf(set)}.${need}`
  return say`Delete ${allOf(off.map((key) => deleted(key)))}${set.length > 0 ? say` and set ${allOf(set)}` : ''}.${need}`
}
