/** Damage to the data of an Apache ZooKeeper server that was started three times: log.1, log.2d, log.59 and their snapshots. */
import { rmSync, truncateSync } from 'node:fs'
import { join } from 'node:path'
import { atRecord, each, edit, flip, flipMiddle, halve, recordOffsets, remove } from './file-changes.ts'

interface Damage {
  readonly name: string
  /** The start of ZooKeeper 3.8.0 with the files. `partial`: it starts without some transactions that are in them. */
  readonly start: 'complete' | 'partial' | 'refused'
  /** The znodes that no fix can bring back; absent: none. */
  readonly lost?: number
  /** The last transaction that it has then; null: none, or it does not start. */
  readonly lastZxid: string | null
  /** A finding that must be reported; null: the files are consistent, so there is nothing to find. */
  readonly rule: string | null
  /** @param folder version-2 */
  readonly apply: (folder: string) => void
}

const NEWEST = 'log.59'

export const DAMAGES: readonly Damage[] = [
  { name: 'none', start: 'complete', lastZxid: '0x84', rule: null, apply: () => undefined },
  {
    name: 'the newest log ends within its last record',
    start: 'complete',
    lastZxid: '0x83',
    rule: 'torn-tail',
    apply: (folder) => truncateSync(join(folder, NEWEST), (recordOffsets(join(folder, NEWEST)).at(-1) ?? 0) - 5),
  },
  {
    name: 'half of the last record is zero',
    start: 'complete',
    lastZxid: '0x83',
    rule: 'torn-tail',
    apply: atRecord(NEWEST, -1, (bytes, at, end) => bytes.fill(0, at + 30, end)),
  },
  {
    name: 'the last record is wrong',
    start: 'refused',
    lastZxid: null,
    rule: 'damaged-log',
    apply: atRecord(NEWEST, -1, (bytes, at) => flip(bytes, at + 45)),
  },
  {
    name: 'a record in the middle is wrong',
    lost: 1,
    start: 'refused',
    lastZxid: null,
    rule: 'damaged-log',
    apply: atRecord(NEWEST, 10, (bytes, at) => flip(bytes, at + 45)),
  },
  {
    name: 'a record in the middle has no end mark',
    start: 'partial',
    lastZxid: '0x62',
    rule: 'damaged-log',
    apply: atRecord(NEWEST, 10, (bytes, _, end) => bytes.fill(0, end - 1, end)),
  },
  {
    name: 'a record in the middle has the length 0',
    start: 'partial',
    lastZxid: '0x62',
    rule: 'damaged-log',
    apply: atRecord(NEWEST, 10, (bytes, at) => bytes.writeUInt32BE(0, at + 8)),
  },
  {
    name: 'a record in the middle has another length',
    start: 'partial',
    lastZxid: '0x62',
    rule: 'damaged-log',
    apply: atRecord(NEWEST, 10, (bytes, at) => flip(bytes, at + 11)),
  },
  {
    name: 'a record in the middle has an impossible length',
    start: 'refused',
    lastZxid: null,
    rule: 'damaged-log',
    apply: atRecord(NEWEST, 10, (bytes, at) => bytes.writeUInt32BE(0x7f000000, at + 8)),
  },
  {
    name: 'a page of the newest log is zero',
    lost: 10,
    start: 'partial',
    lastZxid: '0x62',
    rule: 'damaged-log',
    apply: atRecord(NEWEST, 10, (bytes, at) => bytes.fill(0, at + 20, at + 1020)),
  },
  {
    name: 'the newest log ends early, between two records',
    lost: 33,
    start: 'complete',
    lastZxid: '0x62',
    rule: null,
    apply: (folder) => truncateSync(join(folder, NEWEST), recordOffsets(join(folder, NEWEST))[10]),
  },
  {
    name: 'the newest log is missing',
    lost: 41,
    start: 'complete',
    lastZxid: '0x58',
    rule: null,
    apply: remove(NEWEST),
  },
  {
    name: 'the newest log is empty',
    lost: 41,
    start: 'refused',
    lastZxid: null,
    rule: 'empty-log',
    apply: (folder) => truncateSync(join(folder, NEWEST), 0),
  },
  {
    name: 'the newest log has half a header',
    lost: 41,
    start: 'refused',
    lastZxid: null,
    rule: 'damaged-log',
    apply: (folder) => truncateSync(join(folder, NEWEST), 8),
  },
  {
    name: 'the newest log has another header',
    start: 'refused',
    lastZxid: null,
    rule: 'damaged-log',
    apply: (folder) => edit(join(folder, NEWEST), (bytes) => flip(bytes, 1)),
  },
  {
    name: 'the log before the snapshot is wrong',
    start: 'refused',
    lastZxid: null,
    rule: 'damaged-log',
    apply: atRecord('log.2d', 10, (bytes, at) => flip(bytes, at + 45)),
  },
  {
    name: 'the log before the snapshot ends early',
    start: 'complete',
    lastZxid: '0x84',
    rule: 'damaged-log',
    apply: atRecord('log.2d', 10, (bytes, _, end) => bytes.fill(0, end - 1, end)),
  },
  {
    name: 'an old log is wrong',
    start: 'complete',
    lastZxid: '0x84',
    rule: 'damaged-log',
    apply: atRecord('log.1', 10, (bytes, at) => flip(bytes, at + 45)),
  },
  { name: 'an old log is missing', start: 'complete', lastZxid: '0x84', rule: null, apply: remove('log.1') },
  {
    name: 'the newest snapshot is missing',
    start: 'complete',
    lastZxid: '0x84',
    rule: null,
    apply: remove('snapshot.58'),
  },
  {
    name: 'the newest snapshot and its log are missing',
    lost: 41,
    start: 'partial',
    lastZxid: '0x84',
    rule: 'missing-transactions',
    apply: remove('snapshot.58', 'log.2d'),
  },
  {
    name: 'the newest snapshot is half written',
    start: 'complete',
    lastZxid: '0x84',
    rule: 'incomplete-snapshot',
    apply: (folder) => halve(join(folder, 'snapshot.58')),
  },
  {
    name: 'the newest snapshot is wrong',
    start: 'complete',
    lastZxid: '0x84',
    rule: 'damaged-snapshot',
    apply: (folder) => edit(join(folder, 'snapshot.58'), (bytes) => flip(bytes, bytes.indexOf('value 20'))),
  },
  {
    name: 'the newest snapshot is half written, and the log before it ends early',
    start: 'partial',
    lastZxid: '0x84',
    rule: 'damaged-log',
    apply: (folder) => {
      halve(join(folder, 'snapshot.58'))
      atRecord('log.2d', 10, (bytes, _, end) => bytes.fill(0, end - 1, end))(folder)
    },
  },
  {
    name: 'a znode of the newest snapshot has a wrong owner',
    start: 'partial',
    lastZxid: '0x84',
    rule: 'damaged-snapshot',
    // After the path: the value with its length, the ACL, and 44 bytes of the stat.
    apply: (folder) =>
      edit(join(folder, 'snapshot.58'), (bytes) => flip(bytes, bytes.indexOf('/run-0/n-39') + 11 + 12 + 8 + 44 + 5)),
  },
  {
    name: 'a znode of the newest snapshot has a wrong owner and a later zxid',
    start: 'partial',
    lastZxid: '0x84',
    rule: 'damaged-snapshot',
    // From the lower half of czxid to the end of the owner.
    apply: (folder) =>
      edit(join(folder, 'snapshot.58'), (bytes) => {
        const stat = bytes.indexOf('/run-0/n-39') + 11 + 12 + 8
        bytes.fill(0x29, stat + 4, stat + 52)
      }),
  },
  {
    name: 'all snapshots are half written',
    start: 'refused',
    lastZxid: null,
    rule: 'no-snapshot',
    apply: each('snapshot.', halve),
  },
  {
    name: 'all snapshots are wrong',
    start: 'refused',
    lastZxid: null,
    rule: 'no-snapshot',
    apply: each('snapshot.', flipMiddle),
  },
  {
    name: 'all snapshots are missing',
    start: 'refused',
    lastZxid: null,
    rule: 'no-snapshot',
    apply: each('snapshot.', rmSync),
  },
  {
    name: 'all snapshots are half written and the logs are missing',
    lost: 123,
    start: 'partial',
    lastZxid: null,
    rule: 'no-snapshot',
    apply: (folder) => {
      each('snapshot.', halve)(folder)
      each('log.', rmSync)(folder)
    },
  },
]
