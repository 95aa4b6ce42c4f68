import { DecodeError, type ByteReader } from '../../base/kernel/bytes.ts'
import { sessionText } from '../../base/kernel/session-id.ts'
import { Permission, type Acl } from '../../protocol/wire/acl.ts'
import { CreateMode } from '../../protocol/wire/create-mode.ts'
import { readCreateRequest, readCreateTtlRequest } from '../../protocol/wire/create.ts'
import { readDeleteRequest } from '../../protocol/wire/delete.ts'
import type { MultiResult } from '../../protocol/wire/multi-result.ts'
import { OpCode } from '../../protocol/wire/op-code.ts'
import { readSetAclRequest } from '../../protocol/wire/set-acl.ts'
import { readSetDataRequest } from '../../protocol/wire/set-data.ts'
import { WireError } from '../../protocol/wire/wire-error.ts'
import { SASL_ALIAS, type AuthId } from '../tree/access/credentials.ts'
import { readMulti } from '../tree/operations/multi.ts'
import type { Outcome } from '../tree/outcome.ts'
import type { Session } from '../tree/session.ts'

/** The client that requested a change. */
export interface AuditedClient {
  readonly address: string
  readonly ids: readonly AuthId[]
  readonly sessionHigh: number
  readonly sessionLow: number
}

interface Change {
  readonly operation: string
  readonly path: string | null
  readonly mode: string | null
  readonly acl: string | null
}

const MODE_NAMES: ReadonlyMap<number, string> = new Map([
  [CreateMode.persistent, 'persistent'],
  [CreateMode.ephemeral, 'ephemeral'],
  [CreateMode.persistentSequential, 'persistent_sequential'],
  [CreateMode.ephemeralSequential, 'ephemeral_sequential'],
  [CreateMode.container, 'container'],
  [CreateMode.persistentWithTtl, 'persistent_with_ttl'],
  [CreateMode.persistentSequentialWithTtl, 'persistent_sequential_with_ttl'],
])

/**
 * Writes one line for each change that a client made or attempted (`audit.enable`). A line has tab-separated key=value
 * pairs with the keys and names of ZooKeeper's audit log (AuditEvent, AuditHelper of Apache ZooKeeper 3.8).
 *
 * A client's requests are logged only by the server it is connected to. The deletion of ephemeral znodes at the end of
 * a session is logged by every server. Digests in access lists are left out.
 */
export class AuditLog {
  readonly #serverUser: string
  readonly #onLine: (line: string) => void

  /** @param serverUser the operating-system user that runs this process */
  constructor(serverUser: string, onLine: (line: string) => void) {
    this.#serverUser = serverUser
    this.#onLine = onLine
  }

  onServer(operation: 'serverStart' | 'serverStop'): void {
    this.#write({ user: this.#serverUser, operation, result: 'success' })
  }

  /**
   * Called when the outcome is sent to the client.
   *
   *
   * @param from positioned at the request record
   */
  onOutcome(who: AuditedClient, outcome: Outcome, from: ByteReader): void {
    const { error, type, results, path } = outcome
    const firstOfMulti = results?.[0]
    const isDone = error === WireError.ok && firstOfMulti?.kind !== 'error'
    if (type === OpCode.multi && isDone) {
      for (const change of changesOfMulti(from, results ?? [])) this.#writeChange(who, change, true)
      return
    }
    const change = changeOf(type, from)
    if (change === null) return
    this.#writeChange(who, isDone && path !== '' ? { ...change, path } : change, isDone)
  }

  /** Called before a session ends and its ephemeral znodes are deleted. */
  onSessionEnd({ high, low, ephemerals }: Session): void {
    const operation = 'ephemeralZNodeDeletionOnSessionCloseOrExpire'
    const session = sessionText(high, low)
    for (const znode of ephemerals) {
      this.#write({ session, user: this.#serverUser, operation, znode, result: 'success' })
    }
  }

