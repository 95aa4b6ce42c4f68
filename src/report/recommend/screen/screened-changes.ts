/** The changes that the screening has tried, each with its effect and its fate. */
import { THRESHOLDS } from '../../../base/stats/thresholds.ts'
import type { RatioInterval } from '../../../tools/recommend/judged-sides.ts'
import { changeText, counted } from '../../../base/text/numbers.ts'
import { metricName, metricWords } from '../../../harness/measure/metric.ts'
import { gainText, metricChange, type MeasuredRecommendation } from '../../../tools/recommend/recommendation.ts'
import { confirmedFigures } from '../../../tools/recommend/confirmed-figures.ts'
import { changedKeys } from '../../../tools/recommend/space/configuration-space.ts'
import type { ScreenedChange } from '../../../tools/recommend/tuning/tuning-result.ts'
import { commandAfter, group, paragraph, right, table, type Document } from '../../document/document.ts'
import { code } from '../../document/text.ts'
import { settingsCheckCommand } from '../check-command.ts'

/** @param hasRows false on a crowded screen */
export function screenedChanges(recommendation: MeasuredRecommendation, hasRows: boolean, isDense: boolean): Document {
  const { tuning, plan } = recommendation
  const rows = tuning.guided?.screened ?? []
  if (rows.length === 0) return null
  const lead =
    rows.find(({ outcome }) => outcome === 'confirmed') ?? rows.find(({ outcome }) => outcome === 'unconfirmed')
  const isAtFullLoad = hasRows && plan.load.kind === 'closed' && rows.some(({ writeLatency }) => writeLatency !== null)
  return group(
    hasRows ? screenedTable(recommendation, isDense) : null,
    paragraph(summaryOf(rows), isAtFullLoad ? ' The latency is at full load.' : ''),
    lead?.needsApacheCheck === true
      ? commandAfter('Check on Apache:', settingsCheckCommand(recommendation, lead.settings))
      : null,
  )
}

/** Each further setting of a change has its own line, so that the table fits a terminal. */
export function screenedTable(recommendation: MeasuredRecommendation, isDense = false): Document {
  const { tuning, objective } = recommendation
  const rows = (tuning.guided?.screened ?? []).flatMap((row) => {
    const { settings } = row
    const { effect, latencyRatio } = figuresOf(row, recommendation)
    const [first = '', ...others] = Object.entries(settings).map((entry) => code(entry.join('=')))
    return [
      [
        first,
        effect === null ? '-' : effectText(effect, isDense),
        latencyRatio === null ? '-' : changeText(latencyRatio),
        keptText(row, recommendation),
      ],
      ...others.map((line) => [['and ', line], '', '', '']),
    ]
  })
  return table(['tried', ...right(metricWords(metricName(objective.metric)), 'write p50'), 'kept'], rows)
}

/** The best of several changes is partly luck, so its row shows its later pairs. */
function figuresOf(
  row: ScreenedChange,
  recommendation: MeasuredRecommendation,
): { readonly effect: RatioInterval | null; readonly latencyRatio: number | null } {
  const { tuning, objective } = recommendation
  if (row.laterGain === undefined) return { effect: row.effect, latencyRatio: row.writeLatency?.ratio ?? null }
  const { start, candidate } = confirmedFigures(recommendation, 'write.p50')
  const confirmed = tuning.records.flatMap(({ purpose, configuration }) =>
    purpose === 'validation' ? changedKeys(tuning.start, configuration) : [],
  )
  const isAlone = confirmed.every((key) => key in row.settings) && start !== null && candidate !== null
  return { effect: metricChange(row.laterGain, objective), latencyRatio: isAlone ? candidate / start : null }
}

function effectText(effect: RatioInterval, isDense: boolean): string {
  if (!isDense) return gainText(effect)
  return effect.low <= 1 && effect.high >= 1 ? 'unclear' : changeText(effect.ratio)
}

function keptText({ outcome }: ScreenedChange, { proposals }: MeasuredRecommendation): string {
  if (outcome !== 'confirmed') return outcome === 'failed' ? 'failed' : 'no'
  const { decision } = proposals.find(({ source }) => source === 'search') ?? {}
  if (decision === 'offered') return 'offer'
  return decision === 'applied' ? 'yes' : 'no'
}

function summaryOf(rows: readonly ScreenedChange[]): string {
  const keysWith = (wanted: ScreenedChange['outcome']): string =>
    rows.flatMap(({ outcome, settings }) => (outcome === wanted ? Object.keys(settings).slice(0, 1) : [])).join(', ')
  const sentences = [
    keysWith('confirmed') && `New pairs confirm the gain of ${keysWith('confirmed')}.`,
    keysWith('rejected') && `${keysWith('rejected')} did not pass the later trials.`,
    keysWith('unconfirmed') && `The gain of ${keysWith('unconfirmed')} is not confirmed.`,
  ].filter((sentence) => sentence !== '')
  if (sentences.length > 0) return sentences.join(' ')
  const most = Math.max(...rows.map(({ excludedGain }) => excludedGain ?? Infinity))
  const tried = `Tried ${counted(rows.length, 'change')}`
  if (most === Infinity) return `${tried}: the trials neither show nor exclude a gain.`
  const percent = Math.max(1, Math.ceil(100 * (most - 1)))
  return most > THRESHOLDS.factors.hiddenGain
    ? `${tried}: no clear gain, but the noise can hide one of up to ${percent} %.`
    : `${tried}: none gained over ${percent} %.`
}
