/**
 * Generates znodes of a given number, size and shape. The same shape always gives the same znodes.
 *
 *     <root>/f0/k0 … k15   <root>/f1/k16 …       with a depth of 3: <root>/f0/d/d/k0 …
 */
import { setImmediate as nextTurn } from 'node:timers/promises'
import { Prng } from '../../base/kernel/prng.ts'
import type { ValueSizes } from '../../plan/model/plan.ts'
import { largestBytes, sizeAt } from '../../plan/workload/value-sizes.ts'
import type { StoredStat } from '../snapshot/stored-znode.ts'
import type { TreeOutput } from './tree-output.ts'
import { ValueText } from './value-text.ts'

export interface GeneratedShape {
  /** A child of the root that does not exist yet. */
  readonly root: string
  /** With all folders. */
  readonly znodes: number
  readonly ephemerals: number
  readonly folderSize: number
  readonly depth: number
  /** Names are lengthened until the mean path has this size. */
  readonly pathBytes: number
  readonly valueSizes: readonly ValueSizes[]
  /** Whether folders have values too. */
  readonly fillsFolders: boolean
  /** False: the servers check the identity of each client. */
  readonly isOpen: boolean
}

const SEED = 1
const ZNODES_PER_TURN = 20_000
const CREATED_MS = Date.UTC(2024, 0, 1)
/** The multiples of this number spread evenly between 0 and 1, so that rare sizes get their share. */
const GOLDEN_RATIO = (Math.sqrt(5) - 1) / 2
const PADDING = '-generated-by-zktune'

export async function addGenerated(output: TreeOutput, shape: GeneratedShape): Promise<void> {
  const { root, znodes, folderSize, depth, valueSizes, isOpen } = shape
  const prng = new Prng(SEED)
  const text = new ValueText(largestBytes(valueSizes))
  const folderCount = Math.ceil((znodes - 1) / (folderSize + depth))
  const keyCount = Math.max(1, znodes - 1 - folderCount * depth)
  let count = 0
  let pathBytes = 0
  let key = 0
  let ephemerals = 0
  const nextValue = (): Buffer => text.value(sizeAt(valueSizes, (count * GOLDEN_RATIO) % 1), prng)
  const add = (path: string, value: Buffer | null, childCreations: number, isEphemeral = false): void => {
    const stat = statOf(output.lastZxid - znodes + count, count, childCreations)
    output.add({ path, value, isOpen, isEphemeral, stat })
    count++
    pathBytes += path.length
  }
  const addFolder = (path: string, children: number): void =>
    add(path, shape.fillsFolders ? nextValue() : null, children)

  addFolder(root, folderCount)
  for (let folder = 0; count < znodes; folder++) {
    let path = `${root}/f${folder}`
    for (let level = 1; level < depth && znodes - count > 2; level++, path += '/d') addFolder(path, 1)
    // A rest of one znode has no room for a folder.
    const keys = Math.min(folderSize, znodes - count - 1)
    if (keys === 0) path = root
    else addFolder(path, keys)
    output.list.addFolder(path)
    for (const end = key + Math.max(1, keys); key < end; key++) {
      const name = `${path}/k${key}`
      const padded = name.padEnd(shape.pathBytes * (count + 1) - pathBytes, PADDING)
      const value = nextValue()
      const isEphemeral = ephemerals < shape.ephemerals && ephemerals * keyCount < (key + 1) * shape.ephemerals
      if (isEphemeral) ephemerals++
      add(padded, value, 0, isEphemeral)
      output.list.addKey(padded, value.length)
      if (key % ZNODES_PER_TURN === 0) await nextTurn()
    }
  }
}

function statOf(zxid: number, index: number, childCreations: number): StoredStat {
  const timeMs = CREATED_MS + index
  return {
    czxid: zxid,
    mzxid: zxid,
    pzxid: zxid,
    ctime: timeMs,
    mtime: timeMs,
    version: 0,
    childCreations,
    aversion: 0,
  }
}
