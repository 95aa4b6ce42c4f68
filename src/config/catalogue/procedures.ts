/** The procedures that several settings share, and the functions that choose one by the direction of a change. */
import { deleted, say, setting, type Instruction } from './instruction.ts'
import {
  after,
  changeMembers,
  CLIENT_LOGINS,
  inSteps,
  MOVE_MONITORING,
  NETTY_LINE,
  QUORUM_LOGINS,
  QUORUM_SASL_ON,
  restart,
  ROLLING,
  stopAll,
  storesStep,
} from './rollout-steps.ts'
import type { Procedure, RolloutPlan, SettingChange } from './rollout-steps.ts'

/** A leader sends a ping every half tick, and a follower may wait as few as 2 of its own ticks for it. */
const TICK_FACTOR_MAX = 3

export const isTrue = (value: string): boolean => ['true', 'yes'].includes(value.toLowerCase())
export const rolling: Procedure = () => ROLLING

export function bySwitch(on: Procedure, off: Procedure = rolling): Procedure {
  return (change) => (isTrue(change.after) ? on(change) : off(change))
}

/** A limit of 0 or less is no limit. */
export function ifLowered(lowered: Procedure, raised: Procedure = rolling): Procedure {
  const limit = (value: string): number => (Number(value) > 0 ? Number(value) : Infinity)
  return (change) => (limit(change.after) < limit(change.before) ? lowered(change) : raised(change))
}

export function ifWasSet(changed: Procedure, added: Procedure = rolling): Procedure {
  return (change) => (change.from === null ? added(change) : changed(change))
}

export const changeServerList: Procedure = ({ edit }) => changeMembers(edit)
export const moveMonitoring = after('Health checks and monitoring that use the old address fail.', MOVE_MONITORING)
export const moveClients = after(
  'Clients lose each server that restarts, if they use the old address.',
  'Give every client a connection string that works before and after the change. It may list both addresses.',
)
export const changeClientIdentity = after(
  'Clients whose login or identity changes lose access to their znodes.',
  'Give every client a login that works before and after the change, and add its new identity to the ACLs.',
)
export const requireLogin = after(
  'The server closes the sessions of clients that have not logged in.',
  CLIENT_LOGINS,
  restart(say`Set ${setting('authProvider.sasl', 'org.apache.zookeeper.server.auth.SASLAuthenticationProvider')}`),
  'Give every client a login, and check that each one uses it.',
)
const quorumSaslOff = inSteps(
  'A server that requires SASL rejects the servers that have stopped using it.',
  restart(say`Set ${setting('quorum.auth.serverRequireSasl', false)}`),
  restart(say`Set ${setting('quorum.auth.learnerRequireSasl', false)}`),
  restart(say`Set ${setting('quorum.auth.enableSasl', false)}`),
)
export const quorumTlsOff = inSteps(
  'A server without TLS cannot talk to a server that requires it.',
  restart(say`Set ${setting('portUnification', true)}`),
  restart(say`Set ${setting('sslQuorum', false)}`),
  restart(say`Delete ${deleted('portUnification')}`),
)

export function needsClientTls({ edit, other }: SettingChange): RolloutPlan {
  const missing = [
    ...((other('serverCnxnFactory') ?? '').includes('Netty') ? [] : [say`Set ${NETTY_LINE}.`]),
    ...(other('ssl.keyStore.location') === null ? [storesStep('ssl')] : []),
  ]
  if (missing.length === 0) return ROLLING
  return inSteps('TLS for clients works only with Netty and a key store.', ...missing, restart(edit))
}

export function changeTick({ before, after: value, edit, other }: SettingChange): RolloutPlan {
  const from = Number(before)
  const to = Number(value)
  if (![from, to].every((tick) => Number.isSafeInteger(tick) && tick > 0)) return ROLLING
  const between: Instruction[] = []
  for (
    let tick = from;
    Math.max(tick / to, to / tick) > TICK_FACTOR_MAX;
    between.push(restart(say`Set ${setting('tickTime', tick)}`))
  )
    tick = to > from ? tick * TICK_FACTOR_MAX : Math.ceil(tick / TICK_FACTOR_MAX)
  const isShorter = to < from && other('maxSessionTimeout') === null
  const reasons = [
    ...(between.length > 0 ? ['A follower with a much shorter tick than its leader times out between two pings.'] : []),
    ...(isShorter ? ['The longest session timeout is 20 ticks, so clients can get a shorter one than before.'] : []),
  ]
  const check = isShorter
    ? [
        say`Check the session timeouts of the clients with the cons command. To keep them, set ${setting('maxSessionTimeout')}.`,
      ]
    : []
  return reasons.length === 0 ? ROLLING : inSteps(reasons.join(' '), ...check, ...between, restart(edit))
}

export function changeTlsOf(who: 'server' | 'client'): Procedure {
  return ({ edit }) =>
    inSteps(
      `TLS connections fail if a ${who}'s certificate, host name, protocol or cipher does not fit the new value.`,
      `Check that every ${who} fits both the old and the new value. A new CA goes into all trust stores first.`,
      say`${edit} on one follower. Restart it, and check that ${who === 'server' ? 'it joins the ensemble' : 'clients connect to it'}.`,
      'Change and restart the other servers one at a time.',
    )
}

