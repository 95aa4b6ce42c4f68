/** maxClientCnxns and maxCnxns. */

/** For clients that reconnect before their old connections are closed. */
const MARGIN = 2

export function connectionLimitFor(connections: number): number {
  return Math.ceil((MARGIN * connections) / 10) * 10
}
