import type { ByteWriter } from '../../../base/kernel/bytes.ts'
import type { Prng } from '../../../base/kernel/prng.ts'
import { ownZnodesOf, type OwnValues } from '../../../plan/workload/load/own-znodes.ts'
import { multiParts, type Watched } from '../../../plan/workload/load/split-mix.ts'
import type { WorkloadShape } from '../../../plan/model/plan.ts'
import type { Acl } from '../../../protocol/wire/acl.ts'
import { CreateMode } from '../../../protocol/wire/create-mode.ts'
import { writeCreateRequest } from '../../../protocol/wire/create.ts'
import { writeGetDataRequest } from '../../../protocol/wire/get-data.ts'
import { writeMultiRequest, type MultiOperation } from '../../../protocol/wire/multi.ts'
import { OpCode } from '../../../protocol/wire/op-code.ts'
import { writeSetDataRequest, type SetDataRequest } from '../../../protocol/wire/set-data.ts'
import { ANY_VERSION, preparedZnode, type KeySet, type PreparedZnode } from '../key-set.ts'
import { OwnKeys } from './own-keys.ts'

interface DetailOptions {
  readonly root: string
  readonly shape: WorkloadShape
  readonly keys: KeySet
  readonly acl: readonly Acl[]
  readonly prng: Prng
  /** Differs between the generators of a run. */
  readonly name: string
  /** This generator's part of the znodes, above 0 to 1. */
  readonly share: number
}

/**
 * The znodes that one generator has for the detail of a workload, and the requests for them.
 *
 *     <root>/own/h<name>-0 …   written      <root>/own/v<name>-0 …       watched
 *     <root>/own/r<name>-0 …   read         <root>/own/l<name>-0/0xx …   listed
 */
export class DetailedRequests {
  readonly written: OwnKeys
  readonly read: OwnKeys
  readonly watched: OwnKeys
  readonly lists: readonly string[]
  readonly listType: number
  /** No znode has it. */
  readonly missingPath: string
  readonly #options: DetailOptions
  readonly #names: readonly string[]
  #pathCount = 0

  constructor(options: DetailOptions) {
    const { shape, keys, prng, name, share } = options
    const { written, read, watched, lists } = ownZnodesOf(shape)
    const prefix = (letter: string): string => `${keys.ownRoot}/${letter}${name}-`
    const keysOf = (letter: string, { count, sizes }: OwnValues): OwnKeys =>
      new OwnKeys(prefix(letter), { count: Math.ceil(count * share), sizes }, prng)
    this.#options = options
    this.written = keysOf('h', written)
    this.read = keysOf('r', read)
    this.watched = keysOf('v', watched)
    this.lists = Array.from({ length: Math.ceil(lists.count * share) }, (_, index) => `${prefix('l')}${index}`)
    this.#names = Array.from({ length: lists.length }, (_, index) => index.toString(36).padStart(lists.nameBytes, '_'))
    this.listType = shape.detail?.listRequest === 'getChildren2' ? OpCode.getChildren2 : OpCode.getChildren
    this.missingPath = prefix('missing')
  }

  get preparedCount(): number {
    const values = this.written.paths.length + this.read.paths.length + this.watched.paths.length
    return 2 + values + this.lists.length * (1 + this.#names.length)
  }

  *prepared(): Generator<PreparedZnode, void> {
    const { root, keys, acl } = this.#options
    // Another generator may not have created them yet.
    yield preparedZnode(root, null, acl)
    yield preparedZnode(keys.ownRoot, null, acl)
    for (const own of [this.written, this.read, this.watched])
      for (const path of own.paths) yield preparedZnode(path, own.nextValue(), acl)
    for (const list of this.lists) {
      yield preparedZnode(list, null, acl)
      for (const name of this.#names) yield preparedZnode(`${list}/${name}`, null, acl)
    }
  }

  newPath(): string {
    const { keys, name } = this.#options
    return `${keys.ownRoot}/n${name}-${(this.#pathCount++).toString(36)}`
  }

  /** The requests for a value, a stat and children have the same record. */
  writeRead(out: ByteWriter, path: string, watch: boolean): void {
    writeGetDataRequest(out, { path, watch })
  }

  /** @param watched null: a znode without watchers */
  writeSet(out: ByteWriter, watched: string | null): void {
    writeSetDataRequest(out, this.#setOf(watched))
  }

  writeCreate(out: ByteWriter, path: string, flags: number): void {
    writeCreateRequest(out, { path, data: this.written.nextValue(), acl: this.#options.acl, flags })
  }

  /** Deletes the znodes that it creates, so the tree keeps its size even if the reply is lost. */
  writeMulti(out: ByteWriter, watched: { readonly on: Watched; readonly path: string } | null): void {
    const { shape, keys, acl } = this.#options
    const { creates, sets } = multiParts(shape.multiSize, shape.detail?.multiCreates ?? 0, watched?.on ?? null)
    const folder = watched?.on === 'list' ? watched.path : keys.ownRoot
    const operations: MultiOperation[] = []
    for (let index = 0; index < creates; index++) {
      const path = `${folder}/M${index}`
      operations.push(
        { kind: 'create', request: { path, data: this.written.nextValue(), acl, flags: CreateMode.persistent } },
        { kind: 'delete', request: { path, version: ANY_VERSION } },
      )
    }
    for (let index = 0; index < sets; index++) {
      const path = index === 0 && watched?.on === 'value' ? watched.path : null
      operations.push({ kind: 'setData', request: this.#setOf(path) })
    }
    writeMultiRequest(out, operations)
  }

  #setOf(watched: string | null): SetDataRequest {
    if (watched !== null) return { path: watched, data: this.watched.nextValue(), version: ANY_VERSION }
    const { keys, prng } = this.#options
    const path = this.written.pick(prng)
    if (path !== null) return { path, data: this.written.nextValue(), version: ANY_VERSION }
    const key = keys.pickKey(prng)
    return { path: keys.pathOf(key), data: keys.valueFor(key, keys.nextValue()), version: ANY_VERSION }
  }
}
