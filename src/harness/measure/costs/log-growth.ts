/** The growth of the transaction log with each operation of the workload. */
import { parseZxid } from '../../../base/kernel/zxid.ts'
import type { ServerControl } from '../../ensemble/ensemble.ts'
import { LOCAL_ASK_TIMEOUT_MS } from '../../ensemble/four-letter-word.ts'
import { answerOf } from '../../ensemble/answers/server-answer.ts'
import type { GeneratorPool } from '../generators/generator-pool.ts'
import { PhaseFigures } from '../result/phase-figures.ts'
import { FootprintWatch } from './footprint-watch.ts'

export interface LogGrowth {
  readonly transactionsPerOperation: number
  /** Mean size in the log; 0 without transactions. */
  readonly transactionBytes: number
}

const STEP_MS = 400
/** With so many, the share of the writes is exact to 1 %. An ordinary rate would need minutes for them. */
const TRANSACTIONS_MIN = 10_000
/** Large transactions would fill the disk before that. */
const BYTES_MAX = 256 * 2 ** 20
const STEPS_MAX = 15
const WATCH_MS = 100
/** A snapshot that has not grown for so long is complete. */
const WRITTEN_MS = 2_000
const EPOCH_SHIFT = 32n

/** Runs the workload at full speed for a moment. @returns null when nothing succeeded, or the leader changed */
export async function measureLogGrowth(
  control: ServerControl,
  server: number,
  { pool, name }: { readonly pool: GeneratorPool; readonly name: string },
): Promise<LogGrowth | null> {
  await using watch = new FootprintWatch(control, [server], WATCH_MS)
  await watch.read()
  const bytesBefore = watch.logBytes
  const countTransactions = await transactionsSince(control, server)
  let operations = 0
  let transactions = 0
  for (let step = 0; step < STEPS_MAX && transactions < TRANSACTIONS_MIN; step++) {
    const recorded = await pool.run({ name, load: { kind: 'closed' }, durationMs: STEP_MS })
    const count = await countTransactions()
    if (recorded.length === 0 || count === null) return null
    operations += PhaseFigures.operationsIn(recorded)
    transactions = count
    if (watch.logBytes - bytesBefore > BYTES_MAX) break
  }
  await watch.read()
  if (operations === 0) return null
  return {
    transactionsPerOperation: transactions / operations,
    transactionBytes: transactions === 0 ? 0 : (watch.logBytes - bytesBefore) / transactions,
  }
}

/** @returns a function that counts the transactions since this call. It gives null after an election */
export async function transactionsSince(control: ServerControl, server: number): Promise<() => Promise<number | null>> {
  const first = await zxidOf(control, server)
  return async () => {
    const last = await zxidOf(control, server)
    return first === null || last === null || first >> EPOCH_SHIFT !== last >> EPOCH_SHIFT ? null : Number(last - first)
  }
}

/** Counts from the zxid in the file name of the newest Apache snapshot. @returns null without a zxid, or while that file still grows */
export async function transactionsToReplay(control: ServerControl, server: number): Promise<number | null> {
  const [newest] = (await control.footprint(server)).snapshots
  const first = newest && !isBeingWritten(newest) ? parseZxid(`0x${newest.name.split('.')[1]}`) : null
  const last = await zxidOf(control, server)
  if (first === null || last === null) return null
  const epochStart = (last >> EPOCH_SHIFT) << EPOCH_SHIFT
  return Number(last - (first > epochStart ? first : epochStart))
}

export function isBeingWritten(snapshot?: { readonly ageMs: number }): boolean {
  return snapshot !== undefined && snapshot.ageMs < WRITTEN_MS
}

async function zxidOf(control: ServerControl, server: number): Promise<bigint | null> {
  const answer = (await control.ask('srvr', LOCAL_ASK_TIMEOUT_MS)).get(server) ?? ''
  return parseZxid(answerOf(answer).counters.get('zxid') ?? '')
}
