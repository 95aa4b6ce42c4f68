/**
 * `/zookeeper/config`: the members of the ensemble, which clients can read and watch. It has one line per member and a
 * last line with the version: the zxid of the change that wrote it, in hexadecimal. Empty on a standalone server.
 *
 *   server.1=host:2888:3888:participant;0.0.0.0:2181
 *   version=100000000
 *
 * Each server has the members in its own zoo.cfg, and these may differ. The znode contains the leader's.
 * Source: QuorumMaj.toString, PrepRequestProcessor (Apache ZooKeeper 3.8).
 */
import { Permission } from '../../protocol/wire/acl.ts'
import type { ReconfigRequest } from '../../protocol/wire/reconfig.ts'
import { WatchEventType } from '../../protocol/wire/watch-event.ts'
import { WireError } from '../../protocol/wire/wire-error.ts'
import { CONFIG_PATH } from './node-store.ts'
import { permits } from './access/permissions.ts'
import { reconfigFormError } from './reconfig-form.ts'
import type { Transaction } from './transaction.ts'
import type { Znode } from './znode.ts'

/** Apache writes this znode without counting changes. */
const NO_VERSION = -1
const ANY_CONFIG = -1

/**
 * configure: a new leader proposes it before any other command when its members differ from the znode. It belongs to
 * the start of the epoch and uses no zxid.
 *
 * @param members lines without the version; empty for a standalone server
 */
export function configure(tx: Transaction, members: string): number {
  const node = tx.store.get(CONFIG_PATH)
  if (node === null) return WireError.noNode
  writeConfig(tx, node, members)
  return WireError.ok
}

/**
 * reconfig: the checks run in Apache's order, except for the check that a joining server is connected. Changing the
 * members is not supported yet: such a request returns UNIMPLEMENTED, but only if the client has the permission. A
 * request without changes only updates the version.
 */
export function reconfigure(tx: Transaction, request: ReconfigRequest): number {
  if (!tx.header.mayReconfigure) return WireError.reconfigDisabled
  const node = tx.store.get(CONFIG_PATH)
  const config = configText(node)
  if (node === null || config === '') return WireError.unimplemented
  const { joiningServers, leavingServers, newMembers, curConfigId } = request
  if (curConfigId !== ANY_CONFIG && curConfigId !== versionOf(config)) return WireError.badVersion
  const formError = reconfigFormError(request, config)
  if (formError !== WireError.ok) return formError
  if (!permits(node.acl, Permission.write, tx.header)) return WireError.noAuth
  const isEmpty = joiningServers === null && leavingServers === null && newMembers === null
  if (!isEmpty) return WireError.unimplemented
  writeConfig(tx, node, membersOf(config))
  tx.node = node
  return WireError.ok
}

/** @returns the lines of the znode without the version, as last passed to `configure` */
export function membersIn(node: Znode | null): string {
  return membersOf(configText(node))
}

/** @returns the content of the znode; empty on a standalone server */
export function configText(node: Znode | null): string {
  return node?.dataBytes?.toString() ?? ''
}

function writeConfig(tx: Transaction, node: Znode, members: string): void {
  const text = members === '' ? '' : `${members}\n${VERSION_LINE}${tx.zxid.toString(16)}`
  tx.store.touch(node, tx.zxid)
  tx.store.replaceData(node, Buffer.from(text))
  node.version = NO_VERSION
  node.mzxid = tx.zxid
  node.mtime = tx.header.timeMs
  tx.addEvent(WatchEventType.nodeDataChanged, node.path, node.acl)
  tx.mixNode(node)
}

const VERSION_LINE = 'version='

function membersOf(config: string): string {
  const lines = config.split('\n')
  return lines.filter((line) => !line.startsWith(VERSION_LINE)).join('\n')
}

/** @returns NaN, which equals no version, when `super` has written other data */
function versionOf(config: string): number {
  const line = config.split('\n').find((candidate) => candidate.startsWith(VERSION_LINE))
  return line === undefined ? NaN : Number.parseInt(line.slice(VERSION_LINE.length), 16)
}
