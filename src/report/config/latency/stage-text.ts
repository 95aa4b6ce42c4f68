/** The stages of a request, in words and as stacked bars. */
import { grouped } from '../../../base/text/numbers.ts'
import {
  STAGES,
  type Breakdown,
  type RequestTime,
  type ServerName,
  type Stage,
} from '../../../config/production/latency/breakdown.ts'
import { linearAxis, tickText } from '../../document/axis.ts'
import { chart, group, paragraph, right, table, type Document, type Table } from '../../document/document.ts'

/** For sentences. */
export const STAGE_WORDS: Readonly<Record<Stage, string>> = {
  admission: 'request queue',
  forwarding: 'forwarding to the leader',
  logWait: 'queue before fsync',
  sync: 'fsync',
  quorum: 'quorum round trip',
  apply: 'applying to the tree',
  rest: 'other',
}

/** For the columns of a table, which have no room for `STAGE_WORDS`. */
const STAGE_LABELS: Readonly<Record<Stage, string>> = {
  admission: 'admission',
  forwarding: 'to leader',
  logWait: 'log wait',
  sync: 'sync',
  quorum: 'quorum',
  apply: 'apply',
  rest: 'rest',
}

const LOOKS: Readonly<Record<Stage, string>> = {
  admission: 'series-7',
  forwarding: 'series-1',
  logWait: 'series-5',
  sync: 'series-2',
  quorum: 'series-6',
  apply: 'series-4',
  rest: 'series-3',
}

const NAMED_SHARE_MIN = 0.05

export type NamedTime = readonly [name: string, time: RequestTime | null]

/** Counters in whole milliseconds give no more than one decimal. */
function msFigure(ms: number): string {
  return ms < 9.95 ? ms.toFixed(1) : grouped(ms)
}

export function msText(ms: number): string {
  return ms < 0.05 ? 'under 0.1 ms' : `${msFigure(ms)} ms`
}

export function serverText({ id, file }: ServerName): string {
  return id === null ? file : `server ${id}`
}

/** The writes of each server's clients. */
export function serverTimes({ servers }: Breakdown): readonly NamedTime[] {
  return servers.map((server) => [
    `${serverText(server)}${server.role === null ? '' : ` (${server.role})`}`,
    server.write,
  ])
}

/** `fsync 16, queue before fsync 12`, the largest first; '' without stages. */
export function stagesText({ stagesMs, meanMs }: RequestTime): string {
  if (stagesMs === null) return ''
  return STAGES.filter((stage) => stagesMs[stage] >= Math.max(0.05, NAMED_SHARE_MIN * meanMs))
    .sort((one, other) => stagesMs[other] - stagesMs[one])
    .map((stage) => `${STAGE_WORDS[stage]} ${msFigure(stagesMs[stage])}`)
    .join(', ')
}

/** Leaves out the rows without stages, and the stages without time. */
function stageTable(times: readonly NamedTime[]): Table | null {
  const rows = withStages(times)
  const stages = shownStages(times)
  return table(
    ['mean ms', ...right('total', ...stages.map((stage) => STAGE_LABELS[stage]))],
    rows.map(({ name, meanMs, stagesMs }) => [
      name,
      ...[meanMs, ...stages.map((each) => stagesMs[each])].map(msFigure),
    ]),
  )
}

/** The table, with the meaning of its short titles below it. */
export function explainedStageTable(times: readonly NamedTime[]): Document {
  const shown = stageTable(times)
  if (shown === null) return null
  const meanings = shownStages(times)
    .filter((stage) => STAGE_LABELS[stage] !== STAGE_WORDS[stage])
    .map((stage) => `${STAGE_LABELS[stage]}: ${STAGE_WORDS[stage]}`)
  return group(shown, paragraph(meanings.join('; ')))
}

function shownStages(times: readonly NamedTime[]): readonly Stage[] {
  return STAGES.filter((stage) => withStages(times).some(({ stagesMs }) => stagesMs[stage] >= 0.05))
}

export function stageChart(finding: string, times: readonly NamedTime[]): Document {
  const rows = withStages(times)
  if (rows.length === 0) return null
  return chart({
    finding,
    how: 'Each bar is the mean time within the servers. Forwarding to the leader and the quorum are round trips, which include the waits of their threads.',
    numbers: stageTable(times),
    drawing: {
      kind: 'rows',
      name: 'stages',
      axis: linearAxis(Math.max(...rows.map(({ meanMs }) => meanMs)), tickText),
      axisTitle: 'Mean time (ms)',
      rows: rows.map(({ name, meanMs, stagesMs }) => ({
        name,
        result: msText(meanMs),
        look: 'quiet',
        value: {
          parts: STAGES.map((stage) => ({
            name: STAGE_WORDS[stage],
            size: stagesMs[stage],
            look: LOOKS[stage],
            text: `${name}, ${STAGE_WORDS[stage]}: ${msText(stagesMs[stage])}`,
          })),
        },
      })),
    },
  })
}

function withStages(times: readonly NamedTime[]) {
  return times.flatMap(([name, time]) => (time?.stagesMs ? [{ name, ...time, stagesMs: time.stagesMs }] : []))
}
