/** The troubles of a log that is too long or too short between two snapshots. */
import { treeIn } from '../../../advice/sizing/demand.ts'
import { smallerLogFiles, withWorstUnknowns } from '../../../advice/sizing/log-files.ts'
import { provisionOf } from '../../../advice/sizing/provision-of.ts'
import { FILE_LIMIT_KEY, HEAP_KEY, settingIn, withEdits } from '../../../advice/sizing/provision.ts'
import { durationText } from '../../../base/kernel/duration-text.ts'
import { defaultNumber } from '../../../config/catalogue/catalogue.ts'
import { ignoredBy } from '../../../config/catalogue/known-since.ts'
import { NO_TIME, type SignalEvent } from '../../inputs/observations.ts'
import { isLater, largest, only, type EvidenceSet, type RaisedValue } from '../evidence-set.ts'
import type { RuleInput, RuleMatch } from '../rule.ts'

/** A log can report other values than the files have. */
const LOG_KEYS = [HEAP_KEY, FILE_LIMIT_KEY, 'preAllocSize', 'snapCount'] as const
/** A heap fills within this time after the start of a catch-up. */
const CATCH_UP_MS = 120_000
const SNAP_COUNT = { factor: 5, max: 1_000_000 }
/** A longer sync is a trouble of the disk, with or without snapshots. */
const BESIDE_SNAPSHOT_SYNC_MS = 2_000
/** A follower logs this when it begins to take the writes that it has missed. */
const DIFF_START = 'Getting a diff from the leader'

type LimitFact = 'limitKib' | 'stepKib' | 'lacksLimit' | 'isStepUnknown'

/**
 * The limit that `recommend` writes for the same facts. A smaller limit needs a smaller `preAllocSize`.
 *
 * @param snapCount the new value in the same fix; null: the log files have already filled a heap
 */
function fileLimitOf(
  evidence: EvidenceSet,
  snapCount: number | null,
): {
  facts: Record<LimitFact, number | boolean>
  changes: readonly RaisedValue[]
} {
  const { release, sizing } = evidence
  if (release !== null && ignoredBy(FILE_LIMIT_KEY, release) !== null)
    return { facts: { limitKib: false, stepKib: false, lacksLimit: true, isStepUnknown: false }, changes: [] }
  const production = sizing?.production ?? {}
  const inForce = LOG_KEYS.flatMap((key) => {
    const value = (key === 'snapCount' ? snapCount : null) ?? evidence.setting(key)
    return value === null ? [] : { key, to: String(value) }
  })
  const provision = withEdits(sizing?.provision ?? provisionOf(null, production), inForce)
  const facts =
    snapCount === null || treeIn(production) === null ? withWorstUnknowns(production, provision) : production
  const changes = smallerLogFiles(facts, provision).map(({ key, to }) => ({
    key,
    from: evidence.setting(key),
    to: Number(to),
  }))
  const valueOf = (wanted: string): number | false => changes.find(({ key }) => key === wanted)?.to ?? false
  const limitKib = changes.length > 0 && (valueOf(FILE_LIMIT_KEY) || settingIn(provision, FILE_LIMIT_KEY))
  const stepKib = valueOf('preAllocSize')
  const isStepUnknown = limitKib !== false && stepKib === false && !provision.hasFiles
  return { facts: { limitKib, stepKib, lacksLimit: false, isStepUnknown }, changes }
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
  const { facts, changes } = fileLimitOf(evidence, null)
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
  const { facts, changes } = fileLimitOf(evidence, to)
  const isRaised = to > own && facts.lacksLimit === false
  const longest = largest(syncs)
  return {
    causes: [...causes, ...syncs],
    changes: isRaised ? [{ key: 'snapCount', from, to }, ...changes] : [],
    facts: {
      ...facts,
      isStepUnknown: isRaised && facts.isStepUnknown,
      snapCount: isRaised && to,
      longest: longest && durationText(longest.amount, 2),
    },
  }
}
