/** The values of known changes for one ensemble, and the answers that its facts give. */
import { durationText } from '../../../base/kernel/duration-text.ts'
import { seconds } from '../../../base/text/numbers.ts'
import { defaultNumber } from '../../../config/catalogue/catalogue.ts'
import { limitsLogSize } from '../../../config/catalogue/known-since.ts'
import { releaseOfVersion } from '../../../config/catalogue/release.ts'
import { hasLibrary } from '../../../config/production/libraries.ts'
import { observedPeriod } from '../../../config/production/observed-peak.ts'
import { UNKNOWN_PRODUCTION } from '../../../config/production/production.ts'
import { cpuLimitText } from '../../../plan/assembly/cpu-limit.ts'
import { VOLUME_KEY } from '../../../advice/sizing/provision.ts'
import { snapCountFor } from '../../../advice/sizing/snap-count.ts'
import { hasNoticedSpikes, isOverstated, type CostResult } from '../../../harness/measure/costs/cost-metrics.ts'
import { otherProgramsText } from '../../../harness/measure/machine/machine-finding.ts'
import { SLOWEST_IN_SPIKE, SPIKES } from '../trials/tests.ts'
import { isWorthwhile } from '../trials/worth.ts'
import type { EnsembleFacts, Review } from './known-change.ts'
import type { RecordedValues } from '../../../config/catalogue/failure-records.ts'
import { evidenceOf } from '../../../advice/sizing/size-evidence.ts'
import { assumedLogSpeed } from '../../../advice/sizing/snapshot-model.ts'
import { ASSUMED_TIMEOUT_MS } from '../../../advice/sizing/read-thread.ts'

type Values = RecordedValues | null

/** A follower waits at least this long, and three times the longest known pause or sync. */
const SYNC_LEAST_MS = 4_000
const STALL_MARGIN = 3
/** The leader sends a ping every half tick, and checks the answers once a tick. */
const SYNC_LEAST_TICKS = 2
const PING_TICKS = 0.5
/** A Java client leaves a silent server after this share of its session timeout. */
const READ_TIMEOUT_SHARE = 2 / 3
/** Shorter GC pauses stay below the usual tail of a synced write. */
const NOTICED_PAUSE_MS = 50
const CPU_STEP_LEAST = 1.25
/** Twice a tiny heap is still too small for a full load. */
const HEAP_LEAST_MIB = 512

/** The value that saves most of the writing. */
function snapCountChoice(facts: EnsembleFacts): ReturnType<typeof snapCountFor> {
  const { writesPerSecond, transactionBytes, snapshotBytes, valueOf, hasRoomFor } = facts
  const release = releaseOfVersion(facts.production.release?.value ?? null)
  const limitKib = limitsLogSize(release) ? Number(valueOf('snapSizeLimitInKb')) : 0
  return snapCountFor(
    { transactionsPerSecond: writesPerSecond, transactionBytes, snapshotBytes },
    {
      snapCount: Math.max(2, Number(valueOf('snapCount'))),
      snapSizeLimitBytes: limitKib > 0 ? 1_024 * limitKib : null,
    },
    assumedLogSpeed(transactionBytes),
    hasRoomFor,
  )
}

export function higherSnapCount(facts: EnsembleFacts): Values {
  const { today, chosen } = snapCountChoice(facts)
  return { snapCount: String(chosen?.snapCount ?? 2 * today.snapCount) }
}

export function reviewSnapCount(facts: EnsembleFacts): Review {
  const { today, chosen } = snapCountChoice(facts)
  if (chosen === null && today.snapCount < defaultNumber('snapCount'))
    return { dismissal: 'the default of snapCount saves as much' }
  if (chosen === null) return { dismissal: 'a longer log would take too long to replay, or would not fit the volume' }
  const spikes = spikesWith(facts, chosen.intervalFactor)
  const gain = spikes
    ? { aims: [SPIKES], estimate: spikes }
    : { estimate: { before: today.writtenBytesPerDay, after: chosen.writtenBytesPerDay } }
  const { kind, helps } = evidenceOf(VOLUME_KEY, { ...UNKNOWN_PRODUCTION, ...facts.production })
  if (facts.measuresRestart && (kind !== 'guess' || spikes))
    return {
      ...gain,
      answer: spikes
        ? 'Snapshots caused the slowest requests of the trials.'
        : 'Snapshots cause much of the writing to the disk.',
    }
  const help = facts.measuresRestart ? (helps ?? '') : replayHelp(facts)
  const added = `about ${seconds(chosen.restartMs)} s`
  return {
    ...gain,
    question: `Can you accept a restart that takes ${added} longer? That time is an estimate. ${help}`.trim(),
  }
}

/** The spikes per hour, today and with snapshots that are so much rarer. Null if clients notice none, or if the gain is too small. */
function spikesWith({ cycle }: EnsembleFacts, intervalFactor: number): Review['estimate'] | null {
  const before = cycle?.value ?? null
  if (before === null || cycle?.cycle === undefined || !hasNoticedSpikes(cycle.cycle)) return null
  const after = before / intervalFactor
  return isWorthwhile({ metric: SPIKES.metric, before, after }) ? { before, after } : null
}

function replayHelp({ otherShare }: EnsembleFacts): string {
  return otherShare === undefined
    ? '--from with --engine apache measures the replay.'
    : `During the trial of a restart, ${otherProgramsText(otherShare)}. Run again on an idle machine to measure it.`
}

