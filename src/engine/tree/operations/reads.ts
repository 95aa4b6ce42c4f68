import { DecodeError, type ByteReader, type ByteWriter } from '../../../base/kernel/bytes.ts'
import { Permission } from '../../../protocol/wire/acl.ts'
import { readExistsRequest, writeExistsResponse } from '../../../protocol/wire/exists.ts'
import { readGetAclRequest, writeGetAclResponse } from '../../../protocol/wire/get-acl.ts'
import {
  readGetAllChildrenNumberRequest,
  writeGetAllChildrenNumberResponse,
} from '../../../protocol/wire/get-all-children-number.ts'
import {
  readGetChildrenRequest,
  writeGetChildren2Response,
  writeGetChildrenResponse,
} from '../../../protocol/wire/get-children.ts'
import { readGetDataRequest, writeGetDataResponse } from '../../../protocol/wire/get-data.ts'
import { readGetEphemeralsRequest, writeGetEphemeralsResponse } from '../../../protocol/wire/get-ephemerals.ts'
import { OpCode } from '../../../protocol/wire/op-code.ts'
import { writeWhoAmIResponse } from '../../../protocol/wire/who-am-i.ts'
import { WireError } from '../../../protocol/wire/wire-error.ts'
import { SASL_ALIAS, type Credentials } from '../access/credentials.ts'
import type { DataTree } from '../data-tree.ts'
import { runMultiRead } from './multi-read.ts'
import { maskedEntries, permits, userOf } from '../access/permissions.ts'
import { addWatch, checkWatches, removeWatches, setWatches } from '../watches/watch-requests.ts'
import type { Watcher } from '../watches/watch-index.ts'
import { childPath, type Znode } from '../znode.ts'

/** The client that reads. */
export interface Reader extends Credentials {
  readonly sessionHigh: number
  readonly sessionLow: number
  /** Null when the client cannot be notified; watch flags are then ignored. */
  readonly watcher: Watcher | null
}

/**
 * Handles requests that this server answers from its own state: reads and watch requests. Events caused by the request
 * itself (setWatches) are delivered before this returns.
 *
 * @param type the op code
 * @param from positioned at the request record
 * @param out receives the response record without a reply header; nothing for an error
 * @returns one of WireError: MARSHALLINGERROR for a malformed record, UNIMPLEMENTED for other op codes
 */
export function executeRead(tree: DataTree, type: number, from: ByteReader, out: ByteWriter, reader: Reader): number {
  const sizeBefore = out.size
  try {
    return execute(tree, type, from, out, reader)
  } catch (error) {
    if (!(error instanceof DecodeError)) throw error
    out.truncate(sizeBefore)
    return WireError.marshallingError
  }
}

function execute(tree: DataTree, type: number, from: ByteReader, out: ByteWriter, reader: Reader): number {
  switch (type) {
    case OpCode.getData:
      return getData(tree, from, out, reader)
    case OpCode.exists:
      return exists(tree, from, out, reader)
    case OpCode.getChildren:
    case OpCode.getChildren2:
      return getChildren(tree, type, from, out, reader)
    case OpCode.getACL:
      return getAcl(tree, from, out, reader)
    case OpCode.getEphemerals:
      return getEphemerals(tree, from, out, reader)
    case OpCode.getAllChildrenNumber:
      return getAllChildrenNumber(tree, from, out, reader)
    case OpCode.multiRead:
      return runMultiRead(tree, from, out, reader)
    case OpCode.whoAmI:
      writeWhoAmIResponse(out, reader.ids.filter(({ scheme }) => scheme !== SASL_ALIAS).map(clientInfo))
      return WireError.ok
    case OpCode.setWatches:
    case OpCode.setWatches2:
      return setWatches(tree, type, from, reader.watcher)
    case OpCode.addWatch:
      return addWatch(tree, from, out, reader.watcher)
    case OpCode.checkWatches:
      return checkWatches(tree, from, reader.watcher)
    case OpCode.removeWatches:
      return removeWatches(tree, from, reader.watcher)
    default:
      return WireError.unimplemented
  }
}

