/** All changes of settings that need an order. */
import { defaultNumber } from '../../config/catalogue/catalogue.ts'
import { isWithin } from '../../config/catalogue/release.ts'
import { newAuthority, storesAction } from './certificates.ts'
import { clientSasl, clientTls } from './client-security.ts'
import { isObserver, isOn, textOf, type ConfiguredEnsemble, type Server } from './ensemble.ts'
import { quorumSasl, quorumTls, tlsVersions } from './peer-security.ts'
import { firstSnapshots } from './release-change.ts'
import { fixedValues, manual, oldValues, type Holds, type Round, type Sequence, type Situation } from './sequence.ts'

/** A leader sends a ping every half tick, and a follower may wait as few as 2 of its own ticks for it. */
const TICK_FACTOR_MAX = 3
const LAST_ZXID = 'serializeLastProcessedZxid.enabled'

export function sequencesOf(situation: Situation): readonly Sequence[] {
  return [
    ...[quorumTls, tlsVersions, quorumSasl, clientTls, clientSasl].map((sequence) => sequence(situation)),
    ...(['ssl.quorum', 'ssl'] as const).map((prefix) => newAuthority(prefix, situation)),
    ...[firstSnapshots, digest, tick, adminHttps, observerMasters, severalAddresses].map((sequence) =>
      sequence(situation),
    ),
  ].filter((sequence) => sequence !== null)
}

/**
 * From 3.9 on a snapshot ends with two optional parts, the digest and the last zxid, and nothing marks which it has
 * (FileSnap.deserialize). A snapshot with neither part loads under all settings.
 */
function digest({ before, after }: Situation): Sequence | null {
  const key = 'digest.enabled'
  const [was, is] = [before, after].map(({ servers }) => (textOf(servers[0], key) ?? 'true').toLowerCase() === 'true')
  if (was === is || [before, after].every(({ release }) => release !== null && isWithin(release, '<3.9'))) return null
  return {
    keys: [key, LAST_ZXID],
    why: 'Apache 3.9 and later cannot read snapshots that were written with the other value of digest.enabled, and does not start.',
    rounds: [
      {
        title: 'Write snapshots without a digest',
        holds: { ...(is ? oldValues([key]) : {}), ...fixedValues({ [LAST_ZXID]: false }) },
      },
      { title: 'Finish the change of digest.enabled', first: [{ kind: 'await-snapshot' }] },
    ],
  }
}

function tick({ before, after, isMixed }: Situation): Sequence | null {
  const tickOf = ({ servers }: ConfiguredEnsemble): number =>
    Number(textOf(servers[0], 'tickTime') ?? defaultNumber('tickTime'))
  const from = tickOf(before)
  const to = tickOf(after)
  if (!isMixed || ![from, to].every((ms) => Number.isSafeInteger(ms) && ms > 0)) return null
  // The limits count in ticks, so the larger one of each fits all ticks on the way.
  const larger = (key: string): Holds => ({
    [key]: (old, next) => (Number(textOf(old, key)) > Number(textOf(next, key)) ? old : next).values.get(key),
  })
  const rounds: Round[] = []
  for (let ms = from; Math.max(ms / to, to / ms) > TICK_FACTOR_MAX;) {
    ms = to > from ? ms * TICK_FACTOR_MAX : Math.ceil(ms / TICK_FACTOR_MAX)
    const limits = { ...larger('initLimit'), ...larger('syncLimit'), ...sessionBounds(ms) }
    rounds.push({ title: `Change tickTime to ${ms}`, holds: { ...limits, ...fixedValues({ tickTime: ms }) } })
  }
  if (rounds.length === 0) return null
  return {
    keys: ['tickTime'],
    keepsPrecautions: true,
    why: 'A follower with a much shorter tick than its leader times out between two pings.',
    rounds: [...rounds, { title: `Change tickTime to ${to}` }],
  }
}

/** Apache refuses a minimum above the maximum, and the defaults are 2 and 20 ticks. */
function sessionBounds(tickMs: number): Holds {
  const boundOf = (server: Server, key: string, ticks: number): number =>
    Number(textOf(server, key)) > 0 ? Number(textOf(server, key)) : ticks * tickMs
  const fitting = (old: Server, next: Server): Server =>
    boundOf(next, 'minSessionTimeout', 2) <= boundOf(next, 'maxSessionTimeout', 20) ? next : old
  return Object.fromEntries(
    ['minSessionTimeout', 'maxSessionTimeout'].map((key) => [
      key,
      (old: Server, next: Server) => fitting(old, next).values.get(key),
    ]),
  )
}

function adminHttps({ before, after, keys }: Situation): Sequence | null {
  const key = 'admin.forceHttps'
  if (isOn(before.servers[0], key) || !isOn(after.servers[0], key)) return null
  return {
    keys: [key, 'admin.portUnification'],
    why: 'Without a key store and a trust store, the AdminServer does not start. With them, health checks over HTTP fail.',
    rounds: [
      {
        title: 'Accept HTTP and HTTPS in the AdminServer',
        holds: fixedValues({ 'admin.portUnification': true, [key]: false }),
        first: storesAction('ssl.quorum', after.servers[0], keys),
      },
      {
        title: 'Require HTTPS in the AdminServer',
        first: [manual(key, 'Change the health checks and the monitoring to HTTPS.')],
      },
    ],
  }
}

/** An observer without the setting learns from the leader. */
function observerMasters({ before, after, keys, isMixed }: Situation): Sequence | null {
  const key = 'observerMasterPort'
  if (!isMixed || !keys.includes(key) || ![...before.servers, ...after.servers].some(isObserver)) return null
  const onlyVoters = (side: 'old' | 'next'): Holds => ({
    [key]: (old, next) => (isObserver(next) ? undefined : { old, next }[side].values.get(key)),
  })
  const isSet = ({ servers }: ConfiguredEnsemble): boolean => servers.some(({ values }) => values.has(key))
  const open = {
    title: 'Serve observers from the followers',
    holds: onlyVoters('next'),
    first: [manual(key, 'Open the port between the servers.')],
  }
  return {
    keys: [key],
    why: 'An observer connects to observerMasterPort on the followers, and cannot serve unless they listen on it.',
    rounds: [
      ...(isSet(before) ? [{ title: 'Connect the observers to the leader', holds: onlyVoters('old') }] : []),
      ...(isSet(after) ? [open, { title: 'Connect the observers to the followers' }] : [{ title: `Close ${key}` }]),
    ],
  }
}

export function hasSeveralAddresses({ members }: ConfiguredEnsemble): boolean {
  return members.servers.some(({ endpoints }) => endpoints.length > 1)
}

function severalAddresses({ before, after, keys, isMixed }: Situation): Sequence | null {
  const key = 'multiAddress.enabled'
  if (!isMixed || !keys.includes(key)) return null
  const isOld = before.release !== null && isWithin(before.release, '<3.6')
  if (!isOld && ![before, after].some(hasSeveralAddresses)) return null
  const upgrade: Round = { title: 'Keep one address for each server', holds: oldValues([key]), holdsList: true }
  return {
    keys: [key],
    why: `A server without ${key} cannot read several addresses, and releases before 3.6 cannot read its election messages.`,
    rounds: isOn(after.servers[0], key)
      ? [
          ...(isOld ? [upgrade] : []),
          { title: `Turn on ${key}`, holdsList: true },
          { title: 'Add the further addresses' },
        ]
      : [{ title: 'Remove the further addresses', holds: oldValues([key]) }, { title: `Turn off ${key}` }],
  }
}
