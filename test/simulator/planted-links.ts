import { ByteReader, ByteWriter } from '../../src/base/kernel/bytes.ts'
import { readPeerMessage, writePeerMessage } from '../../src/engine/server/peers/peer-codec.ts'
import type { Forward, PeerMessage } from '../../src/engine/server/peers/peer-message.ts'
import type { LinkTamper } from './world/sim-connection.ts'

const FRAME_HEADER_BYTES = 4

interface LinkState {
  /** The first bytes of an incomplete frame. */
  rest: Buffer
  /** Commands that this link forwarded. The next link sends them again. */
  readonly forwarded: Buffer[]
  /** Commands of the previous link that are sent again. */
  unsure: Buffer[]
  /** Number of commands sent again. Later numbers on this link are shifted by it. */
  resentCount: number
}

/**
 * A planted bug in the link between servers. After a connection breaks, the next one forwards the same writes again,
 * with correct numbers, as soon as the leader accepts them.
 */
export function resendingLink(): LinkTamper {
  const links = new Map<number, LinkState>()
  const lastOfPair = new Map<string, number>()
  return (from, to, connection, bytes) => {
    if (!from.startsWith('r') || !to.startsWith('r')) return bytes
    let link = links.get(connection)
    if (link === undefined) {
      const pair = `${from}>${to}`
      const before = links.get(lastOfPair.get(pair) ?? 0)
      link = { rest: Buffer.alloc(0), forwarded: [], unsure: before?.forwarded.slice(-20) ?? [], resentCount: 0 }
      links.set(connection, link)
      lastOfPair.set(pair, connection)
    }
    const out = new ByteWriter()
    let pending = Buffer.concat([link.rest, bytes])
    while (pending.length >= FRAME_HEADER_BYTES) {
      const end = FRAME_HEADER_BYTES + pending.readInt32BE(0)
      if (pending.length < end) break
      for (const message of passed(readPeerMessage(new ByteReader(pending, FRAME_HEADER_BYTES, end)), link)) {
        writeFrame(out, message)
      }
      pending = pending.subarray(end)
    }
    link.rest = Buffer.from(pending)
    return out.take()
  }
}

function* passed(message: PeerMessage, link: LinkState): Iterable<PeerMessage> {
  if (message.kind === 'forward') {
    link.forwarded.push(Buffer.from(message.command))
    yield { ...message, number: message.number + link.resentCount }
    return
  }
  yield message
  if (message.kind !== 'sessionReport') return
  // A new ballot: numbering restarts, and the commands of the previous link are sent again.
  link.resentCount = 0
  for (const command of link.unsure) {
    link.resentCount++
    const again: Forward = { kind: 'forward', ballot: message.ballot, number: link.resentCount, command }
    yield again
  }
  link.unsure = []
}

function writeFrame(out: ByteWriter, message: PeerMessage): void {
  const at = out.reserve(FRAME_HEADER_BYTES)
  writePeerMessage(out, message)
  out.patchInt32(at, out.size - at - FRAME_HEADER_BYTES)
}

const NOTIFICATION_XID = -1

/** Sends the watch events of one write after its replies. */
export function eventsLast(): LinkTamper {
  return (from, to, _connection, bytes) => {
    if (!from.startsWith('r') || !to.startsWith('c')) return bytes
    const all = Buffer.from(bytes)
    const replies: Buffer[] = []
    const events: Buffer[] = []
    let at = 0
    while (at + 2 * FRAME_HEADER_BYTES <= all.length) {
      const end = at + FRAME_HEADER_BYTES + all.readInt32BE(at)
      const isEvent = all.readInt32BE(at + FRAME_HEADER_BYTES) === NOTIFICATION_XID
      ;(isEvent ? events : replies).push(all.subarray(at, end))
      at = end
    }
    return at === all.length ? Buffer.concat([...replies, ...events]) : bytes
  }
}
