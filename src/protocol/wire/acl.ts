import type { ByteReader, ByteWriter } from '../../base/kernel/bytes.ts'

/**
 * One ACL entry: the permissions that an identity has on a znode.
 *
 *   perms: int · id { scheme: ustring · id: ustring }
 *
 * Source: zookeeper.jute, ACL and Id (Apache ZooKeeper 3.9).
 */
export interface Acl {
  /** Bits of Permission; unknown bits are preserved. */
  readonly perms: number
  readonly scheme: string
  readonly id: string
}

export const Permission = {
  read: 1,
  write: 2,
  create: 4,
  delete: 8,
  admin: 16,
  all: 31,
} as const

/** All permissions for everyone: the default ACL of clients. */
export const OPEN_ACL: readonly Acl[] = [{ perms: Permission.all, scheme: 'world', id: 'anyone' }]

/** Two string lengths and the permissions. */
const ACL_SIZE_MIN = 12

/** @param acl null is sent as null; servers reject both null and an empty vector with INVALIDACL */
export function writeAclVector(out: ByteWriter, acl: readonly Acl[] | null): void {
  if (acl === null) {
    out.int32(-1)
    return
  }
  out.int32(acl.length)
  for (const entry of acl) out.int32(entry.perms).string(entry.scheme).string(entry.id)
}

/**
 * A null scheme or id is read as an empty string, so that both fields stay plain strings. Servers reject either with
 * INVALIDACL, because no scheme has an empty name or accepts an empty id.
 */
export function readAclVector(from: ByteReader, field: string): Acl[] | null {
  const count = from.count(field, ACL_SIZE_MIN)
  if (count === -1) return null
  const acl: Acl[] = []
  for (let index = 0; index < count; index++) {
    acl.push({
      perms: from.int32(field),
      scheme: from.nullableString(field) ?? '',
      id: from.nullableString(field) ?? '',
    })
  }
  return acl
}
