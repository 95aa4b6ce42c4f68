/** The effects of the planned faults of a run, as a table. */
import type { BenchResult, FaultResult } from '../../harness/measure/bench-result.ts'
import { counted, grouped } from '../../base/text/numbers.ts'
import { hanging } from '../../base/text/wrap.ts'
import type { LabelledText } from './bench-headline.ts'
import { errorCount, errorsText } from './bench-warnings.ts'
import type { Style } from '../document/style.ts'
import { strong } from '../document/style.ts'
import { narrowedTable } from '../document/terminal/table.ts'

const COLUMNS = [
  { title: 'fault', align: 'left' },
  { title: 'server', align: 'right', keep: 4 },
  { title: 'no writes', align: 'right' },
  { title: 'no reads', align: 'right', keep: 6 },
  { title: 'caught up', align: 'right', keep: 3 },
  { title: 'errors', align: 'right', keep: 5 },
  { title: 'expired', align: 'right', keep: 2 },
] as const

type NamedFault = FaultResult & { readonly name: string }

/** One line for each fault of each run; empty without faults. @param hasErrors also list the errors by code */
export function faultLines(result: Pick<BenchResult, 'boots'>, hasErrors: boolean, style: Style): readonly string[] {
  const faults = faultsOf(result)
  if (faults.length === 0) return []
  const rows = faults.map((each) => [
    each.name,
    each.servers.join(', ') || 'none',
    `${grouped(each.withoutWritesMs)} ms`,
    `${grouped(each.withoutReadsMs)} ms`,
    catchUpText(each),
    grouped(errorCount(each)),
    grouped(each.sessionsLost),
  ])
  const errors = hasErrors ? faults.filter((each) => errorCount(each) > 0) : []
  return [
    strong('Faults', style),
    narrowedTable(COLUMNS, rows, style),
    ...errors.flatMap(({ name, errors: codes }) => hanging(`${name}: `, errorsText(codes), 2, style.columns)),
  ]
}

/** The faults as sentences, for pages without a table. */
export function faultFacts(result: Pick<BenchResult, 'boots'>): readonly LabelledText[] {
  return faultsOf(result).map((each) => {
    const codes = errorCount(each) === 0 ? 'no errors' : `errors: ${errorsText(each.errors)}`
    const parts = [
      each.servers.length === 1 ? `server ${each.servers.join()}` : `servers ${each.servers.join(', ') || 'none'}`,
      `${grouped(each.withoutWritesMs)} ms without writes`,
      `${grouped(each.withoutReadsMs)} ms without reads`,
      `caught up: ${catchUpText(each)}`,
      codes,
      `${counted(each.sessionsLost, 'session')} expired`,
    ]
    return [each.name, parts.join('; ')]
  })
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
