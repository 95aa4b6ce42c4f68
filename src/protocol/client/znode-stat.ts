import { sessionIdOf } from '../../base/kernel/session-id.ts'
import type { Stat } from '../wire/stat.ts'

/**
 * Metadata of a znode. The fields are those of ZooKeeper's Stat record, with the ephemeral owner as a single number.
 */
export interface ZnodeStat extends Omit<Stat, 'ephemeralOwnerHigh' | 'ephemeralOwnerLow'> {
  /** Id of the session that owns an ephemeral znode; 0n for every other znode. */
  readonly ephemeralOwner: bigint
}

export function znodeStatOf(stat: Stat): ZnodeStat {
  return {
    czxid: stat.czxid,
    mzxid: stat.mzxid,
    pzxid: stat.pzxid,
    ctime: stat.ctime,
    mtime: stat.mtime,
    version: stat.version,
    cversion: stat.cversion,
    aversion: stat.aversion,
    ephemeralOwner:
      stat.ephemeralOwnerHigh === 0 && stat.ephemeralOwnerLow === 0
        ? 0n
        : sessionIdOf(stat.ephemeralOwnerHigh, stat.ephemeralOwnerLow),
    dataLength: stat.dataLength,
    numChildren: stat.numChildren,
  }
}
