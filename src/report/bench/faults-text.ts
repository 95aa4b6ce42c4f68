/** The effects of the planned faults of a run, as a table. */
import type { BenchResult, FaultResult } from '../../harness/measure/result/bench-result.ts'
import { grouped, seconds } from '../../base/text/numbers.ts'
import { errorCount, errorsText } from './bench-warnings.ts'
import { list, table, titled, type Document } from '../document/document.ts'
import { strong } from '../document/text.ts'

const COLUMNS = [
  { title: 'fault', align: 'left' },
  { title: 'server', align: 'right', keep: 4 },
  { title: 'wait', align: 'right' },
  { title: 'no writes', align: 'right' },
  { title: 'no reads', align: 'right', keep: 6 },
  { title: 'caught up', align: 'right', keep: 3 },
  { title: 'errors', align: 'right', keep: 5 },
  { title: 'expired', align: 'right', keep: 2 },
] as const

type NamedFault = FaultResult & { readonly name: string }

/** One row for each fault of each run. @param hasErrors also list the errors by code */
export function faultTable(result: Pick<BenchResult, 'boots'>, hasErrors: boolean): Document {
  const faults = faultsOf(result)
  const rows = faults.map((each) => [
    each.name,
    each.servers.join(', ') || 'none',
    each.waitMs === undefined ? '-' : `${seconds(each.waitMs)} s`,
    `${grouped(each.withoutWritesMs)} ms`,
    `${grouped(each.withoutReadsMs)} ms`,
    catchUpText(each),
    grouped(errorCount(each)),
    grouped(each.sessionsLost),
  ])
  const errors = hasErrors ? faults.filter((each) => errorCount(each) > 0) : []
  return titled(
    strong('Faults'),
    table(COLUMNS, rows),
    list(
      faults.some(({ plannedMs }) => plannedMs !== undefined)
        ? ['Faults at the same time show their common effect.']
        : [],
    ),
    list(
      errors.map((each) => `${each.name}: ${errorsText(each.errors)}`),
      2,
    ),
  )
}

function faultsOf({ boots }: Pick<BenchResult, 'boots'>): readonly NamedFault[] {
  return boots.flatMap(({ faults }, index) =>
    (faults ?? []).map((each) => ({
      ...each,
      name: boots.length === 1 ? each.fault : `${each.fault}, run ${index + 1}`,
    })),
  )
}

/** A dash when the run was interrupted before. */
function catchUpText({ catchUpMs, problem }: FaultResult): string {
  if (catchUpMs !== null) return `${grouped(catchUpMs)} ms`
  return problem === null ? '-' : 'never'
}
