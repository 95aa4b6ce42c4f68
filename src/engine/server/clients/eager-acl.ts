import { DecodeError, type ByteReader } from '../../../base/kernel/bytes.ts'
import { Permission } from '../../../protocol/wire/acl.ts'
import { OpCode } from '../../../protocol/wire/op-code.ts'
import type { Credentials } from '../../tree/access/credentials.ts'
import type { DataTree } from '../../tree/data-tree.ts'
import { permits } from '../../tree/access/permissions.ts'

/**
 * Whether the access list in this server's state forbids a write (`enableEagerACLCheck`). As in Apache, a server that
 * is behind may be wrong. Writes that pass are checked again when they are applied. A multi always passes.
 *
 *
 * @param from positioned at the request record
 */
export function isForbiddenLocally(tree: DataTree, type: number, from: ByteReader, who: Credentials): boolean {
  const check = CHECKS.get(type)
  if (check === undefined) return false
  const path = pathOf(from)
  if (path === null) return false
  const node = tree.getNode(check.of === 'parent' ? path.slice(0, Math.max(0, path.lastIndexOf('/'))) : path)
  return node !== null && !permits(node.acl, check.permission, who)
}

const CHECKS = new Map<number, { readonly of: 'node' | 'parent'; readonly permission: number }>([
  [OpCode.create, { of: 'parent', permission: Permission.create }],
  [OpCode.create2, { of: 'parent', permission: Permission.create }],
  [OpCode.createContainer, { of: 'parent', permission: Permission.create }],
  [OpCode.createTTL, { of: 'parent', permission: Permission.create }],
  [OpCode.delete, { of: 'parent', permission: Permission.delete }],
  [OpCode.setData, { of: 'node', permission: Permission.write }],
  [OpCode.setACL, { of: 'node', permission: Permission.admin }],
])

/** All these records start with the path. The leader answers records that cannot be decoded. */
function pathOf(from: ByteReader): string | null {
  try {
    return from.nullableString('path')
  } catch (error) {
    if (error instanceof DecodeError) return null
    throw error
  }
}
