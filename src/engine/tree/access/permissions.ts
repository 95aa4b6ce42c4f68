/**
 * Permission checks: compares a znode's ACL with a connection's ids, and validates ACLs from clients.
 *
 * | scheme | id in an ACL           | matches when                          | may be set when                  |
 * |--------|------------------------|---------------------------------------|----------------------------------|
 * | world  | `anyone`               | always                                | the id is exactly `anyone`       |
 * | auth   | ignored                | replaced by the setter's own ids      | the connection has proved any id |
 * | digest | `user:hash`            | the connection's digest id is equal   | `isDigestId` accepts it          |
 * | ip     | `address[/bits]`       | the client's address is in the prefix | it is valid                      |
 * | x509   | a certificate's name   | the client's name is the same string  | it is an X.500 name, and the     |
 * |        |                        |                                       | server has TLS for clients       |
 * | sasl   | a user name            | the connection's SASL user is equal,  | `isSaslId` accepts it, and the   |
 * |        |                        | or `super`                            | server has the SASL provider     |
 * | super  | never in an ACL        | (passes every check)                  | never                            |
 *
 * Other schemes are rejected: this server cannot verify their ids, so no client could match them.
 * Source: PrepRequestProcessor.fixupACL, ZooKeeperServer.checkACL (Apache ZooKeeper 3.9).
 */
import { type Acl } from '../../../protocol/wire/acl.ts'
import { OPEN_ACL_LIST, type AclList, type AclTable } from './acl-list.ts'
import { SASL_ALIAS, type AuthId, type Credentials } from './credentials.ts'
import { isX500Name } from './x500-name.ts'
import { ipPrefixMatches, isIpPrefix } from './ip-prefix.ts'

/** @param perms bits of Permission; any one of them is enough */
export function permits(acl: AclList, perms: number, who: Credentials): boolean {
  return (acl.worldPerms & perms) !== 0 || who.isSuper || who.skipAcl || anyEntryGrants(acl, perms, who.ids)
}

/**
 * Converts an ACL from a client to the stored form. Drops repeated entries and replaces `auth` by one entry per id that
 * the connection has proved.
 *
 * @returns null when the ACL is invalid (INVALIDACL)
 */
export function resolveAcl(
  requested: readonly Acl[] | null,
  who: Credentials & { readonly knowsX509: boolean; readonly knowsSasl: boolean },
  table: AclTable,
): AclList | null {
  if (requested === null || requested.length === 0) return null
  const stored: Acl[] = []
  for (const [index, entry] of requested.entries()) {
    if (isRepeated(requested, index)) continue
    if (entry.scheme === 'auth') {
      const sizeBefore = stored.length
      for (const { scheme, id } of who.ids) {
        if (PROVED_SCHEMES.has(scheme) && isKnown(scheme, who)) stored.push({ perms: entry.perms, scheme, id })
      }
      if (stored.length === sizeBefore) return null
    } else if (mayBeSet(entry) && isKnown(entry.scheme, who)) {
      stored.push(entry)
    } else {
      return null
    }
  }
  return table.intern(stored)
}

/** The entries for a getACL by a client without ADMIN permission: digests without their hashes. */
export function maskedEntries(acl: AclList): readonly Acl[] {
  if (acl === OPEN_ACL_LIST) return acl.entries
  return acl.entries.map((entry) =>
    entry.scheme === 'digest' ? { perms: entry.perms, scheme: entry.scheme, id: `${userOf(entry.id)}:x` } : entry,
  )
}

/** The public part of a digest id. */
export function userOf(digestId: string): string {
  const colon = digestId.indexOf(':')
  return colon === -1 ? digestId : digestId.slice(0, colon)
}

/** Schemes whose ids require proof. An address is only the origin of a connection. */
const PROVED_SCHEMES: ReadonlySet<string> = new Set(['digest', 'x509', 'sasl'])

function anyEntryGrants(acl: AclList, perms: number, ids: readonly AuthId[]): boolean {
  for (const entry of acl.entries) {
    if ((entry.perms & perms) === 0) continue
    for (const { scheme, id } of ids) {
      if (scheme !== entry.scheme) continue
      if (scheme === 'ip' ? ipPrefixMatches(entry.id, id) : entry.id === id) return true
    }
  }
  return ids.some((id) => grantsOtherSaslUser(acl, perms, id))
}

/** The SASL user `super` matches the entries of all SASL users, and an alias those of one. */
function grantsOtherSaslUser({ entries }: AclList, perms: number, { scheme, id }: AuthId): boolean {
  const isSuperUser = scheme === 'sasl' && id === 'super'
  if (!isSuperUser && scheme !== SASL_ALIAS) return false
  return entries.some((entry) => {
    return entry.scheme === 'sasl' && (entry.perms & perms) !== 0 && (isSuperUser || entry.id === id)
  })
}

function isKnown(scheme: string, who: { readonly knowsX509: boolean; readonly knowsSasl: boolean }): boolean {
  return (scheme !== 'x509' || who.knowsX509) && (scheme !== 'sasl' || who.knowsSasl)
}

function mayBeSet(entry: Acl): boolean {
  switch (entry.scheme) {
    case 'world':
      return entry.id === 'anyone'
    case 'digest':
      return isDigestId(entry.id)
    case 'ip':
      return isIpPrefix(entry.id)
    case 'x509':
      return isX500Name(entry.id)
    case 'sasl':
      return isSaslId(entry.id)
    default:
      return false
  }
}

/**
 * Two parts as Java's `split` counts them: trailing colons are ignored, and the user may be empty. The hash may be any
 * text.
 */
function isDigestId(id: string): boolean {
  return id.replace(/:+$/, '').split(':').length === 2
}

/** A name with an @ must be a Kerberos name. Source: KerberosName. */
function isSaslId(id: string): boolean {
  return !id.includes('@') || /^[^/@]*(?:\/[^/@]*)?@[^/@]*$/.test(id)
}

function isRepeated(entries: readonly Acl[], index: number): boolean {
  const entry = entries[index] as Acl
  for (let earlier = 0; earlier < index; earlier++) {
    const other = entries[earlier] as Acl
    if (other.perms === entry.perms && other.scheme === entry.scheme && other.id === entry.id) return true
  }
  return false
}