  #writeChange(who: AuditedClient, { operation, path, mode, acl }: Change, isDone: boolean): void {
    this.#write({
      session: sessionText(who.sessionHigh, who.sessionLow),
      user: who.ids
        .filter(({ scheme }) => scheme !== SASL_ALIAS)
        .map(userOf)
        .join(','),
      ip: who.address,
      operation,
      znode: path,
      znode_type: mode,
      acl,
      result: isDone ? 'success' : 'failure',
    })
  }

  #write(fields: Readonly<Record<string, string | null>>): void {
    const words = Object.entries(fields).flatMap(([key, value]) =>
      value === null ? [] : [`${key}=${onOneLine(value)}`],
    )
    this.#onLine(`audit: ${words.join('\t')}`)
  }
}

/** @returns null if the request changes nothing or cannot be decoded */
function changeOf(type: number, from: ByteReader): Change | null {
  try {
    return readChange(type, from)
  } catch (error) {
    if (error instanceof DecodeError) return null
    throw error
  }
}

function readChange(type: number, from: ByteReader): Change | null {
  switch (type) {
    case OpCode.create:
    case OpCode.create2:
    case OpCode.createContainer:
      return creation(readCreateRequest(from))
    case OpCode.createTTL:
      return creation(readCreateTtlRequest(from))
    case OpCode.delete:
      return change('delete', readDeleteRequest(from).path)
    case OpCode.setData:
      return change('setData', readSetDataRequest(from).path)
    case OpCode.setACL: {
      const { path, acl } = readSetAclRequest(from)
      return { ...change('setAcl', path), acl: (acl ?? []).map(aclText).join(',') }
    }
    case OpCode.multi:
      return change('multiOperation', null)
    case OpCode.reconfig:
      return change('reconfig', null)
    default:
      return null
  }
}

/** @param from the request record of a multi that was executed */
function changesOfMulti(from: ByteReader, results: readonly MultiResult[]): Change[] {
  return readMulti(from).flatMap((operation, index) => {
    const result = results[index]
    switch (operation.kind) {
      case 'check':
        return []
      case 'delete':
      case 'setData':
        return [change(operation.kind, operation.request.path)]
      case 'create':
      case 'create2':
      case 'createContainer':
      case 'createTTL': {
        const isNamed = result?.kind === 'create' || result?.kind === 'create2'
        const made = creation(operation.request)
        return [isNamed ? { ...made, path: result.path } : made]
      }
    }
  })
}

function creation({ path, flags }: { readonly path: string; readonly flags: number }): Change {
  return { ...change('create', path), mode: MODE_NAMES.get(flags) ?? `flags ${flags}` }
}

function change(operation: string, path: string | null): Change {
  return { operation, path, mode: null, acl: null }
}

/** Leaves out the digest, which follows the colon. */
function userOf({ scheme, id }: AuthId): string {
  if (scheme === 'super') return 'super'
  return scheme === 'digest' ? id.slice(0, id.indexOf(':')) : id
}

function aclText({ scheme, id, perms }: Acl): string {
  const shown = scheme === 'digest' && id !== null ? `${id.slice(0, id.indexOf(':'))}:x` : id
  return `${scheme}:${shown}:${permissionText(perms)}`
}

/** In the order that ZooKeeper's tools use. */
function permissionText(perms: number): string {
  const letters = [
    [Permission.create, 'c'],
    [Permission.delete, 'd'],
    [Permission.read, 'r'],
    [Permission.write, 'w'],
    [Permission.admin, 'a'],
  ] as const
  return letters.map(([bit, letter]) => ((perms & bit) === 0 ? '' : letter)).join('')
}

/** Escapes control characters: the path of a rejected request may contain any of them. */
function onOneLine(text: string): string {
  return [...text]
    .map((letter) => {
      const code = letter.charCodeAt(0)
      return code < 0x20 || code === 0x7f ? `\\u${code.toString(16).padStart(4, '0')}` : letter
    })
    .join('')
}
