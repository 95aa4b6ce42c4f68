import type { ZooKeeperClient } from '../../protocol/client/zookeeper-client.ts'
import { ANY_VERSION } from '../../protocol/client/client-options.ts'
import { ZooKeeperError } from '../../protocol/client/zookeeper-error.ts'
import type { Prng } from '../../base/kernel/prng.ts'
import { WireError } from '../../protocol/wire/wire-error.ts'
import type { SessionGroup } from './pace.ts'
import type { Answer, Recorder, Request } from './recorder.ts'
import {
  aclFor,
  deleteZnode,
  openClient,
  PATIENT_TIMEOUT_MS,
  type ClientAccess,
  type ClientTarget,
} from './session-client.ts'

/** All znodes of a run are below this one. */
export const ROOT = '/zktune-verify'
/** The sessions of a group write to few znodes at a time, so that their operations overlap. */
const ZNODES = 4
/** Then the sessions go on to new znodes: short histories are checked much faster than long ones. */
const OPERATIONS_PER_ROUND = 2_000

const OPERATIONS = [
  ...Array<'read'>(6).fill('read'),
  ...Array<'synced-read'>(4).fill('synced-read'),
  ...Array<'set'>(4).fill('set'),
  ...Array<'conditional-set'>(3).fill('conditional-set'),
  'delete',
  'sequential-create',
] as const
/** Moves the session to another server. */
const RECONNECT_CHANCE = 0.002

interface SessionOptions {
  readonly hosts: string
  readonly access: ClientAccess
  readonly recorder: Recorder
  readonly group: SessionGroup
  /** Pauses between connections as Apache's Java client does, and leaves a server only when it must. */
  readonly isLikeJava: boolean
  /** @returns the number of a session that no other has */
  readonly nextSession: () => number
  /** Resolves when the next operation may start. */
  readonly turn: () => Promise<void>
  /** Ends the loop after the operation under way. */
  readonly signal: AbortSignal
}

/** The folder in which the sessions make sequential znodes. */
export function ledgerOf(index: number): string {
  return `${ROOT}/ledger-${index}`
}

/** One client after the other, each with one operation at a time: a new one follows when a session has expired. */
export class VerifySession {
  readonly #options: SessionOptions
  readonly #prng: Prng
  readonly #ledger: string
  /** Undefined: the default of `openClient`. */
  readonly #timeoutMs: number | undefined
  /** Null: the client is stopped. */
  #target: ClientTarget | null
  #hasMoved = false
  #client: ZooKeeperClient
  #session: number
  #written = 0
  /** The latest data version that this session knows of each znode; null: it does not exist. */
  #versions = new Map<string, number | null>()

  constructor(index: number, prng: Prng, options: SessionOptions) {
    this.#options = options
    this.#target = options
    this.#prng = prng
    this.#ledger = ledgerOf(index)
    this.#timeoutMs = index % 2 === 0 ? PATIENT_TIMEOUT_MS : undefined
    this.#client = this.#open(options)
    this.#session = options.nextSession()
  }

