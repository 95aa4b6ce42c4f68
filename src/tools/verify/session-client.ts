import type { ByteWriter } from '../../base/kernel/bytes.ts'
import { realClient } from '../../harness/ensemble/remote/real-client.ts'
import { newRunPassword } from '../../harness/ensemble/run-users.ts'
import type { ZooKeeperClient } from '../../protocol/client/zookeeper-client.ts'
import type { ClientOptions } from '../../protocol/client/client-options.ts'
import type { Ensemble } from '../../harness/ensemble/ensemble.ts'
import { OPEN_ACL, Permission, type Acl } from '../../protocol/wire/acl.ts'
import { writeDeleteRequest } from '../../protocol/wire/delete.ts'
import { OpCode } from '../../protocol/wire/op-code.ts'
import { writeReconfigRequest } from '../../protocol/wire/reconfig.ts'
import { WireError } from '../../protocol/wire/wire-error.ts'
import { ZooKeeperError } from '../../protocol/client/zookeeper-error.ts'
import type { SaslLogin } from '../../protocol/sasl/digest-client.ts'

/** Clients with this session timeout leave a paused server soon. */
const SESSION_TIMEOUT_MS = 6_000
/** These stay until it continues, and ask it again before it knows that it has missed something. */
export const PATIENT_TIMEOUT_MS = 30_000
/** A single Apache server can leave a connection open and unanswered if it arrives before the data is loaded. */
const CONNECT_TIMEOUT_MS = PATIENT_TIMEOUT_MS / 3

/** How the clients of a run connect. */
export interface ClientAccess {
  readonly tls: Ensemble['tls']
  /** `user:password` of a digest login; null: none. */
  readonly digest: string | null
  /** Null: no SASL login. */
  readonly sasl: SaslLogin | null
  /** Their znodes admit everyone, because their login changes during the run. Default false. */
  readonly hasOpenAcls?: boolean
}

/** Where and how clients connect. */
export interface ClientTarget {
  readonly hosts: string
  readonly access: ClientAccess
}

/** The digest login of a run that needs one. */
export function newDigestLogin(): string {
  return `zktune:${newRunPassword()}`
}

/** A client that connects to any of the hosts, and keeps trying. */
export function openClient(
  hosts: string,
  { tls, digest, sasl }: ClientAccess,
  sessionTimeoutMs = SESSION_TIMEOUT_MS,
  settings: Partial<Pick<ClientOptions, 'hostOrder' | 'onState' | 'onWatch' | 'pausesAsJava' | 'network'>> = {},
): ZooKeeperClient {
  const options = { ...settings, connectString: hosts, sessionTimeoutMs, connectTimeoutMs: CONNECT_TIMEOUT_MS }
  return realClient({ tls: tls?.client ?? null, digest, sasl }, options)
}

/** Only the creator of a znode may use it, if the clients log in. */
export function aclFor({ digest, sasl, hasOpenAcls = false }: Omit<ClientAccess, 'tls'>): readonly Acl[] {
  return hasOpenAcls || (digest === null && sasl === null)
    ? OPEN_ACL
    : [{ perms: Permission.all, scheme: 'auth', id: '' }]
}

/** Deletes a znode. @returns the zxid of the change, which the client's own method does not tell */
export function deleteZnode(client: ZooKeeperClient, path: string, version: number): Promise<number> {
  return send(client, 'delete', path, (out) => writeDeleteRequest(out, { path: client.absolutePath(path), version }))
}

/** Needs a superuser. @param line the value of `server.ID`; null removes the server */
export function sendReconfig(client: ZooKeeperClient, id: number, line: string | null): Promise<number> {
  const request = {
    joiningServers: line === null ? null : `server.${id}=${line}`,
    leavingServers: line === null ? String(id) : null,
    newMembers: null,
    curConfigId: -1,
  }
  return send(client, 'reconfig', '/zookeeper/config', (out) => writeReconfigRequest(out, request))
}

/** @returns the zxid of the reply */
function send(
  client: ZooKeeperClient,
  operation: keyof typeof OpCode,
  path: string,
  writeTo: (out: ByteWriter) => void,
): Promise<number> {
  return new Promise((resolve, reject) => {
    client.submit({
      type: OpCode[operation],
      writeTo,
      onReply: (error, zxid) =>
        error === WireError.ok ? resolve(zxid) : reject(new ZooKeeperError(error, operation, path)),
    })
  })
}
