/** Changes that the old value does not take back, once the servers have used the new one. */
import type { SettingChange } from './precautions.ts'
import { isTrue } from './procedures.ts'
import type { UndoLimit } from './rollout-steps.ts'

/** Null: the old value undoes this change at any time. */
export type Undo = (change: SettingChange) => UndoLimit | null

/** For people, in full sentences. */
export function undoText({ until, isUnsafeAfterwards, afterwards }: UndoLimit): string {
  const limit = isUnsafeAfterwards ? `is safe only until ${until}` : 'is safe at any time'
  return `The old value ${limit}. ${afterwards}`
}

function unsafeAfter(until: string, afterwards: string): UndoLimit {
  return { until, isUnsafeAfterwards: true, afterwards }
}

function lastingAfter(until: string, afterwards: string): UndoLimit {
  return { until, isUnsafeAfterwards: false, afterwards }
}

function whenTurnedOn(limit: UndoLimit): Undo {
  return ({ before, after }) => (isTrue(after) && !isTrue(before) ? limit : null)
}

function whenSwitched(limit: UndoLimit): Undo {
  return ({ before, after }) => (isTrue(after) === isTrue(before) ? null : limit)
}

export const undoRecordLimit: Undo = ({ before, after }) =>
  Number(after) > Number(before)
    ? unsafeAfter(
        'a client writes more than the old limit',
        'After that, a server with the old limit cannot read its data, and does not start.',
      )
    : null

export const undoCompression: Undo = ({ before, after }) =>
  before === '' && after !== ''
    ? lastingAfter(
        'a server writes a compressed snapshot',
        'Releases before 3.6 cannot read compressed snapshots. Before a downgrade, turn compression off and wait for a new snapshot on every server.',
      )
    : null

export const undoDigest = whenSwitched(
  unsafeAfter(
    'a server writes a snapshot with the new value, which it can do at its start',
    'After that, Apache 3.9 and later needs the steps of the opposite change, or it may not start.',
  ),
)

export const undoCloseSessionFormat = whenSwitched(
  unsafeAfter('a session ends', 'After that, the log has the other format, and a server can fail to read it.'),
)

export const undoTtlNodes = whenTurnedOn(
  unsafeAfter(
    'a client creates a TTL znode',
    'After that, a server with the old value takes such znodes for ephemeral ones of ended sessions, and deletes them.',
  ),
)

export const undoReconfig = whenTurnedOn(
  unsafeAfter(
    'someone uses the reconfig command',
    'After that, the old zoo.cfg has an outdated list of servers. Take the list from the conf command.',
  ),
)

export const undoSeveralAddresses = whenTurnedOn(
  unsafeAfter('a server line has several addresses', 'After that, a server with the old value does not start.'),
)

export const undoFolder: Undo = (change) =>
  change.key === 'dataLogDir' && (change.from ?? change.other('dataDir')) === (change.to ?? change.other('dataDir'))
    ? null
    : unsafeAfter(
        'you move the files',
        'After that, the old folder lacks data. Stop the server, and move the files back first.',
      )

export const undoDigestAlgorithm: Undo = () =>
  unsafeAfter(
    'a client writes a digest ACL with the new algorithm',
    'After that, the old value locks the client out of that znode.',
  )

const PURGED = lastingAfter(
  'the first purge, which runs when a server starts',
  'Snapshots and logs that a purge has deleted do not come back.',
)

export const undoPurgeInterval: Undo = ({ before, after }) =>
  parseInt(after) > 0 && !(parseInt(before) > 0) ? PURGED : null

/** Apache keeps at least 3. */
export const undoRetainCount: Undo = ({ before, after }) =>
  Math.max(3, Number(after)) < Number(before) ? PURGED : null

export const undoContainerLifetime: Undo = ({ before, after }) =>
  Number(after) > 0 && (Number(before) <= 0 || Number(after) < Number(before))
    ? lastingAfter('the leader deletes an unused container znode', 'Deleted znodes do not come back.')
    : null
