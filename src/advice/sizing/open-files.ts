/** The limit of open files. Each connection takes one. */

/** The usual limit for servers. A high limit costs nothing. */
const LIMIT_LEAST = 65_536

/** @param openFiles the most that a server has open */
export function fileLimitFor(openFiles: number): number {
  return Math.max(LIMIT_LEAST, 2 ** Math.ceil(Math.log2(2 * openFiles)))
}

/** Clients that reconnect have two connections for a moment. */
export const FILE_SHARE_MAX = 0.8
