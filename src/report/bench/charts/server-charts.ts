/** CPU, memory, syncs and written bytes of each server. */
import type { BenchResult, ServerResult } from '../../../harness/measure/bench-result.ts'
import { grouped, significant } from '../../../base/text/numbers.ts'
import { costText } from '../bench-table.ts'
import { linearAxis } from '../../document/axis.ts'
import { figure } from '../../document/html/document.ts'
import { NOTHING, type Markup } from '../../document/html/markup.ts'
import { bar, rowChart } from '../../document/html/row-chart.ts'

interface Cost {
  /** For tests. */
  readonly name: string
  readonly title: string
  readonly unit: string
  readonly read: (server: ServerResult) => number | null
  readonly text: (value: number) => string
}

const MIB = 2 ** 20

const COSTS: readonly Cost[] = [
  {
    name: 'cpu',
    title: 'CPU time per operation',
    unit: 'µs',
    read: ({ cpuUsPerOperation }) => cpuUsPerOperation,
    text: (value) => significant(value, 3),
  },
  {
    name: 'memory',
    title: 'Resident memory',
    unit: 'MiB',
    read: ({ memoryBytes }) => (memoryBytes === null ? null : memoryBytes / MIB),
    text: grouped,
  },
  {
    name: 'syncs',
    title: 'Log syncs per operation',
    unit: '',
    read: ({ syncsPerOperation }) => syncsPerOperation,
    text: (value) => significant(value, 3),
  },
]

export function serverCharts({ boots }: Pick<BenchResult, 'boots'>): readonly Markup[] {
  return COSTS.map((cost) => {
    const rows = boots.flatMap(({ servers }, index) =>
      servers.flatMap((server) => {
        const value = cost.read(server)
        const run = boots.length === 1 ? '' : `Run ${index + 1}, `
        return value === null ? [] : [{ name: `${run}server ${server.id} (${server.role})`, value, role: server.role }]
      }),
    )
    if (rows.length === 0) return NOTHING
    const values = rows.map(({ value }) => value)
    const axis = linearAxis(Math.max(...values), (value) => value.toLocaleString('en-US'))
    const chart = rowChart({
      name: cost.name,
      axis,
      axisTitle: cost.unit === '' ? cost.title : `${cost.title} (${cost.unit})`,
      rows: rows.map(({ name, value, role }) => {
        const result = `${cost.text(value)} ${cost.unit}`.trim()
        return {
          name: capitalised(name),
          result,
          marks: [bar(role === 'leader' ? 'series-1' : 'quiet', axis, value, `${capitalised(name)}: ${result}`)],
        }
      }),
    })
    return figure(
      findingOf(cost, values, boots),
      'Each server during the measured phases; the leader is highlighted.',
      chart,
    )
  })
}

function findingOf({ name, title, unit, text }: Cost, values: readonly number[], boots: BenchResult['boots']): string {
  const byRole = name === 'cpu' ? costText(boots, { hasUnicode: true, hasColour: false, columns: 80 }) : null
  if (byRole !== null) return `CPU time: ${byRole}`
  const [low, high] = [text(Math.min(...values)), text(Math.max(...values))]
  return `${title}: ${low === high ? low : `${low} to ${high}`} ${unit}`.trim()
}

function capitalised(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1)
}
