import { expect, test } from 'vitest'
import { Ledger, USUAL } from './ledger.ts'
import { NO_NODE, type Change, type Write } from './operation.ts'

const EPOCH_1 = 2 ** 32
const SET: Change = { kind: 'set', path: '/k', value: '', version: -1 }
const CREATE: Change = { kind: 'create', path: '/k', value: '', isEphemeral: false, isSequential: false }

/** A command with only the fields that the ledger reads. */
function command(type: number, session: number, requestNumber: number, text: string): Buffer {
  const bytes = Buffer.alloc(42 + text.length)
  bytes[0] = 1
  bytes[2] = 1
  bytes.writeInt32BE(type, 4)
  bytes.writeDoubleBE(requestNumber, 8)
  bytes.writeInt32BE(session, 24)
  bytes.write(text, 42, 'latin1')
  return bytes
}

function story(rules = USUAL, nowMs = (): number => 0) {
  const violations: string[] = []
  const ledger = new Ledger((violation) => violations.push(violation), rules, nowMs)
  let slot = 0
  let request = 0
  const apply = (replica: string, payload: Buffer | null, digest = 7): void => {
    ledger.onApplied(replica, ++slot, payload === null, payload ?? Buffer.alloc(0), digest)
  }
  const send = (client: string, order: number, change: Change, connection = 1): Write => {
    const id = `<${client}.${order}>`
    const changes = [change.kind === 'set' || change.kind === 'create' ? { ...change, value: id } : change]
    const write = { id, client, order, connection, changes, isMulti: false, floorZxid: ledger.ackedZxid }
    ledger.onSent(write)
    return write
  }
  const commandOf = (write: Write, session = 1): Buffer => command(5, session, ++request, write.id)
  /** Slot 1 starts the epoch, slot 2 opens session 1, and in slot 3 c1.1 creates /k. */
  const begin = (): Write => {
    apply('r1', null)
    apply('r1', command(-10, 1, ++request, ''))
    const write = send('c1.1', 0, CREATE)
    apply('r1', commandOf(write))
    return write
  }
  return { ledger, violations, apply, send, commandOf, begin, at: (next: number) => (slot = next - 1) }
}

test('accepts a correct history', () => {
  const { ledger, violations, apply, send, commandOf, begin } = story()
  const created = begin()
  ledger.onWriteAnswer(created, { error: 0, version: null, path: '/k' }, EPOCH_1 + 2)
  const set = send('c1.1', 1, SET)
  apply('r1', commandOf(set))
  ledger.onWriteAnswer(set, { error: 0, version: 1, path: null }, EPOCH_1 + 3)
  ledger.onReadAnswer('c1.1', { path: '/k', error: 0, value: set.id, version: 1, zxid: EPOCH_1 + 3 }, EPOCH_1 + 3, 0)
  ledger.onReadAnswer('c2.1', { path: '/k', error: 0, value: created.id, version: 0, zxid: EPOCH_1 + 2 }, 0, 0)
  ledger.onReadAnswer('c3.1', { path: '/k', error: NO_NODE, value: null, version: 0, zxid: EPOCH_1 + 1 }, 0, 0)
  expect(violations).toEqual([])
})

test('reports an acknowledged write that is in no slot', () => {
  const { ledger, violations, send, begin } = story()
  begin()
  ledger.onWriteAnswer(send('c1.1', 1, SET), { error: 0, version: 1, path: null }, EPOCH_1 + 3)
  expect(violations).toEqual(['<c1.1.1> was answered (0), but it is in no slot'])
})

test('reports a wrong zxid, version or error code', () => {
  const { ledger, violations, apply, send, commandOf, begin } = story()
  const created = begin()
  ledger.onWriteAnswer(created, { error: 0, version: null, path: '/k' }, EPOCH_1 + 1)
  const set = send('c1.1', 1, SET)
  apply('r1', commandOf(set))
  ledger.onWriteAnswer(set, { error: 0, version: 2, path: null }, EPOCH_1 + 3)
  ledger.onWriteAnswer(set, { error: -103, version: null, path: null }, EPOCH_1 + 3)
  expect(violations).toEqual([
    `<c1.1.0> was answered with zxid ${EPOCH_1 + 1}, expected ${EPOCH_1 + 2}`,
    '<c1.1.1> was answered with version 2, expected 1',
    '<c1.1.1> was answered with error -103, expected 0',
  ])
})

test('reports a skipped write and a write in the wrong order', () => {
  const { violations, apply, send, commandOf, begin } = story()
  begin()
  const lost = send('c1.1', 1, SET)
  apply('r1', commandOf(send('c1.1', 2, SET)))
  apply('r1', commandOf(lost))
  expect(violations).toEqual([
    'slot 4 holds <c1.1.2>, but <c1.1.1>, sent before it on the same connection, is missing',
    'slot 5 holds <c1.1.1> after a later write of the same session',
  ])
})

test('accepts the loss of the last writes on a broken connection', () => {
  const { violations, apply, send, commandOf, begin } = story()
  begin()
  send('c1.1', 1, SET, 1)
  apply('r1', commandOf(send('c1.1', 2, SET, 2)))
  expect(violations).toEqual([])
})

test('reports a request that is executed twice', () => {
  const { violations, apply, send, commandOf, begin } = story()
  begin()
  const again = commandOf(send('c1.1', 1, SET))
  apply('r1', again)
  const stamped = Buffer.from(again)
  stamped.writeDoubleBE(5, 32)
  apply('r1', stamped)
  expect(violations).toContain('request 1:3 of slot 4 is executed again in slot 5')
})

