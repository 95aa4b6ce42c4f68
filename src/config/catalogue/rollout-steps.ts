/** The procedures for changes that a plain rolling restart would break. */
import { deleted, say, setting, type Change, type Instruction } from './instruction.ts'

/** `rolling`: change the file and restart one server at a time. `steps`: that alone can lose data or lock clients out. */
export type RolloutPlan =
  | { readonly kind: 'rolling'; readonly undo?: UndoLimit }
  | {
      readonly kind: 'steps'
      /** The harm of the change without the steps, in full sentences. */
      readonly why: string
      /** In order, each in full sentences. */
      readonly steps: readonly Instruction[]
      /** Set if the steps stop all servers, in place of a rolling restart. */
      readonly stopsAll?: true
      readonly undo?: UndoLimit
    }

export interface SettingChange {
  readonly key: string
  /** Null: not set. */
  readonly from: string | null
  readonly to: string | null
  /** The values with the default filled in; empty without one. */
  readonly before: string
  readonly after: string
  /** `Set key=value` or `Delete key`, without a secret. */
  readonly edit: Instruction
  readonly other: (key: string) => string | null
  /** The default of another setting, if it is a number. */
  readonly defaultOf: (key: string) => number
}

/** Chooses the steps for one change of a setting. */
export type Procedure = (change: SettingChange) => RolloutPlan

export const ROLLING: RolloutPlan = { kind: 'rolling' }
export const NETTY_LINE = setting('serverCnxnFactory', 'org.apache.zookeeper.server.NettyServerCnxnFactory')
export const NEXT_SERVER = 'Wait until the server serves again. Repeat with the next server, the leader last.'
export const STOP_ALL = 'Check that all servers show the same Zxid in srvr, then stop all of them.'
const NO_FIPS = say`From Apache 3.9 on, logins with passwords also need ${setting('fips-mode', false)}.`
const LAST_ZXID = 'serializeLastProcessedZxid.enabled'
const NEW_SNAPSHOT =
  'Wait until every server has a snapshot.* file that is newer than its restart. That takes up to snapCount writes.'

export function inSteps(why: string, ...steps: readonly Instruction[]): RolloutPlan {
  return { kind: 'steps', why, steps }
}

export function withOutage(why: string, ...steps: readonly Instruction[]): RolloutPlan {
  return { kind: 'steps', why, steps, stopsAll: true }
}

/** A step that is one rolling restart. */
export function restart(edit: Instruction): Instruction {
  return say`${edit}. Restart the servers one at a time.`
}

/** @param first what must be true before the rolling restart */
export function after(
  why: string,
  ...first: readonly Instruction[]
): (change: Pick<SettingChange, 'edit'>) => RolloutPlan {
  return ({ edit }) => inSteps(why, ...first, restart(edit))
}

/** @param prefix `ssl` for clients; `ssl.quorum` for servers and the AdminServer */
export function storesStep(prefix: 'ssl' | 'ssl.quorum'): Instruction {
  const part = (name: string): Change => setting(`${prefix}.${name}`)
  return say`Put a key store and a trust store on each server. Set ${part('keyStore.location')} and ${part('trustStore.location')}. A store with a password also needs ${part('keyStore.password')} or ${part('trustStore.password')}.`
}

export function moveData({
  from,
  to,
  edit,
  other,
}: Pick<SettingChange, 'from' | 'to' | 'edit' | 'other'>): RolloutPlan {
  const source = from === null ? 'the old folder' : `"${from}"`
  const target = to === null ? 'the new folder' : `"${to}"`
  const logs = from !== null && other('dataLogDir') === from ? ' Change dataLogDir in the same way.' : ''
  return inSteps(
    'Apache does not move its files. With another dataDir, the server starts with an empty tree.',
    'Stop one server.',
    `Move version-2 and myid from ${source} to ${target}. Keep their owner.`,
    say`${edit}.${logs} Start the server.`,
    NEXT_SERVER,
  )
}