  /** Works until the signal aborts. */
  async run(): Promise<void> {
    const { turn, signal, nextSession } = this.#options
    for (await turn(); !signal.aborted; await turn()) {
      if (this.#target === null) continue
      if (this.#hasMoved || this.#client.state === 'expired') {
        this.#hasMoved = false
        this.#client = this.#open(this.#target)
        this.#session = nextSession()
      }
      if (this.#prng.chance(RECONNECT_CHANCE) && !this.#options.isLikeJava) this.#client.reconnect()
      await this.#operate()
    }
  }

  /** Ends the session, as the restart of an application does. @param target null: no new one follows */
  async moveTo(target: ClientTarget | null): Promise<void> {
    this.#target = target
    this.#hasMoved = true
    await this.close()
  }

  /** Operations under way end without an answer. */
  async close(): Promise<void> {
    await this.#client.close({ deadlineMs: 2_000 })
  }

  #open({ hosts, access }: ClientTarget): ZooKeeperClient {
    return openClient(hosts, access, this.#timeoutMs, { pausesAsJava: this.#options.isLikeJava })
  }

  async #operate(): Promise<void> {
    const { recorder, group } = this.#options
    const round = Math.floor(recorder.count / (OPERATIONS_PER_ROUND * group.count))
    const path = `${ROOT}/round-${round}-znode-${ZNODES * group.index + this.#prng.below(ZNODES)}`
    const known = this.#versions.get(path)
    const kind = this.#prng.pick(OPERATIONS)
    const client = this.#client
    if (kind === 'sequential-create') {
      await appendEntry(client, this.#options, {
        session: this.#session,
        ledger: this.#ledger,
        value: this.#nextValue(),
      })
    } else if (kind === 'read' || kind === 'synced-read') {
      const isSynced = kind === 'synced-read'
      await this.#do({ path, kind: 'read', isSynced }, () => read(client, path, isSynced))
    } else if (known === null || known === undefined) {
      const value = this.#nextValue()
      await this.#do({ path, kind: 'create', value }, async () => {
        const { stat } = await client.create2(path, value, { acl: aclFor(this.#options.access) })
        return { version: stat.version, zxid: stat.mzxid, czxid: stat.czxid }
      })
    } else if (kind === 'delete') {
      const ifVersion = this.#prng.chance(0.5) ? known : null
      await this.#do({ path, kind, ifVersion }, async () => {
        return { version: null, zxid: await deleteZnode(client, path, ifVersion ?? ANY_VERSION), czxid: null }
      })
    } else {
      const ifVersion = kind === 'conditional-set' ? known : null
      const value = this.#nextValue()
      await this.#do({ path, kind: 'set', ifVersion, value }, async () => {
        const stat = await client.setData(path, value, ifVersion ?? ANY_VERSION)
        return { version: stat.version, zxid: stat.mzxid, czxid: stat.czxid }
      })
    }
  }

  async #do(request: Partial<Request> & Pick<Request, 'path' | 'kind'>, send: () => Promise<Answer>): Promise<void> {
    const { path } = request
    const whole = { session: this.#session, value: null, ifVersion: null, isSynced: false, ...request }
    const outcome = await this.#options.recorder.record(whole, send)
    if (outcome.kind === 'done') this.#versions.set(path, outcome.version)
    // After any other outcome only a read tells the version, and a create must not be tried forever.
    else if (outcome.kind === 'refused') this.#versions.set(path, outcome.why === 'no-node' ? null : 0)
  }

  /** Unique, so that a read tells which write it saw. */
  #nextValue(): string {
    return `${this.#session}.${++this.#written}`
  }
}

/** Creates and records a sequential znode, which the audit expects at the end. The value must be unique. */
export async function appendEntry(
  client: ZooKeeperClient,
  { recorder, access }: Pick<SessionOptions, 'recorder' | 'access'>,
  { session, ledger, value }: { readonly session: number; readonly ledger: string; readonly value: string },
): Promise<void> {
  const path = `${ledger}/entry-`
  const request = { session, path, kind: 'create', value, ifVersion: null, isSynced: false } as const
  const send = async (): Promise<Answer> => {
    const created = await client.create2(path, value, { mode: 'persistentSequential', acl: aclFor(access) })
    return { version: 0, zxid: created.stat.czxid, czxid: created.stat.czxid, path: created.path }
  }
  await recorder.record(request, send, recorder.creates)
}

async function read(client: ZooKeeperClient, path: string, isSynced: boolean): Promise<Answer> {
  // Both requests are submitted at once, so they reach the same server over the same connection.
  const synced = isSynced ? client.sync(path) : Promise.resolve()
  const found = client.getData(path).catch((error: unknown) => {
    if (error instanceof ZooKeeperError && error.code === WireError.noNode) return null
    throw error
  })
  const [, answer] = await Promise.all([synced, found])
  if (answer === null) return { version: null, zxid: null, czxid: null, value: null }
  const { data, stat } = answer
  return { version: stat.version, zxid: stat.mzxid, czxid: stat.czxid, value: data?.toString('latin1') ?? null }
}