export const changeHeap: Procedure = (change) =>
  Number(change.after) > Number(change.before || Infinity)
    ? after(
        'A heap that does not fit into memory makes the server swap, or ends it.',
        'Check that the machine or container has the memory.',
      )(change)
    : after(
        'A server whose data does not fit into the heap cannot start.',
        'Check the heap in use after a full collection on the production servers.',
      )(change)

export const changeVotes: Procedure = ({ edit }) =>
  stopAll('Servers that count votes differently can elect two leaders.', edit)

/** A leader without the setting answers the writes of local sessions with SessionExpired (LeaderSessionTracker.checkSession). */
export const useLocalSessions: Procedure = ({ edit, other }) =>
  stopAll(
    'In a rolling restart, new clients of a changed server cannot write until a changed server leads. With the setting, each election expires all clients without an ephemeral znode, and they lose their watches.',
    isTrue(other('localSessionsUpgradingEnabled') ?? '')
      ? edit
      : say`${edit}. Set ${setting('localSessionsUpgradingEnabled', true)}`,
    'Check that every client opens a new session, and sets its watches again, after its session has expired.',
  )

export const COMPRESSION_HARM =
  'A purge takes a cut-off compressed snapshot for intact, so after a full disk it can delete the last intact one. The AdminServer cannot restore its own backup until you decompress the file.'

export const changeCompression: Procedure = (change) => {
  const method = change.after.toLowerCase()
  const isSnappy = method === 'snappy'
  if (!isSnappy && method !== 'gz') return ROLLING
  return after(
    `${COMPRESSION_HARM}${isSnappy ? ' Without a working snappy library, the server cannot write or read its snapshots.' : ''}`,
    ...(isSnappy
      ? ['Check that snappy-java is on the class path, and that the temporary folder of Java is not mounted noexec.']
      : []),
    `Check that your backup accepts snapshot.*.${method} files. Releases before 3.6 cannot read them.`,
    'Check that your restore decompresses a backup before it sends the file to the AdminServer.',
    'Check that an alert fires before the disk is full. Copy version-2 elsewhere after a full disk, before a start or a purge.',
  )(change)
}

export const changeQuorumLogin: Procedure = after(
  'A server without a working login cannot join the ensemble.',
  'Give all servers JAAS sections and principals for both the old and the new value.',
)

export const setTestSetting: Procedure = (change) =>
  change.to === null
    ? ROLLING
    : after('The setting is for tests, and can hide the loss of data.', 'Back up version-2 on every server.')(change)

export const changeRecordLimit: Procedure = (change) =>
  Number(change.after) > Number(change.before)
    ? inSteps(
        'A server with the old limit cannot read a larger record from the others.',
        restart(change.edit),
        'Only then raise the limit in the clients, and write larger values.',
      )
    : after(
        'A server refuses to start if its snapshot or log has a record above the new limit.',
        'Lower the limit in all clients. Shrink or delete the znodes that are larger.',
        'Wait until every server has written two new snapshots.',
      )(change)

export const changeClientAddress: Procedure = (change) =>
  change.key === 'clientPort' && change.from === null ? ROLLING : moveClients(change)

export const changeConnectionLimit: Procedure = ifLowered(
  after(
    'The server refuses connections above the limit. Clients behind one proxy or NAT share an address.',
    'Count the connections with the cons command. Choose a limit that also holds while one server is down.',
  ),
)

export const switchTtlNodes: Procedure = bySwitch(
  ({ edit }) =>
    inSteps(
      'A server without this setting misreads TTL znodes, and a server id above 254 stops a server with it.',
      'Check that all server ids are 254 or less.',
      restart(edit),
      'Only then let clients create TTL znodes.',
    ),
  after(
    'Existing TTL znodes are misread without this setting.',
    'Delete all TTL znodes, and stop the clients that create them.',
  ),
)

export const changeSuperuser: Procedure = ifWasSet(
  after(
    'Tools that use the old superuser lose access.',
    'Give these tools another login, or ACL entries of their own.',
  ),
  after('This login gets access to znodes whatever their ACLs say.', 'Check who has the credentials.'),
)

export const switchAccessException: Procedure = bySwitch(
  after(
    'The server then accepts clients that it cannot identify.',
    'Check that only trusted clients reach the servers.',
  ),
  after(
    'Clients that depend on this exception lose access.',
    'Find these clients in the server log, and correct their logins or the ACLs.',
  ),
)

export const changeLoginProvider: Procedure = ifWasSet(
  changeClientIdentity,
  after(
    'A client with wrong SASL credentials was ignored so far, and is now disconnected.',
    'Check the credentials of the clients that already try to log in.',
  ),
)

export const switchQuorumSasl: Procedure = (change) => {
  const order = ['enableSasl', 'learnerRequireSasl', 'serverRequireSasl'].map((name) => `quorum.auth.${name}`)
  const isOn = isTrue(change.after)
  const index = order.indexOf(change.key)
  // One stage is safe when all stages before it are complete.
  const earlier = isOn ? order.slice(0, index) : order.slice(index + 1)
  if (earlier.some((key) => isTrue(change.other(key) ?? '') !== isOn)) return isOn ? QUORUM_SASL_ON : quorumSaslOff
  return isOn
    ? after(
        'A server without a working login cannot join the ensemble.',
        index === 0
          ? QUORUM_LOGINS
          : say`Check that all servers already run with ${setting(order[index - 1] ?? change.key, true)}.`,
      )(change)
    : ROLLING
}
