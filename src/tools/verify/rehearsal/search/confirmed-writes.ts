/** The writes that the ensemble has confirmed, and the check that every server has them. */
import { serversText } from '../../../../advice/rollout/ensemble.ts'
import { counted } from '../../../../base/text/numbers.ts'
import { treeDifferences, type FinalTrees } from '../../audit/final-tree.ts'
import type { Loss } from './search-result.ts'

export class ConfirmedWrites {
  count = 0
  /** The lowest version that each znode can have; null: it is deleted. */
  readonly #versions = new Map<string, number | null>()

  wrote(path: string, version = 0): void {
    this.count++
    this.#versions.set(path, Math.max(version, this.#versions.get(path) ?? 0))
  }

  deleted(path: string): void {
    this.count++
    this.#versions.set(path, null)
  }

  /** For a znode whose state no reply has told. */
  forget(path: string): void {
    this.#versions.delete(path)
  }

  lossIn(trees: FinalTrees): Loss | null {
    for (const id of trees.servers) {
      const own = trees.znodes.filter(({ servers }) => servers.includes(id))
      const versions = new Map(own.map(({ path, stat }) => [path, stat.version]))
      const wrong = [...this.#versions].filter(([path, version]) =>
        version === null ? versions.has(path) : (versions.get(path) ?? -1) < version,
      )
      if (wrong.length > 0)
        return { kind: 'lost-writes', what: `server ${id} lacks confirmed writes to ${counted(wrong.length, 'znode')}` }
    }
    const [first, ...others] = treeDifferences(trees)
    if (first === undefined) return null
    const odd = first.versions.toSorted((one, other) => one.servers.length - other.servers.length)[0]?.servers ?? []
    const what = `the tree of ${serversText(odd)} differs from the others in ${counted(others.length + 1, 'znode')}, such as ${first.path}`
    return { kind: 'different-trees', what }
  }
}