export function moveLogs({
  from,
  to,
  edit,
  other,
}: Pick<SettingChange, 'from' | 'to' | 'edit' | 'other'>): RolloutPlan {
  const [source, target] = [from, to].map((path) => `"${path ?? other('dataDir') ?? '<dataDir>'}/version-2"`)
  if (source === target) return ROLLING
  return inSteps(
    'Apache does not move its transaction logs. Without them, the server refuses to start or loses the newest writes.',
    'Stop one server.',
    `Move the log.* files from ${source} to ${target}. Keep their owner.`,
    say`${edit}. Start the server.`,
    NEXT_SERVER,
  )
}

/**
 * From 3.9 on a snapshot ends with two optional parts, the digest and the last zxid, and nothing marks which it has
 * (FileSnap.deserialize). A snapshot with neither part loads under all settings.
 */
export function switchDigest({ after: value, edit }: Pick<SettingChange, 'after' | 'edit'>): RolloutPlan {
  const why = 'Apache 3.9 and later cannot read snapshots that were written with the other value, and does not start.'
  return value.toLowerCase() === 'true'
    ? inSteps(
        why,
        restart(say`Set ${setting(LAST_ZXID, false)}`),
        NEW_SNAPSHOT,
        restart(say`${edit}. Delete ${deleted(LAST_ZXID)}`),
      )
    : inSteps(
        why,
        restart(say`${edit}. Set ${setting(LAST_ZXID, false)}`),
        NEW_SNAPSHOT,
        restart(say`Delete ${deleted(LAST_ZXID)}`),
      )
}

export function purge({ edit, other }: Pick<SettingChange, 'edit' | 'other'>, count?: string): RolloutPlan {
  const kept = Math.max(3, Number(count ?? other('autopurge.snapRetainCount')) || 3)
  return inSteps(
    `At each start and interval, purging deletes all but the newest ${kept} snapshots, and the transaction logs before them.`,
    'Copy the older snapshot.* and log.* files elsewhere if you need them as a backup.',
    restart(edit),
  )
}

export const MEMBERS_HARM =
  'New servers without data can outvote the old ones, and all znodes are then lost. Servers with different lists can elect two leaders, or none.'
export const BACK_UP = 'Back up version-2 of dataDir and dataLogDir.'
export const WITH_RECONFIG = say`With ${setting('reconfigEnabled', true)}, keep this order, but use the reconfig command instead of the edits and restarts.`

/** For a change whose two lists are not known. */
export function changeMembers(edit: Instruction): RolloutPlan {
  return inSteps(
    MEMBERS_HARM,
    `${BACK_UP} For a change from or to a single server, follow the steps of zktune diff OLD NEW instead.`,
    say`Change one voter per round, and add all new servers before you remove one. ${WITH_RECONFIG}`,
    say`${edit}. Give all servers the same list. Keep the data of every existing server, also if it moves.`,
    'Start a new server first, with its myid and an empty data folder. Wait until the server follows.',
    'Update the connection strings of the clients.',
    'If the leader loses its vote, stop it until another server leads, and start it with its old list.',
    'Restart the followers one at a time, but leave a server that loses its vote running. Wait until each one serves.',
    'Stop a server that loses its vote. Restart the leader. If the stopped server becomes an observer, start it.',
  )
}

/** The first quorum must need the vote of the server with the data, which then wins the election. */
export function growFromOne(edit: Instruction, voters: number): RolloutPlan {
  return withOutage(
    'New servers without data can elect a leader among themselves. The existing server then takes their empty tree.',
    `Plan an outage. Stop the existing server, and keep its data folders. ${BACK_UP}`,
    say`${edit}. Give all servers this list, ${setting('initLimit')}, ${setting('syncLimit')} and their myid.`,
    'If the existing server is not a voter in the list, copy its version-2 folders to a voter, which takes its place.',
    say`Start the server with the data, and only ${Math.floor(voters / 2)} of the empty voters. With ${setting('db.autocreate', false)}, such a voter needs a file named initialize beside the version-2 of its logs.`,
    'Wait until each started server shows your znodes in the Node count of srvr.',
    'Start the remaining servers. Update the connection strings of the clients.',
  )
}

