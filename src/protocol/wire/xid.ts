/**
 * Request numbers (xids) with a special meaning. Ordinary requests count from 1.
 *
 * Source: ClientCnxn and ServerCnxn (Apache ZooKeeper 3.9).
 */
export const Xid = {
  /** A watch event sent by the server; it belongs to no request. */
  event: -1,
  /** The reply to a ping always has this xid, whatever the xid of the request. */
  ping: -2,
  auth: -4,
  setWatches: -8,
  /** The first ordinary request. The count returns here after 2^31 - 1. */
  first: 1,
} as const
