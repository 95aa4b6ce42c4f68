/** The failures that concern the differences of a change. */
import { freeBytesAt } from '../../../../base/io/machine-room.ts'
import { grouped, sizeText } from '../../../../base/text/numbers.ts'
import { limitOf } from '../../../../config/catalogue/change-rule.ts'
import { FAILURE_RECORDS, type FailureRecord } from '../../../../config/catalogue/failure-records.ts'
import { FAILURE_NAMES, FAILURES, type FailureName } from '../../../../config/catalogue/failures.ts'
import { pauseObstacle } from '../../../../harness/ensemble/process-pauses.ts'
import { scratchFolder } from '../../../../base/io/own-folders.ts'
import type { PlannedChange } from '../planned-change.ts'
import type { Difference } from '../rehearsal.ts'
import { lastServers } from '../script.ts'
import { longWordOf } from './client-failures.ts'
import { longestLogOf, WRITE_HEAD_BYTES, type FailureLoad } from './failure-load.ts'
import { isAppliedInFailures } from './failure-setups.ts'
import { hasSpareFollower } from './run-failures.ts'
import type { TestServer } from '../test-servers.ts'

export interface NeededFailure {
  readonly name: FailureName
  readonly differences: readonly Difference[]
}

/** Some minutes of writes on a small machine. */
const LONG_LOG_WRITES_MAX = 3_000_000
/** The share of the free disk space that the logs may take. */
const LOG_SHARE_MAX = 0.7

/** A failure that the new servers cannot have is left out, such as the return of a follower to a single server. */
export function neededFailures(change: PlannedChange, differences: readonly Difference[]): readonly NeededFailure[] {
  const servers = lastServers(change.script)
  const canHappen = (name: FailureName): boolean =>
    name === 'unread-answer'
      ? servers.some(({ view }) => longWordOf(view) !== null)
      : FAILURES[name].needsFollower !== true || (hasSpareFollower(servers) && hasSpareFollower(change.script.first))
  const applied = differences.filter(({ name, isApplied }) => isApplied || isAppliedInFailures(name, change))
  return FAILURE_NAMES.filter(canHappen).flatMap((name) => {
    const own = applied.filter((difference) => failuresOf(difference).includes(name))
    return own.length === 0 ? [] : [{ name, differences: own }]
  })
}

/** @returns why this machine cannot cause the failure, as a clause; null: it can */
export function obstacleOf(name: FailureName, servers: readonly TestServer[], load: FailureLoad): string | null {
  if (name === 'leader-hang' || name === 'write-burst') return pauseObstacle()?.what ?? null
  if (FAILURES[name].needsLongLog !== true) return null
  const writes = Math.max(...servers.map(({ view }) => longestLogOf(view, load).whole))
  if (writes > LONG_LOG_WRITES_MAX) return `the longest log has ${grouped(writes)} writes, which takes too long`
  const bytes = servers.length * writes * (load.writeBytes + WRITE_HEAD_BYTES)
  if (bytes <= LOG_SHARE_MAX * (freeBytesAt([servers[0]?.plan.dataParent ?? scratchFolder()]) ?? Infinity)) return null
  return `the longest logs need ${sizeText(bytes)} of disk space; --data-dir selects another disk`
}

function failuresOf(difference: Difference): readonly FailureName[] {
  const record = FAILURE_RECORDS.get(difference.name)
  return record !== undefined && mayHarm(difference, record) ? record.failures : []
}

function mayHarm({ before, after, default: fallback }: Difference, { harmsOnlyIfLowered }: FailureRecord): boolean {
  const [was = '', is = ''] = [before, after].map((value) => value ?? fallback)
  const isRaised = was !== '' && is !== '' && limitOf(is) >= limitOf(was)
  return was !== is && !(harmsOnlyIfLowered === true && isRaised)
}
