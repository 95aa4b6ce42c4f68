/** Figures that follow from several facts. Null: the record lacks what they need. */
import type { Facts } from './production.ts'

/** A typical path, for records that do not tell paths from values. */
export const ASSUMED_PATH_BYTES = 40
/** Checksum, lengths, header and digest of a write in Apache's log. */
export const TRANSACTION_FRAME_BYTES = 69

/** The lengths, the ACL and the stat of a znode in Apache's snapshot. */
export const SNAPSHOT_ZNODE_BYTES = 76

export function meanPathBytes({ znodes, dataBytes, pathBytes }: Facts): number | null {
  if (znodes === undefined || znodes.value === 0) return null
  if (pathBytes !== undefined) return Math.round(pathBytes.value / znodes.value)
  return dataBytes === undefined ? null : Math.min(ASSUMED_PATH_BYTES, Math.round(dataBytes.value / znodes.value))
}

export function meanValueBytes(facts: Facts): number | null {
  const { znodes, dataBytes } = facts
  const pathBytes = meanPathBytes(facts)
  if (znodes === undefined || dataBytes === undefined || pathBytes === null) return null
  return Math.max(0, Math.round(dataBytes.value / znodes.value) - pathBytes)
}

/** Global and local sessions. Every connection has a session, so there are at least as many. */
export function clientCount({ sessions, localSessions, connections }: Facts): number | null {
  if (sessions === undefined && localSessions === undefined && connections === undefined) return null
  return Math.max((sessions?.value ?? 0) + (localSessions?.value ?? 0), connections?.value ?? 0)
}

export function requestsPerSecond({ readsPerSecond, writesPerSecond }: Facts): number | null {
  if (readsPerSecond === undefined && writesPerSecond === undefined) return null
  return (readsPerSecond?.value ?? 0) + (writesPerSecond?.value ?? 0)
}