export function shrinkToOne(edit: Instruction): RolloutPlan {
  return withOutage(
    'A single server accepts writes on its own, so it must have all data and must not run beside the others.',
    `Plan an outage, and stop the clients that write. ${STOP_ALL} ${BACK_UP}`,
    say`${edit}. Keep the data folders of the remaining server, or copy them if it is a new machine.`,
    'Start only the remaining server. Update the connection strings of the clients.',
  )
}

export function changeVoterCount(edit: Instruction, from: number, to: number): RolloutPlan {
  if (from === 1) return growFromOne(edit, to)
  return to === 1 ? shrinkToOne(edit) : changeMembers(edit)
}

/** @param first what must be true before the outage */
export function stopAll(why: string, edit: Instruction, ...first: readonly Instruction[]): RolloutPlan {
  return withOutage(
    why,
    ...first,
    `Plan an outage. ${STOP_ALL}`,
    say`${edit}. Do this on all servers.`,
    'Start all servers.',
  )
}

export function quorumTlsOn(hasStores: boolean): RolloutPlan {
  return inSteps(
    'A server with TLS cannot talk to a server without it, so a single rolling restart loses the quorum.',
    ...(hasStores ? [] : [storesStep('ssl.quorum')]),
    restart(say`Set ${setting('portUnification', true)} and ${setting('sslQuorum', false)}`),
    restart(say`Set ${setting('sslQuorum', true)}`),
    restart(say`Delete ${deleted('portUnification')}`),
  )
}

export const QUORUM_LOGINS = say`Add QuorumServer and QuorumLearner sections to the JAAS file of each server (-Djava.security.auth.login.config). ${NO_FIPS}`

export const QUORUM_SASL_ON = inSteps(
  'A server that requires SASL rejects the servers that do not use it yet, so a single rolling restart loses the quorum.',
  QUORUM_LOGINS,
  restart(
    say`Set ${setting('quorum.auth.enableSasl', true)}, ${setting('quorum.auth.learnerRequireSasl', false)} and ${setting('quorum.auth.serverRequireSasl', false)}`,
  ),
  restart(say`Set ${setting('quorum.auth.learnerRequireSasl', true)}`),
  restart(say`Set ${setting('quorum.auth.serverRequireSasl', true)}`),
)

export const CLIENT_LOGINS = say`Add a Server section to the JAAS file of each server (-Djava.security.auth.login.config). ${NO_FIPS}`

export const MOVE_MONITORING =
  'Change the health checks and the monitoring that use this port, so that they work afterwards.'

export function adminHttps({ edit, other }: Pick<SettingChange, 'edit' | 'other'>): RolloutPlan {
  const hasStores = ['keyStore', 'trustStore'].every((store) => other(`ssl.quorum.${store}.location`) !== null)
  return inSteps(
    'Without a key store and a trust store, the AdminServer does not start. With them, health checks over HTTP fail.',
    ...(hasStores ? [] : [storesStep('ssl.quorum')]),
    restart(say`Set ${setting('admin.portUnification', true)} and ${setting('admin.forceHttps', false)}`),
    'Change the health checks and the monitoring to HTTPS.',
    restart(say`${edit}. Delete ${deleted('admin.portUnification')}`),
  )
}

/** The end of the time in which the old value undoes a change. */
export interface UndoLimit {
  /** The event, as a clause. */
  readonly until: string
  /** True: after the event, the old value alone stops a server, loses data or locks clients out. False: only an effect remains. */
  readonly isUnsafeAfterwards: boolean
  /** The harm or the effect, in full sentences. */
  readonly afterwards: string
}
