import { Permission } from '../../../protocol/wire/acl.ts'
import { validatePath } from '../../../protocol/wire/path.ts'
import type { SetAclRequest } from '../../../protocol/wire/set-acl.ts'
import { WireError } from '../../../protocol/wire/wire-error.ts'
import { permits, resolveAcl } from '../access/permissions.ts'
import type { Transaction } from '../transaction.ts'
import { nextVersion, versionMatches } from './version.ts'

/** setACL: changes only the ACL and `aversion`. Times, zxids and watches are not affected. */
export function setZnodeAcl(tx: Transaction, request: SetAclRequest): number {
  const { path } = request
  if (validatePath(path) !== null) return WireError.badArguments
  const acl = resolveAcl(request.acl, tx.header, tx.store.acls)
  if (acl === null) return WireError.invalidACL
  const node = tx.store.get(path)
  if (node === null) return WireError.noNode
  if (!permits(node.acl, Permission.admin, tx.header)) return WireError.noAuth
  if (!versionMatches(request.version, node.aversion)) return WireError.badVersion
  tx.store.touch(node, tx.zxid)
  node.acl = acl
  node.aversion = nextVersion(node.aversion)
  tx.node = node
  tx.mixNode(node)
  return WireError.ok
}
