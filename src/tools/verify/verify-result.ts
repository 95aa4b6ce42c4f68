import type { AuditResult, PromiseName } from './audit/audit-history.ts'
import type { Rehearsal } from './rehearsal/rehearsal.ts'
import type { AnswerCounts } from '../../plan/workload/load/answer-counts.ts'

/** The facts about a run that its history file keeps. Times are milliseconds since the start of the load. */
export interface VerifiedRun {
  /** ISO 8601, UTC. */
  readonly startedAt: string
  readonly engine: string
  /** Software of the servers with its version; empty for the built-in engine. */
  readonly software: readonly string[]
  /** Number of servers, observers included. */
  readonly servers: number
  readonly settings: readonly VerifiedSetting[]
  /** The hardware profile and what was emulated of it; absent without one. */
  readonly hardware?: string
  /** The state with which the servers started; absent: nothing. The audit does not read these znodes. */
  readonly state?: string
  readonly seed: number
  /** Duration of the load. */
  readonly durationMs: number
  readonly faults: readonly VerifiedFault[]
  /** Ended early by an interruption. */
  readonly partial: boolean
  /** Absent in a rehearsal, in the histories of earlier releases, and if a server did not return. */
  readonly fullLoad?: FullLoadChecks
}

export interface FullLoadChecks {
  /** They have equal lengths, so that a burst of stale answers differs from a steady rate. */
  readonly periods: readonly AnswerCounts[]
  /** Why the load has not run to its end, as a clause; null: it has. */
  readonly problem: string | null
}

/** A setting of zoo.cfg. */
interface VerifiedSetting {
  readonly key: string
  readonly value: string
}

export interface VerifiedFault {
  /** As in `--fault`. */
  readonly fault: string
  /** Ids of the affected servers. */
  readonly servers: readonly number[]
  readonly startMs: number
  readonly endMs: number
  /** When the servers had applied all earlier writes again; null: not within the time limit. */
  readonly caughtUpMs: number | null
  /** Null without a problem. */
  readonly problem: string | null
  /** Writes that clients had sent at `startMs`, and that had no answer yet. Absent in histories of format 1. */
  readonly writesInFlight?: number
}

export interface OperationCounts {
  readonly acknowledged: number
  /** Answered with an expected error, such as a wrong version. */
  readonly refused: number
  /** Lost with their connection: they may have been executed or not. */
  readonly unanswered: number
}

/** `zktune verify --json`. */
export interface VerifyResult extends VerifiedRun, AuditResult {
  readonly schemaVersion: 1
  readonly command: 'verify'
  readonly operations: OperationCounts
  /** Promises that do not count for the verdict (`--ignore`). */
  readonly ignored: readonly PromiseName[]
  /** The file with all operations, in JSON lines; null: not saved. */
  readonly historyFile: string | null
  /** Only with `--change-to` or `--change-to-home`. A failed rehearsal makes the verdict `violated`. */
  readonly rehearsal?: Rehearsal
}
