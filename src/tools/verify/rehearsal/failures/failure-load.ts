/** The sizes with which the failures run. Both sides of a change get the same ones. */
import { transactionBytesIn } from '../../../../advice/sizing/demand.ts'
import { longestLogTransactions } from '../../../../advice/sizing/snapshot-model.ts'
import { defaultNumber } from '../../../../config/catalogue/catalogue.ts'
import { ignoredBy } from '../../../../config/catalogue/known-since.ts'
import type { ServerView } from '../../../../config/deployment/server-view.ts'
import { clientCount, TRANSACTION_FRAME_BYTES } from '../../../../config/production/derived-figures.ts'
import type { RunPlan } from '../../../../plan/model/plan.ts'
import { PATIENT_TIMEOUT_MS } from '../../session-client.ts'

export interface FailureLoad {
  /** The value of an ordinary write, and of one in a burst. */
  readonly writeBytes: number
  readonly largestWriteBytes: number
  /** The largest value that both sides accept. */
  readonly valueBytesMax: number
  /** False: the user's writes can be larger. */
  readonly knowsWrites: boolean
  readonly snapshotBytes: number
  /** The clients that connect to each server at once. */
  readonly crowd: number
  /** The most that the limits of a server admit. */
  readonly crowdMax: number
  readonly sessionTimeoutMs: number
}

/** In writes. */
export interface LongestLog {
  /** Between two snapshots. */
  readonly whole: number
  /** The most that a leader sends from its log files in place of a snapshot. */
  readonly sent: number
}

const KIB = 1_024
const ASSUMED_WRITE_BYTES = 100
/** The frame of a transaction, and the path that the failures write. */
export const WRITE_HEAD_BYTES = TRANSACTION_FRAME_BYTES + 24
const CROWD = { usual: 70, max: 300 }
/** Stays clear of a limit, which the writes of the other clients would pass. */
const BELOW_LIMIT = 0.97

/** @param views of the old and the new servers */
export function failureLoadOf({ production, state, voters }: RunPlan, views: readonly ServerView[]): FailureLoad {
  const lowest = (key: string): number => Math.min(...views.map((view) => limitOf(key, view)))
  const valueBytesMax = Math.max(0, lowest('jute.maxbuffer') - KIB)
  const knowsWrites = (production?.transactionBytes ?? production?.dataBytes) !== undefined
  const ownBytes = production && knowsWrites ? transactionBytesIn(production) - WRITE_HEAD_BYTES : null
  const writeBytes = Math.min(valueBytesMax, Math.max(0, Math.round(ownBytes ?? assumedWriteBytes(views))))
  const tree = state?.tree ?? null
  const clients = production && clientCount(production)
  const wanted = Math.min(CROWD.max, Math.max(CROWD.usual, (clients ?? 0) / voters))
  // All test clients have one address, and a server still counts a connection that has just closed.
  const allowed = Math.min(lowest('maxClientCnxns'), lowest('maxCnxns')) / 2 - 2
  return {
    writeBytes,
    largestWriteBytes: Math.min(valueBytesMax, Math.max(writeBytes, production?.largestZnodeBytes?.value ?? 0)),
    valueBytesMax,
    knowsWrites,
    snapshotBytes: tree === null ? 0 : tree.znodes * (tree.pathBytes + tree.valueBytes),
    crowd: Math.max(1, Math.floor(Math.min(wanted, allowed))),
    crowdMax: Math.max(1, Math.floor(allowed)),
    sessionTimeoutMs: production?.sessionTimeoutMs?.value ?? PATIENT_TIMEOUT_MS,
  }
}

/** Source: SyncRequestProcessor.shouldSnapshot, FileTxnLog.commit and ZKDatabase.getProposalsFromTxnLog. */
export function longestLogOf(view: ServerView, { writeBytes, snapshotBytes }: FailureLoad): LongestLog {
  const writesIn = (bytes: number): number => Math.floor(bytes / (writeBytes + WRITE_HEAD_BYTES))
  const limits = { snapCount: limitOf('snapCount', view), snapSizeLimitBytes: limitOf('snapSizeLimitInKb', view) * KIB }
  const whole = Math.floor(longestLogTransactions(writeBytes + WRITE_HEAD_BYTES, limits))
  const fileBytes = logFileLimitBytes(view)
  if (fileBytes === Infinity) return { whole, sent: whole }
  // The limits count the padding of a file, and the leader leaves out the first file.
  const stepBytes = limitOf('preAllocSize', view) * KIB
  const inSteps = (bytes: number): number => (stepBytes === Infinity ? bytes : bytes - (bytes % stepBytes))
  const factor = Number(view.written('snapshotSizeFactor') ?? defaultNumber('snapshotSizeFactor')) || 0
  const sentBytes = (inSteps(fileBytes) || fileBytes) + inSteps(Math.max(0, factor) * snapshotBytes)
  return { whole, sent: Math.min(whole, writesIn(BELOW_LIMIT * sentBytes)) }
}

export function logFileLimitBytes(view: ServerView): number {
  return limitOf('txnLogSizeLimitInKb', view) * KIB
}

/** Infinity: there is no limit, or the release ignores the setting. */
export function limitOf(key: string, view: ServerView): number {
  const value = view.number(key) ?? defaultNumber(key)
  return value > 0 && ignoredBy(key, view.release) === null ? value : Infinity
}

/** Writes of this size fill a log file with a limit, so that larger ones can do no more harm. */
function assumedWriteBytes(views: readonly ServerView[]): number {
  const filling = views.map((view) => logFileLimitBytes(view) / limitOf('snapCount', view))
  return Math.max(ASSUMED_WRITE_BYTES, ...filling.filter(Number.isFinite))
}
