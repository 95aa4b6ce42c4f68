import { basename } from 'node:path'
import { ByteReader, DecodeError } from '../../base/kernel/bytes.ts'
import { ZktuneError } from '../../base/kernel/errors.ts'
import type { Disk } from '../../base/kernel/ports.ts'
import { readSnapshot, type SnapshotName } from '../../engine/storage/snapshot-file.ts'
import { chunkRecords } from '../../engine/tree/snapshot/chunk-records.ts'
import type { OnZnode } from './apache-snapshot.ts'
import { SNAPSHOT_MAGIC, SNAPSHOT_VERSION, SnapshotTag } from '../../engine/tree/snapshot/snapshot-format.ts'
import { beginningOf } from './snapshot-content.ts'

/** Behind the magic number, see engine/storage/snapshot-file.ts. */
const SLOT_AT = 8

export interface BuiltinSnapshot extends Readonly<BuiltinCounts> {
  readonly name: SnapshotName
  readonly sizeBytes: number
  /** Null: the file is intact. */
  readonly damage: ZktuneError | null
}

/** Reads a whole snapshot of the built-in engine, one chunk at a time. @param onZnode called for each znode except the root */
export function scanBuiltinSnapshot(
  disk: Disk,
  folder: string,
  name: SnapshotName,
  onZnode: OnZnode | null = null,
): BuiltinSnapshot {
  const sizeBytes = disk.sizeBytes(`${folder}/${name.name}`)
  const found: BuiltinCounts = { zxid: null, znodeCount: 0, sessionCount: 0 }
  let damage: ZktuneError | null = null
  try {
    for (const record of builtinRecords(readSnapshot(disk, folder, name), found)) {
      if (onZnode !== null && record[0] === SnapshotTag.znode) reportZnode(record, onZnode)
    }
  } catch (error) {
    damage = damageOf(error, `${folder}/${name.name}`)
  }
  return { name, sizeBytes, damage, ...found }
}

export interface BuiltinCounts {
  /** Null: the header is unreadable. */
  zxid: number | null
  znodeCount: number
  sessionCount: number
}

/** Reads from the header what the name of a file says, for a file that the user may have renamed. */
export function builtinNameOf(file: string): SnapshotName {
  const { compression, content } = beginningOf(file)
  const slot = content.length < SLOT_AT + 8 ? 0 : Number(content.readBigUInt64BE(SLOT_AT))
  return { name: basename(file), slot, isCompressed: compression === 'gzip' }
}

/**
 * Checks the order and the number of the records.
 *
 * @param found is updated before each record
 * @returns views that begin with the tag, each valid until the next one
 * @throws DecodeError
 */
export function* builtinRecords(chunks: Iterable<Buffer>, found: BuiltinCounts): Generator<Buffer, void> {
  const from = new ByteReader(Buffer.alloc(0))
  let hasEnded = false
  for (const record of chunkRecords(chunks)) {
    from.reset(record, 0, record.length)
    const tag = from.byte('record.tag')
    if (hasEnded) throw new DecodeError('there is data after the end record')
    if ((tag === SnapshotTag.header) !== (found.zxid === null)) throw new DecodeError('the header must come first')
    if (tag === SnapshotTag.header) {
      if (from.uint32('header.magic') !== SNAPSHOT_MAGIC) throw new DecodeError('this is not a zktune snapshot')
      const version = from.int32('header.version')
      if (version !== SNAPSHOT_VERSION) throw new DecodeError(`unsupported format version ${version}`)
      found.zxid = from.safeLong('header.lastZxid')
    } else if (tag === SnapshotTag.session) {
      found.sessionCount++
    } else if (tag === SnapshotTag.znode) {
      found.znodeCount++
    } else if (tag === SnapshotTag.end) {
      hasEnded = true
      const sessions = from.uint32('end.sessions')
      const znodes = from.uint32('end.znodes')
      if (sessions !== found.sessionCount || znodes !== found.znodeCount) throw new DecodeError('records are missing')
    }
    yield record
  }
  if (!hasEnded) throw new DecodeError('the end record is missing')
}

function damageOf(error: unknown, where: string): ZktuneError {
  if (error instanceof ZktuneError && error.code === 'DamagedFile') return error
  if (!(error instanceof DecodeError)) throw error
  const mend =
    'Move the file away. The server then starts from an older snapshot and the log, or gets a snapshot from the leader.'
  return new ZktuneError('DamagedFile', {
    where,
    what: `the snapshot is damaged: ${error.message}`,
    mend,
    cause: error,
  })
}

/** @param record tag u8, path and value, each after its length; acl u32, czxid u64, …, owner u64 at the end */
function reportZnode(record: Buffer, onZnode: OnZnode): void {
  const end = 5 + record.readInt32BE(1)
  if (end <= 6) return
  const valueBytes = Math.max(0, record.readInt32BE(end))
  const createdBy = Number(record.readBigUInt64BE(end + 4 + valueBytes + 4))
  onZnode(record, 5, end, valueBytes, createdBy, record.length - 8)
}
