/** The facts that `--quick` takes from `--workload`: the size of its writes, and their rate if it has one. Any other input wins. */
import { type Production, type Fact, stated, UNKNOWN_PRODUCTION } from '../../config/production/production.ts'
import type { Caller } from '../call/caller.ts'
import { readPlan } from '../plan/planner.ts'
import { writeShareOf } from '../../plan/model/read-or-write.ts'
import { loggedWriteBytes } from '../../plan/workload/load/workload-detail.ts'

export function withWorkloadFacts(production: Production | null, name: string, { progress }: Caller): Production {
  const { mix, shape, ratePerSecond } = readPlan({ workload: name }).workload
  const source = `workload ${name}`
  const estimated = (value: number): Fact => ({ ...stated(value, source), basis: 'estimated' })
  const writeShare = writeShareOf(mix)
  progress.note(
    `--quick uses only the size${ratePerSecond === undefined ? '' : ' and the rate'} of the writes in ${source}. State your own with --average-writes and --tree.`,
  )
  return {
    ...(writeShare > 0 && { transactionBytes: estimated(loggedWriteBytes(shape)) }),
    ...(ratePerSecond !== undefined && { writesPerSecond: estimated(ratePerSecond * writeShare) }),
    ...(production ?? UNKNOWN_PRODUCTION),
  }
}
