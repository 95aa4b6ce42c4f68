/** The troubles of a log that is too long or too short between two snapshots. */
import { durationText } from '../../../base/kernel/duration-text.ts'
import { defaultNumber } from '../../../config/catalogue/catalogue.ts'
import { ignoredBy } from '../../../config/catalogue/known-since.ts'
import { NO_TIME, type SignalEvent } from '../../inputs/observations.ts'
import { isLater, largest, only, type EvidenceSet, type RaisedValue } from '../evidence-set.ts'
import type { RuleInput, RuleMatch } from '../rule.ts'

const FILE_LIMIT = 'txnLogSizeLimitInKb'
/** The largest first. */
const FILE_LIMITS_KIB = [131_072, 65_536, 32_768, 16_384] as const
/** The leader copies a whole file into its heap, beside the tree. */
const FILE_SHARE_OF_HEAP = 1 / 8
/** A heap fills within this time after the start of a catch-up. */
const CATCH_UP_MS = 120_000
const SNAP_COUNT = { factor: 5, max: 1_000_000 }
/** A longer sync is a trouble of the disk, with or without snapshots. */
const BESIDE_SNAPSHOT_SYNC_MS = 2_000
/** A follower logs this when it begins to take the writes that it has missed. */
const DIFF_START = 'Getting a diff from the leader'

type LimitFact = 'limitKib' | 'stepKib' | 'lacksLimit'

/** A smaller limit needs a smaller `preAllocSize`, or each write starts a new file. */
function fileLimitOf(evidence: EvidenceSet): {
  facts: Record<LimitFact, number | boolean>
  changes: readonly RaisedValue[]
} {
  const { release } = evidence
  if (release !== null && ignoredBy(FILE_LIMIT, release) !== null)
    return { facts: { limitKib: false, stepKib: false, lacksLimit: true }, changes: [] }
  const mostKib = 1_024 * FILE_SHARE_OF_HEAP * (evidence.setting('jvm.heapMiB') ?? Infinity)
  const limitKib = FILE_LIMITS_KIB.find((each) => each <= mostKib) ?? FILE_LIMITS_KIB[3]
  const ownKib = evidence.setting(FILE_LIMIT)
  if (ownKib !== null && ownKib > 0 && ownKib <= limitKib)
    return { facts: { limitKib: false, stepKib: false, lacksLimit: false }, changes: [] }
  const ownStepKib = evidence.setting('preAllocSize')
  const stepKib = (ownStepKib ?? defaultNumber('preAllocSize')) > limitKib / 2 && limitKib / 2
  return {
    facts: { limitKib, stepKib, lacksLimit: false },
    changes: [
      { key: FILE_LIMIT, from: ownKib, to: limitKib },
      ...(stepKib === false ? [] : [{ key: 'preAllocSize', from: ownStepKib, to: stepKib }]),
    ],
  }
}

/** Leaves the error to the rule for a full heap if the log files are small already. */
export function catchUpHeap({ evidence, open }: RuleInput): RuleMatch<LimitFact | 'isFollower'> | null {
  // A leader of 3.4 sends only the few writes that it has in memory.
  if (evidence.release !== null && ignoredBy('snapshotSizeFactor', evidence.release) !== null) return null
  const errors = only(open, 'out-of-memory').filter(({ subject }) => !/Direct|reserve|Metaspace/.test(subject))
  const pairs = errors.flatMap((error) => {
    const start = catchUpBefore(evidence, error)
    return start === undefined ? [] : [[start, error] as const]
  })
  const { facts, changes } = fileLimitOf(evidence)
  if (pairs.length === 0 || (changes.length === 0 && facts.lacksLimit === false)) return null
  const causes = evidence.explain([...new Set(pairs.flat())])
  // Collections that free nothing are a part of the same trouble.
  evidence.explain(evidence.around(causes, ['heap-nearly-full'], 0))
  return { causes, changes, facts: { ...facts, isFollower: only(causes, 'log-catch-up').length === 0 } }
}

function catchUpBefore(evidence: EvidenceSet, error: SignalEvent): SignalEvent | undefined {
  const isShortlyBefore = (event: SignalEvent): boolean =>
    evidence.nameOf(event) === evidence.nameOf(error) &&
    (error.atMs === NO_TIME
      ? event.line < error.line
      : isLater(error, event) && error.firstMs - event.atMs < CATCH_UP_MS)
  const steps = evidence.all('log-catch-up', 'serving', 'caught-up', 'started').filter(isShortlyBefore)
  const sinceStart = steps.slice(steps.findLastIndex(({ signal }) => signal === 'started') + 1)
  const ofFollower = sinceStart.findLast(({ signal, wording }) => wording === DIFF_START || signal === 'caught-up')
  return only(sinceStart, 'log-catch-up').at(-1) ?? (ofFollower?.wording === DIFF_START ? ofFollower : undefined)
}

export function frequentSnapshots({ evidence, open }: RuleInput): RuleMatch<LimitFact | 'snapCount' | 'longest'> {
  const causes = evidence.explain(open)
  const nearby = evidence.around(only(causes, 'snapshot-skipped'), ['slow-sync'])
  const syncs = evidence.explain((largest(nearby)?.amount ?? 0) < BESIDE_SNAPSHOT_SYNC_MS ? nearby : [])
  const from = evidence.setting('snapCount')
  const own = from ?? defaultNumber('snapCount')
  const to = Math.min(SNAP_COUNT.max, Math.max(defaultNumber('snapCount'), SNAP_COUNT.factor * own))
  const { facts, changes } = fileLimitOf(evidence)
  const isRaised = to > own && facts.lacksLimit === false
  const longest = largest(syncs)
  return {
    causes: [...causes, ...syncs],
    changes: isRaised ? [{ key: 'snapCount', from, to }, ...changes] : [],
    facts: { ...facts, snapCount: isRaised && to, longest: longest && durationText(longest.amount, 2) },
  }
}