function syncTicks({ valueOf, longestStallMs }: EnsembleFacts): number {
  const tickMs = Number(valueOf('tickTime'))
  const forStalls = Math.ceil((STALL_MARGIN * longestStallMs) / tickMs + PING_TICKS)
  return Math.max(SYNC_LEAST_TICKS, Math.ceil(SYNC_LEAST_MS / tickMs), forStalls)
}

export function shorterSyncLimit(facts: EnsembleFacts): Values {
  const ticks = syncTicks(facts)
  return facts.voters >= 3 && ticks <= 0.6 * Number(facts.valueOf('syncLimit')) ? { syncLimit: String(ticks) } : null
}

/** The slowest client waits for the later of two timeouts: that of the followers, and its own. */
export function reviewSyncLimit(facts: EnsembleFacts): Review {
  const { valueOf, production, hangWaitMs, longestStallMs } = facts
  const tickMs = Number(valueOf('tickTime'))
  const knownMs = (production.longestSessionTimeoutMs ?? production.sessionTimeoutMs)?.value
  const sessionMs = knownMs ?? ASSUMED_TIMEOUT_MS
  const waitMs = (ticks: number): number => Math.max(ticks * tickMs, READ_TIMEOUT_SHARE * sessionMs)
  const todayMs = waitMs(Number(valueOf('syncLimit')))
  const before = hangWaitMs ?? todayMs
  const estimate = { before, after: before - todayMs + waitMs(syncTicks(facts)) }
  // The timeout runs from the last ping. Source: Learner.syncWithLeader and Leader.lead.
  const stall = durationText((syncTicks(facts) - PING_TICKS) * tickMs)
  const review = {
    estimate,
    cost: `a stall of ${stall} can cause an election`,
    question: `Are all GC pauses, syncs and network stalls shorter than ${stall}?`,
  }
  if (!isWorthwhile({ metric: 'wait.hang', ...estimate })) {
    const timeout = `${knownMs === undefined ? 'assumed ' : ''}session timeout of ${durationText(sessionMs)}`
    return { ...review, dismissal: `the ${timeout} decides how long the slowest client waits in a hang` }
  }
  const period = observedPeriod(production.longestPauseMs, production.longestSyncMs)
  if (period === null || knownMs === undefined) return review
  return { ...review, answer: `The longest pause or sync in ${period} took ${durationText(longestStallMs, 2)}.` }
}

/** One question remains if the class path has the library. */
export function reviewOpenssl({ production }: EnsembleFacts): Review {
  const isThere = hasLibrary(production, 'tcnative')
  if (isThere === null) return {}
  return isThere
    ? { question: 'Are the servers allowed to load a library from their temporary folder (no noexec)?' }
    : { dismissal: 'the class path of your servers has no tcnative' }
}

export function reviewZgc({ java, measuresCycle, ratePerSecond, cycle, production }: EnsembleFacts): Review {
  const { longestPauseMs } = production
  const period = observedPeriod(longestPauseMs)
  // The pause monitor of a server reports 0 for all pauses below its threshold.
  const pauseMs = longestPauseMs?.value ?? 0
  if (period !== null && pauseMs > 0 && pauseMs < NOTICED_PAUSE_MS)
    return { dismissal: `the longest pause in ${period} took only ${durationText(pauseMs, 2)}` }
  if (ratePerSecond === null)
    return {
      dismissal:
        'a short trial has too few collections to judge a collector. Add --average-writes or --from to test it at your load',
    }
  if (cycle?.cycle !== undefined && isOverstated(cycle.cycle))
    return {
      dismissal:
        'a collector needs whole snapshot cycles, and a free core for each server. Test it with zktune compare and --metric spike.height',
    }
  const dismissal = pauseMs === 0 && cycle !== undefined ? whyPausesAreSmall(cycle) : null
  if (dismissal !== null) return { dismissal }
  return {
    // A snapshot allocates as much as the tree holds, so a whole cycle has the collections that a short trial lacks.
    ...(measuresCycle && { aims: [SLOWEST_IN_SPIKE] }),
    ...(java !== null && { question: 'Does each server have a spare core, and memory for the whole heap?' }),
  }
}

/** Without its pauses, a request is faster by at most the longest one. @returns null if that could be a useful gain */
function whyPausesAreSmall({ cycle }: CostResult): string | null {
  const longestMs = cycle?.gc?.longestMs ?? null
  const slowestUs = cycle?.spikes?.slowestUs
  if (slowestUs === undefined || longestMs === null) return null
  return isWorthwhile({ metric: SLOWEST_IN_SPIKE.metric, before: slowestUs, after: slowestUs - 1_000 * longestMs })
    ? null
    : `the longest GC pause of the trial took ${durationText(longestMs, 2)}, which explains little of the latency spikes`
}

export function largerHeap({ valueOf, largestHeapMiB }: EnsembleFacts): Values {
  const heapMiB = Math.max(HEAP_LEAST_MIB, 2 * Number(valueOf('jvm.heapMiB')))
  return heapMiB <= largestHeapMiB ? { 'jvm.heapMiB': String(heapMiB) } : null
}

/** Twice the limit, or as much as the test servers can get if that is still a clear step. */
export function higherCores({ cpuLimit, largestCpuLimit }: EnsembleFacts): number {
  const cores = cpuLimit ?? 0
  const largest = Math.floor(100 * largestCpuLimit) / 100
  return largest >= CPU_STEP_LEAST * cores ? Math.min(2 * cores, largest) : 2 * cores
}

export function reviewCpuLimit(facts: EnsembleFacts): Review {
  const cores = higherCores(facts)
  const label = `CPU limit of ${cpuLimitText(cores)}`
  return cores <= facts.largestCpuLimit
    ? { label }
    : { label, obstacle: 'the servers with this limit do not fit into this machine' }
}
