import { shownOperations, type Counterexample } from './counterexample.ts'
import { finalReads, sessionOfServer, type FinalTrees } from './final-tree.ts'
import type { RecordedOperation } from './recorded-operation.ts'

/**
 * Checks sequential creates, which nothing changes or deletes later: each one that was acknowledged is there after the run,
 * and no request has made two znodes.
 */

interface LedgerViolations {
  /** An acknowledged znode that at least one server does not have. */
  readonly lost: Counterexample | null
  /** A request that made more than one znode. */
  readonly repeated: Counterexample | null
}

/** @param creates sequential creates; the path of one without an answer is only its prefix */
export function checkLedger(creates: readonly RecordedOperation[], trees: FinalTrees): LedgerViolations {
  const acknowledged = creates.filter(({ outcome }) => outcome.kind === 'done')
  const serversOf = new Map<string, number>()
  const pathsOf = new Map<string, Set<string>>()
  for (const { path, value, servers } of trees.znodes) {
    if (value === null) continue
    serversOf.set(`${path} ${value}`, (serversOf.get(`${path} ${value}`) ?? 0) + servers.length)
    const known = pathsOf.get(value)
    if (known === undefined) pathsOf.set(value, new Set([path]))
    else known.add(path)
  }
  const isLost = ({ path, value }: RecordedOperation): boolean =>
    (serversOf.get(`${path} ${value}`) ?? 0) < trees.servers.length
  const isRepeated = ({ value }: RecordedOperation): boolean => (pathsOf.get(value ?? '')?.size ?? 0) > 1
  const lost = acknowledged.find(isLost)
  const repeated = creates.find(isRepeated)
  return {
    lost: lost === undefined ? null : counterexample('lost', lost, new Set([lost.path]), trees),
    repeated:
      repeated === undefined
        ? null
        : counterexample('applied-twice', repeated, pathsOf.get(repeated.value ?? '') ?? new Set(), trees),
  }
}

function counterexample(
  contradiction: Counterexample['contradiction'],
  create: RecordedOperation,
  paths: ReadonlySet<string>,
  trees: FinalTrees,
): Counterexample {
  const reads = finalReads(trees, paths)
  const wrong = reads.find(({ value }) => (contradiction === 'lost') !== (value === create.value)) ?? create
  const ofOneServer = reads.filter(({ session }) => session === sessionOfServer(trees.servers[0] ?? 1))
  const shown = contradiction === 'lost' ? [create, wrong] : [create, ...ofOneServer]
  return { contradiction, operation: wrong, operations: shownOperations(shown) }
}
