/** maxClientCnxns and maxCnxns. */
import { defaultNumber } from '../../config/catalogue/catalogue.ts'

/** For clients that reconnect before their old connections are closed. */
const MARGIN = 2

export function connectionLimitFor(connections: number): number {
  return Math.ceil((MARGIN * connections) / 10) * 10
}

/**
 * The limit for the worst case: all clients share one address (NAT, a Kubernetes node) and connect to the only server left.
 *
 * @param written the value of maxClientCnxns; null: the default
 * @returns null if that value is high enough
 */
export function raisedConnectionLimit(written: string | null, sessions: number): number | null {
  const allowed = Number(written ?? defaultNumber('maxClientCnxns'))
  const needed = connectionLimitFor(sessions)
  return allowed === 0 || allowed >= needed ? null : needed
}