test('reports a write of a closed session', () => {
  const { violations, apply, send, commandOf, begin } = story()
  begin()
  apply('r1', command(-11, 1, 99, ''))
  apply('r1', commandOf(send('c1.1', 1, SET)))
  expect(violations).toEqual(['slot 5 holds <c1.1.1> of a session that is closed'])
})

test('reports replicas whose trees differ after the same slot', () => {
  const { violations, apply, begin, at } = story()
  begin()
  at(1)
  apply('r2', null, 8)
  expect(violations).toEqual(['after slot 1 the tree of r2 differs from the other replicas'])
})

test('reports stale reads, wrong reads and reads that miss writes before a sync', () => {
  const { ledger, violations, begin } = story()
  const created = begin()
  const fresh = { path: '/k', error: 0, value: created.id, version: 0, zxid: EPOCH_1 + 2 }
  const stale = { path: '/k', error: NO_NODE, value: null, version: 0, zxid: EPOCH_1 + 1 }
  ledger.onReadAnswer('c1.1', fresh, 0, 0)
  ledger.onReadAnswer('c1.1', stale, 0, 0)
  ledger.onReadAnswer('c2.1', { ...fresh, version: 1 }, 0, 0)
  ledger.onReadAnswer('c3.1', stale, EPOCH_1 + 2, 0)
  ledger.onReadAnswer('c4.1', { ...fresh, zxid: EPOCH_1 + 3 }, 0, 0)
  expect(violations).toEqual([
    `c1.1 reading /k: got zxid ${EPOCH_1 + 1}, but the session had already seen ${EPOCH_1 + 2}`,
    `c2.1 reading /k at zxid ${EPOCH_1 + 2} found <c1.1.0> version 1, expected <c1.1.0> version 0`,
    `c3.1 reading /k after a sync got zxid ${EPOCH_1 + 1}, but ${EPOCH_1 + 2} was answered before the sync`,
    `c4.1 reading /k got zxid ${EPOCH_1 + 3}, which no replica has applied`,
  ])
})

test('reports a change that is visible before its watch event', () => {
  const { ledger, violations, apply, send, commandOf, begin } = story()
  const created = begin()
  ledger.onWatchSet('c2.1', '/k', EPOCH_1 + 2)
  ledger.onWatchSet('c3.1', '/k', EPOCH_1 + 2)
  const set = send('c1.1', 1, SET)
  apply('r1', commandOf(set))
  ledger.onReadAnswer('c2.1', { path: '/k', error: 0, value: created.id, version: 0, zxid: EPOCH_1 + 2 }, 0, 0)
  ledger.onWatchEvent('c3.1', '/k')
  for (const client of ['c2.1', 'c3.1']) ledger.onOtherAnswer(client, EPOCH_1 + 3, 'sync')
  ledger.onWatchEvent('c3.1', '/k')
  expect(violations).toEqual([
    `c2.1 sync: got zxid ${EPOCH_1 + 3} before the event for /k, which c2.1 has watched since ${EPOCH_1 + 2}`,
    'c3.1 got an event for /k, which it does not watch',
  ])
})

test('reports an event whose change is missing in the next reply', () => {
  const { ledger, violations, begin } = story()
  begin()
  ledger.onWatchSet('c2.1', '/k', EPOCH_1 + 2)
  ledger.onWatchEvent('c2.1', '/k')
  ledger.onOtherAnswer('c2.1', EPOCH_1 + 2, 'sync')
  expect(violations).toEqual([
    `c2.1 sync: got zxid ${EPOCH_1 + 2} after an event for /k, which had not changed since ${EPOCH_1 + 2}`,
  ])
})

test('reports reads that are too old, counted from the reply only if links hold nothing back', () => {
  const found = [true, false].map((hasPromptLinks) => {
    let nowMs = 0
    const rules = { ...USUAL, staleMsMax: 1_000, hasPromptLinks }
    const { ledger, violations, apply, send, commandOf, begin } = story(rules, () => nowMs)
    const created = begin()
    ledger.onWriteAnswer(created, { error: 0, version: null, path: '/k' }, EPOCH_1 + 2)
    const set = send('c1.1', 1, SET)
    apply('r1', commandOf(set))
    nowMs = 2_000
    const sentZxid = ledger.freshZxid
    ledger.onWriteAnswer(set, { error: 0, version: 1, path: null }, EPOCH_1 + 3)
    nowMs = 3_500
    const old = { path: '/k', error: 0, value: created.id, version: 0, zxid: EPOCH_1 + 2 }
    ledger.onReadAnswer('c2.1', old, 0, sentZxid)
    ledger.onReadAnswer('c3.1', old, 0, ledger.freshZxid)
    return violations.map((violation) => violation.slice(0, 4))
  })
  expect(found).toEqual([['c2.1', 'c3.1'], ['c3.1']])
})

test('reports an expired session in a world without disturbances', () => {
  const { ledger, violations } = story({ ...USUAL, keepsSessions: true })
  ledger.onExpired('c1.1')
  expect(violations).toEqual(['the session of c1.1 expired although nothing disturbed it'])
})

test('reports a write ordered before an earlier acknowledged one', () => {
  const { ledger, violations, apply, send, commandOf, begin } = story()
  const created = begin()
  const early = send('c1.1', 1, SET)
  apply('r1', commandOf(early))
  ledger.onWriteAnswer(created, { error: 0, version: null, path: '/k' }, EPOCH_1 + 2)
  ledger.onWriteAnswer({ ...early, floorZxid: EPOCH_1 + 3 }, { error: 0, version: 1, path: null }, EPOCH_1 + 3)
  expect(violations).toEqual([`<c1.1.1> has zxid ${EPOCH_1 + 3}, but ${EPOCH_1 + 3} was answered before it was sent`])
})
