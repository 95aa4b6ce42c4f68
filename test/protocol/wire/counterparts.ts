/** Readers and writers of records for which zktune itself needs only the other direction, or writes the bytes in place. */
import { type ByteReader, type ByteWriter } from '../../../src/base/kernel/bytes.ts'
import { writeGetChildrenRequest } from '../../../src/protocol/wire/get-children.ts'
import { writeGetDataRequest } from '../../../src/protocol/wire/get-data.ts'
import { writeMultiEnd, writeMultiHeader, type MultiReadOperation } from '../../../src/protocol/wire/multi.ts'
import { OpCode, type OpName } from '../../../src/protocol/wire/op-code.ts'
import { type ReconfigRequest } from '../../../src/protocol/wire/reconfig.ts'
import { type ReplyHeader } from '../../../src/protocol/wire/reply-header.ts'
import { type RequestHeader } from '../../../src/protocol/wire/request-header.ts'
import { writeStat, type Stat } from '../../../src/protocol/wire/stat.ts'
import { type WatchEvent } from '../../../src/protocol/wire/watch-event.ts'

const names = new Map<number, OpName>(Object.entries(OpCode).map(([name, code]) => [code, name as OpName]))

export function writeWatchEvent(out: ByteWriter, event: WatchEvent): void {
  out.int32(event.type).int32(event.state).string(event.path)
}

export function readRequestHeader(from: ByteReader): RequestHeader {
  return { xid: from.int32('header.xid'), type: from.int32('header.type') }
}

export function readAddWatchResponse(from: ByteReader): number {
  return from.int32('addedWatch.err')
}

export function writeSetDataResponse(out: ByteWriter, stat: Stat): void {
  writeStat(out, stat)
}

export function writeMultiReadRequest(out: ByteWriter, operations: readonly MultiReadOperation[]): void {
  for (const operation of operations) {
    writeMultiHeader(out, OpCode[operation.kind], -1)
    if (operation.kind === 'getData') writeGetDataRequest(out, operation.request)
    else writeGetChildrenRequest(out, operation.request)
  }
  writeMultiEnd(out)
}

export function writeSetAclResponse(out: ByteWriter, stat: Stat): void {
  writeStat(out, stat)
}

export function readSyncResponse(from: ByteReader): string | null {
  return from.nullableString('synced.path')
}

export function writeReconfigRequest(out: ByteWriter, request: ReconfigRequest): void {
  out.string(request.joiningServers).string(request.leavingServers).string(request.newMembers)
  out.safeLong(request.curConfigId)
}

export function writeReplyHeader(out: ByteWriter, header: ReplyHeader): void {
  out.int32(header.xid).safeLong(header.zxid).int32(header.error)
}

/** @returns null for an unknown op code */
export function opName(code: number): OpName | null {
  return names.get(code) ?? null
}
