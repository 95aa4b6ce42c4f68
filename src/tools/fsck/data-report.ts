/** The result of `zktune fsck`. These types are also its JSON document. */

/** `error`: damage or a state with which the server cannot work. `info`: a normal trace of a crash or of an upgrade. */
type FsckSeverity = 'error' | 'warning' | 'info'

/**
 * The effect of the finding on a server that starts with these files: none, a start without some
 * transactions, or no start.
 */
export type StartEffect = 'none' | 'loss' | 'refusal'

export interface FsckFinding {
  /** Stable name of the kind of finding, such as `torn-tail`. */
  readonly rule: string
  readonly severity: FsckSeverity
  /** File or folder, with the offset if there is one. */
  readonly where: string
  readonly what: string
  /** The fix. */
  readonly mend: string
  readonly effect: StartEffect
}

/** The transaction log. For the built-in engine, transactions are slots. */
interface LogFacts {
  readonly fileCount: number
  readonly sizeBytes: number
  /** Readable transactions in all files. */
  readonly transactionCount: number
  /** Hexadecimal, such as `0x100000001`; null: there is none, or the engine does not store it. */
  readonly firstZxid: string | null
  readonly lastZxid: string | null
}

interface SnapshotFacts {
  readonly file: string
  /** Hexadecimal; null: the file is unreadable. */
  readonly zxid: string | null
  readonly sizeBytes: number
  readonly isComplete: boolean
  readonly znodeCount: number
  readonly sessionCount: number
}

/** The state that a server would load from these files. */
interface LoadFacts {
  /** Null: it starts with an empty tree. */
  readonly snapshot: string | null
  /** Transactions from the log after the snapshot. */
  readonly replayedCount: number
  /** The last zxid after that; null: there are no transactions. */
  readonly lastZxid: string | null
}

/** The data of one server. */
export interface DataReport {
  readonly format: 'apache' | 'builtin'
  /** The folder with the snapshots. */
  readonly folder: string
  readonly logFolder: string
  readonly verdict: 'healthy' | 'damaged'
  /** `partial`: it starts without some transactions. */
  readonly start: 'complete' | 'partial' | 'refused'
  /** Process that uses the files; null: none was found. */
  readonly pid: number | null
  readonly myid: number | null
  readonly acceptedEpoch: number | null
  readonly currentEpoch: number | null
  readonly log: LogFacts
  /** Newest first. */
  readonly snapshots: readonly SnapshotFacts[]
  readonly load: LoadFacts
  readonly findings: readonly FsckFinding[]
}

/** The parts of a report that depend on the format of the files. */
export type FormatReport = Omit<DataReport, 'verdict' | 'start' | 'pid'>

const EFFECTS: readonly StartEffect[] = ['none', 'loss', 'refusal']
const STARTS = ['complete', 'partial', 'refused'] as const

export function startOf(findings: readonly FsckFinding[]): DataReport['start'] {
  const worst = Math.max(0, ...findings.map(({ effect }) => EFFECTS.indexOf(effect)))
  return STARTS[worst] ?? 'refused'
}
