import type { CompactBytes } from '../../base/kernel/byte-string.ts'
import type { ByteReader, ByteWriter } from '../../base/kernel/bytes.ts'
import { readAclVector, writeAclVector, type Acl } from './acl.ts'
import { readStat, writeStat, type Stat } from './stat.ts'

/**
 * create (1), create2 (15), createContainer (19) and createTTL (21): create a znode.
 *
 *   request    path: ustring · data: buffer · acl: vector<ACL> · flags: int   (createTTL: · ttl: long)
 *   response   create: path: ustring · the others: path: ustring · stat: Stat
 *
 * Source: zookeeper.jute, CreateRequest, CreateTTLRequest, CreateResponse, Create2Response (Apache ZooKeeper 3.9).
 */
export interface CreateRequest {
  readonly path: string
  /** Null is stored as null, which differs from empty. */
  readonly data: CompactBytes | null
  readonly acl: readonly Acl[] | null
  /** One of CreateMode. */
  readonly flags: number
}

export interface CreateTtlRequest extends CreateRequest {
  /**
   * Time in milliseconds after which an unchanged znode without children is deleted. Clamped to the safe range, so the
   * caller must validate it.
   */
  readonly ttlMs: number
}

export interface Create2Response {
  /** Includes the sequence number for sequential modes. */
  readonly path: string
  readonly stat: Stat
}

export function writeCreateRequest(out: ByteWriter, request: CreateRequest): void {
  out.string(request.path).buffer(request.data)
  writeAclVector(out, request.acl)
  out.int32(request.flags)
}

export function readCreateRequest(from: ByteReader): CreateRequest {
  return {
    path: from.string('create.path'),
    data: from.compact('create.data'),
    acl: readAclVector(from, 'create.acl'),
    flags: from.int32('create.flags'),
  }
}

export function writeCreateTtlRequest(out: ByteWriter, request: CreateTtlRequest): void {
  writeCreateRequest(out, request)
  out.safeLong(request.ttlMs)
}

export function readCreateTtlRequest(from: ByteReader): CreateTtlRequest {
  return {
    path: from.string('createTTL.path'),
    data: from.compact('createTTL.data'),
    acl: readAclVector(from, 'createTTL.acl'),
    flags: from.int32('createTTL.flags'),
    ttlMs: from.clampedLong('createTTL.ttl'),
  }
}

/** @param path includes the sequence number for sequential modes */
export function writeCreateResponse(out: ByteWriter, path: string): void {
  out.string(path)
}

export function readCreateResponse(from: ByteReader): string {
  return from.string('created.path')
}

export function writeCreate2Response(out: ByteWriter, path: string, stat: Stat): void {
  out.string(path)
  writeStat(out, stat)
}

export function readCreate2Response(from: ByteReader): Create2Response {
  return { path: from.string('created.path'), stat: readStat(from) }
}
