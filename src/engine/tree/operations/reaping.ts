import type { DataTree } from '../data-tree.ts'

interface ReapingRules {
  /**
   * Time in ms after which a container that never had a child is deleted; 0 for never
   * (`znode.container.maxNeverUsedIntervalMs`).
   */
  readonly neverUsedMsMax: number
}

/** Limits for one step of a search. */
interface SearchStep {
  /** The leader's wall clock in ms since 1970, as in its commands. */
  readonly nowMs: number
  /** Maximum number of paths to find. */
  readonly findMax: number
  /** Maximum number of znodes to check, so that a million containers do not block the server. */
  readonly lookMax: number
}

/**
 * Searches for znodes that a leader may delete with deleteContainer: containers that lost their last child, and
 * childless TTL znodes that were not written for their TTL. Creating and deleting children does not renew a TTL. The
 * search runs in steps, and commands may be applied in between. It may find znodes created meanwhile, and never finds
 * deleted ones.
 *
 * Source: ContainerManager (Apache ZooKeeper 3.10).
 */
export class ReapingSearch {
  readonly #tree: DataTree
  readonly #rules: ReapingRules
  readonly #containers: Iterator<string>
  readonly #ttls: Iterator<string>
  #isDone = false

  constructor(tree: DataTree, rules: ReapingRules) {
    this.#tree = tree
    this.#rules = rules
    this.#containers = tree.store.containerPaths.values()
    this.#ttls = tree.store.ttlPaths.values()
  }

  /** All containers and TTL znodes have been checked. */
  get isDone(): boolean {
    return this.#isDone
  }

  next(step: SearchStep): string[] {
    const found: string[] = []
    for (let looks = 0; looks < step.lookMax && found.length < step.findMax; looks++) {
      const path = this.#nextPath()
      if (path === null) break
      if (this.#hasServed(path, step.nowMs)) found.push(path)
    }
    return found
  }

  #nextPath(): string | null {
    for (const paths of [this.#containers, this.#ttls]) {
      const next = paths.next()
      if (next.done !== true) return next.value
    }
    this.#isDone = true
    return null
  }

  #hasServed(path: string, nowMs: number): boolean {
    const node = this.#tree.getNode(path)
    if (node === null || node.numChildren > 0) return false
    if (node.kind === 'ttl') return nowMs - node.mtime > node.ttlMs
    const { neverUsedMsMax } = this.#rules
    return node.childCreations !== 0 || (neverUsedMsMax !== 0 && nowMs - node.mtime > neverUsedMsMax)
  }
}
