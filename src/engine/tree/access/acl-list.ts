import { OPEN_ACL, Permission, type Acl } from '../../../protocol/wire/acl.ts'

/** A znode's ACL. Znodes with equal entries usually share one list, see `AclTable`. */
export class AclList {
  readonly entries: readonly Acl[]
  /**
   * Permissions of everyone. They decide most checks without the client's ids. An empty list grants everything: clients
   * cannot set one, but an old snapshot may contain it.
   */
  readonly worldPerms: number

  constructor(entries: readonly Acl[]) {
    let worldPerms = entries.length === 0 ? -1 : 0
    for (const entry of entries) {
      if (entry.scheme === 'world' && entry.id === 'anyone') worldPerms |= entry.perms
    }
    this.entries = entries
    this.worldPerms = worldPerms
  }
}

/** world:anyone with all permissions. Nearly every znode uses this one object. */
export const OPEN_ACL_LIST = new AclList(OPEN_ACL)

/** world:anyone may read: the ACL of `/zookeeper/config`. */
export const READ_ACL_LIST = new AclList([{ perms: Permission.read, scheme: 'world', id: 'anyone' }])

const INTERNED_MAX = 4096

/**
 * Returns one shared list for equal entries. The table is cleared when full. That is safe, because lists are compared
 * by value and a second copy only costs memory.
 */
export class AclTable {
  readonly #lists = new Map<string, AclList>()

  intern(entries: readonly Acl[]): AclList {
    if (isOpen(entries)) return OPEN_ACL_LIST
    const key = keyOf(entries)
    let list = this.#lists.get(key)
    if (list === undefined) {
      if (this.#lists.size === INTERNED_MAX) this.#lists.clear()
      list = new AclList(entries)
      this.#lists.set(key, list)
    }
    return list
  }
}

function isOpen(entries: readonly Acl[]): boolean {
  const first = entries[0]
  return (
    entries.length === 1 &&
    first !== undefined &&
    first.perms === Permission.all &&
    first.scheme === 'world' &&
    first.id === 'anyone'
  )
}

/** The lengths make the key unambiguous for any characters. */
function keyOf(entries: readonly Acl[]): string {
  let key = ''
  for (const { perms, scheme, id } of entries) key += `${perms}:${scheme.length}:${scheme}${id.length}:${id}`
  return key
}
