/** The limits of open files, of connections, and of the time to join. */
import { durationText } from '../../base/kernel/duration-text.ts'
import { counted, grouped } from '../../base/text/numbers.ts'
import { defaultNumber } from '../../config/catalogue/catalogue.ts'
import { clientCount } from '../../config/production/derived-figures.ts'
import { connectionLimitFor } from '../../advice/sizing/connections.ts'
import { clientsPerServer, fullSyncMsIn, openFilesPerServer } from '../../advice/sizing/demand.ts'
import { fullSyncText, INIT_MARGIN, initLimitMsFor } from '../../advice/sizing/full-sync.ts'
import { fileLimitFor } from '../../advice/sizing/open-files.ts'
import { serverCount } from '../../advice/sizing/provision.ts'
import { isExceeded } from '../../advice/sizing/room.ts'
import {
  changeTo,
  CLIENT_FACTS,
  offerOf,
  periodsOf,
  todayOf,
  TREE_FACTS,
  type Advice,
  type AdviceInput,
} from './advice.ts'

const FILES = 'container.openFiles'
/** An offered limit for one address leaves this much room for new clients. */
const OFFERED_CONNECTIONS_LEAST = 1_000
/** A shorter initLimit is offered only above this time, and above several times the calculated one. */
const LONG_INIT_MS = 10 * 60_000
const LONG_INIT_FACTOR = 4

/** A lower limit would save nothing, so there is no offer. */
export function openFilesAdvice(input: AdviceInput): Advice | null {
  const { production, provision } = input
  const files = openFilesPerServer(production, provision)
  if (files === null) return null
  const calculated = fileLimitFor(files)
  const size = {
    key: FILES,
    today: provision.values[FILES],
    calculated,
    why: `A server keeps about ${grouped(files)} files open: one for each connection, plus its own files. A high limit costs nothing.`,
    restsOn: periodsOf(production, [...CLIENT_FACTS, 'openFiles']),
  } as const
  const isTooSmall = isExceeded(FILES, production, provision)
  if (isTooSmall === null) return { size: { ...size, verdict: 'unknown' } }
  if (!isTooSmall) return { size: { ...size, verdict: 'enough' } }
  return { size: { ...size, verdict: 'too-small' }, change: changeTo(input, FILES, calculated) }
}

/** The record does not tell how many clients share an address, so the calculated limit holds even if all do. */
export function addressLimitAdvice(input: AdviceInput): Advice | null {
  const { production, provision } = input
  const key = 'maxClientCnxns'
  const limit = provision.values[key]
  const clients = clientsPerServer(production, provision)
  if (clients === null) return null
  const needed = Math.max(connectionLimitFor(clients), 10)
  const calculated = Math.max(needed, defaultNumber(key))
  const size = {
    key,
    today: todayOf(input.today, key),
    calculated,
    why: `The limit counts the connections of one address. If all clients share one, as behind NAT, a server gets ${grouped(clients)} from it, and twice as many while they reconnect. With a higher limit, a client that leaks connections is stopped later.`,
    restsOn: periodsOf(production, CLIENT_FACTS),
  } as const
  if (limit === null) return { size: { ...size, verdict: 'unknown' } }
  if (limit <= 0) {
    const offered = Math.max(connectionLimitFor(clientCount(production) ?? 0), OFFERED_CONNECTIONS_LEAST)
    const gain = 'A client that leaks connections is stopped before the server runs out of open files.'
    const question = `Do fewer than ${grouped(offered)} connections come from any one address, also at your peaks?`
    const offer = offerOf('connection-limit', [changeTo(input, key, offered)], gain, question)
    return { size: { ...size, verdict: 'larger-than-needed' }, offer }
  }
  if (limit >= needed) return { size: { ...size, verdict: provision.hasFiles ? 'enough' : 'unknown' } }
  const gain = `No client is refused when it moves to another server. The cost: an application that leaks connections can open ${grouped(calculated)}.`
  const question = `Do more than ${counted(Math.floor(limit / 2), 'client')} share one address, such as a proxy, a NAT gateway or a Kubernetes node?`
  const offer = { ...offerOf('more-connections', [changeTo(input, key, calculated)], gain, question), losses: [] }
  const change = changeTo(input, key, calculated)
  return { size: { ...size, verdict: 'unknown' }, ...(provision.hasFiles ? { offer } : { change }) }
}

export function connectionLimitAdvice(input: AdviceInput): Advice | null {
  const { production, provision } = input
  const key = 'maxCnxns'
  const isTooSmall = isExceeded(key, production, provision)
  if (isTooSmall === null) return null
  const clients = clientsPerServer(production, provision) ?? 0
  const size = {
    key,
    today: provision.values[key],
    calculated: connectionLimitFor(clients),
    why: `A server has ${counted(clients, 'connection')}, and twice as many while clients reconnect.`,
    restsOn: periodsOf(production, CLIENT_FACTS),
  } as const
  if (!isTooSmall) return { size: { ...size, verdict: 'enough' } }
  return { size: { ...size, verdict: 'too-small' }, change: changeTo(input, key, size.calculated) }
}

export function initLimitAdvice(input: AdviceInput): Advice | null {
  const { production, provision } = input
  const key = 'initLimit'
  const { initLimit, tickTime } = provision.values
  const syncMs = fullSyncMsIn(production)
  if (syncMs === null || tickTime === null || tickTime <= 0 || serverCount(provision) === 1) return null
  const calculated = Math.ceil(initLimitMsFor(syncMs) / tickTime)
  const size = {
    key,
    today: todayOf(input.today, key),
    calculated,
    why: `${fullSyncText(syncMs)} The limit is ${INIT_MARGIN} times that and at least ${durationText(initLimitMsFor(0))}, in ticks of ${durationText(tickTime)}.`,
    restsOn: periodsOf(production, TREE_FACTS),
  } as const
  if (initLimit === null) return { size: { ...size, verdict: 'unknown' } }
  if (isExceeded(key, production, provision) === true)
    return {
      size: { ...size, verdict: provision.hasFiles ? 'too-small' : 'unknown' },
      change: changeTo(input, key, calculated),
    }
  if (!provision.hasFiles) return { size: { ...size, verdict: 'unknown' } }
  const offered = LONG_INIT_FACTOR * calculated
  if (initLimit * tickTime <= LONG_INIT_MS || initLimit < 2 * offered) return { size: { ...size, verdict: 'enough' } }
  const gain = `After an election, servers wait at most ${durationText(offered * tickTime)} instead of ${durationText(initLimit * tickTime)} for a leader that hangs.`
  const question = `Does a server with an empty data folder always join within ${durationText(offered * tickTime)}?`
  const offer = offerOf('shorter-init-limit', [changeTo(input, key, offered)], gain, question)
  return { size: { ...size, verdict: 'larger-than-needed' }, offer }
}
