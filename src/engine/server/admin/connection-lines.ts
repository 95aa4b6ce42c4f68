import { zxidText } from '../../../base/kernel/zxid.ts'
import { sessionText } from '../../../base/kernel/session-id.ts'
import { OpCode } from '../../../protocol/wire/op-code.ts'
import type { ClientConnection } from '../clients/client-connection.ts'

/** Apache's short operation names (Request.op2String, truncated as in `cons`). */
const SHORT_NAMES: ReadonlyMap<number, string> = new Map<number, string>([
  [OpCode.createSession, 'SESS'],
  [OpCode.closeSession, 'CLOS'],
  [OpCode.ping, 'PING'],
  [OpCode.create, 'CREA'],
  [OpCode.create2, 'CREA'],
  [OpCode.createContainer, 'CREA'],
  [OpCode.createTTL, 'CREA'],
  [OpCode.delete, 'DELE'],
  [OpCode.deleteContainer, 'DELE'],
  [OpCode.setData, 'SETD'],
  [OpCode.getData, 'GETD'],
  [OpCode.exists, 'EXIS'],
  [OpCode.getChildren, 'GETC'],
  [OpCode.getChildren2, 'GETC'],
  [OpCode.getAllChildrenNumber, 'GETACN'],
  [OpCode.getEphemerals, 'GETE'],
  [OpCode.getACL, 'GETA'],
  [OpCode.setACL, 'SETA'],
  [OpCode.multi, 'MULT'],
  [OpCode.multiRead, 'MLTR'],
  [OpCode.check, 'CHEC'],
  [OpCode.sync, 'SYNC'],
  [OpCode.reconfig, 'RECO'],
  [OpCode.setWatches, 'SETW'],
  [OpCode.setWatches2, 'STW2'],
  [OpCode.addWatch, 'ADDW'],
  [OpCode.checkWatches, 'CHKW'],
  [OpCode.removeWatches, 'REMW'],
  [OpCode.whoAmI, 'HOMI'],
])

export function shortOperationName(type: number): string {
  return SHORT_NAMES.get(type) ?? 'NA'
}

/** @param requester the connection that sent the command; null if it came another way, for example by HTTP */
export function briefLine(connection: ClientConnection, requester: ClientConnection | null): string {
  return ` ${lineStart(connection, requester)})`
}

/** @param nowMs on the clock that sets `openedMs` of connections */
export function fullLine(
  connection: ClientConnection,
  requester: ClientConnection | null,
  time: { readonly nowMs: number; readonly wallMs: number },
): string {
  const start = ` ${lineStart(connection, requester)}`
  if (!connection.hasSession) return `${start})`
  const { figures } = connection
  const fields: (readonly [string, number | string])[] = [
    ['sid', sessionText(connection.sessionHigh, connection.sessionLow)],
    ['lop', shortOperationName(figures.lastOperation)],
    ['est', Math.floor(time.wallMs - (time.nowMs - connection.openedMs))],
    ['to', connection.timeoutMs],
  ]
  if (figures.lastCxid >= 0) fields.push(['lcxid', `0x${figures.lastCxid.toString(16)}`])
  fields.push(
    ['lzxid', zxidText(figures.lastZxid)],
    ['lresp', Math.floor(figures.lastResponseMs)],
    ['llat', Math.floor(figures.lastLatencyMs)],
    ['minlat', Math.floor(figures.minLatencyMs)],
    ['avglat', Math.floor(figures.averageLatencyMs)],
    ['maxlat', Math.floor(figures.maxLatencyMs)],
  )
  return `${start}${fields.map(([name, value]) => `,${name}=${value}`).join('')})`
}

/**
 * The number in brackets is the connection's interest set: 1 for reading, 0 for the connection that sent the command.
 */
function lineStart(connection: ClientConnection, requester: ClientConnection | null): string {
  const { address, remotePort, queuedCount, figures } = connection
  const interest = connection === requester ? 0 : 1
  const counts = `queued=${queuedCount},recved=${figures.packetsReceived},sent=${figures.packetsSent}`
  return `/${hostText(address)}:${remotePort}[${interest}](${counts}`
}

/** Puts an IPv6 address in brackets, as Java does before a port. */
export function hostText(address: string): string {
  return address.includes(':') ? `[${address}]` : address
}