function getData(tree: DataTree, from: ByteReader, out: ByteWriter, reader: Reader): number {
  const { path, watch } = readGetDataRequest(from)
  const node = tree.getNode(path)
  if (node === null) return WireError.noNode
  if (!permits(node.acl, Permission.read, reader)) return WireError.noAuth
  if (watch && reader.watcher !== null) tree.watches.data.add(node.path, reader.watcher)
  writeGetDataResponse(out, node.data, node)
  return WireError.ok
}

/**
 * The only read that sets its watch even when it fails: the client waits for the znode. No permission is required, as
 * in Apache up to 3.9; 3.10 requires READ.
 */
function exists(tree: DataTree, from: ByteReader, out: ByteWriter, reader: Reader): number {
  const { path, watch } = readExistsRequest(from)
  if (path.includes('\0')) return WireError.badArguments
  const node = tree.getNode(path)
  if (watch && reader.watcher !== null) tree.watches.data.add(node === null ? path : node.path, reader.watcher)
  if (node === null) return WireError.noNode
  writeExistsResponse(out, node)
  return WireError.ok
}

function getChildren(tree: DataTree, type: number, from: ByteReader, out: ByteWriter, reader: Reader): number {
  const { path, watch } = readGetChildrenRequest(from)
  const node = tree.getNode(path)
  if (node === null) return WireError.noNode
  if (!permits(node.acl, Permission.read, reader)) return WireError.noAuth
  if (watch && reader.watcher !== null) tree.watches.child.add(node.path, reader.watcher)
  const names = childNames(node)
  if (type === OpCode.getChildren) writeGetChildrenResponse(out, names)
  else writeGetChildren2Response(out, names, node)
  return WireError.ok
}

/** Clients without ADMIN permission do not see the hashes of digests. */
function getAcl(tree: DataTree, from: ByteReader, out: ByteWriter, reader: Reader): number {
  const { path } = readGetAclRequest(from)
  const node = tree.getNode(path)
  if (node === null) return WireError.noNode
  if (!permits(node.acl, Permission.read | Permission.admin, reader)) return WireError.noAuth
  const isAdmin = permits(node.acl, Permission.admin, reader)
  writeGetAclResponse(out, isAdmin ? node.acl.entries : maskedEntries(node.acl), node)
  return WireError.ok
}

function getEphemerals(tree: DataTree, from: ByteReader, out: ByteWriter, reader: Reader): number {
  const prefix = readGetEphemeralsRequest(from).prefixPath?.trim() ?? ''
  const all = Array.from(tree.sessions.get(reader.sessionHigh, reader.sessionLow)?.ephemerals ?? [])
  const found = prefix === '' || prefix === '/' ? all : all.filter((path) => path.startsWith(prefix))
  writeGetEphemeralsResponse(out, found)
  return WireError.ok
}

function getAllChildrenNumber(tree: DataTree, from: ByteReader, out: ByteWriter, reader: Reader): number {
  const node = tree.getNode(readGetAllChildrenNumberRequest(from).path)
  if (node === null) return WireError.noNode
  if (!permits(node.acl, Permission.read, reader)) return WireError.noAuth
  writeGetAllChildrenNumberResponse(out, node.parent === null ? tree.store.size - 1 : descendantCount(tree, node))
  return WireError.ok
}

/** Uses its own stack, because a tree may be deeper than the call stack. */
function descendantCount(tree: DataTree, top: Znode): number {
  let count = 0
  const waiting: Znode[] = [top]
  for (let node = waiting.pop(); node !== undefined; node = waiting.pop()) {
    count += node.numChildren
    for (const name of node.children?.keys() ?? []) {
      const child = tree.getNode(childPath(node.path, name))
      if (child !== null && child.numChildren > 0) waiting.push(child)
    }
  }
  return count
}

function childNames(node: Znode): string[] {
  return node.children === null ? [] : Array.from(node.children.keys())
}

function clientInfo({ scheme, id }: { readonly scheme: string; readonly id: string }): {
  readonly scheme: string
  readonly user: string
} {
  return { scheme, user: scheme === 'digest' ? userOf(id) : id }
}
