/** The page of a benchmark run: the answer, the evidence, and how it was measured. */
import { benchCommand } from '../../config/profile/command-flags.ts'
import type { BenchResult } from '../../harness/measure/bench-result.ts'
import { headlineRows } from './bench-headline.ts'
import { titleText } from './bench-summary.ts'
import { factRows } from './bench-table.ts'
import { faultFacts } from './faults-text.ts'
import { phaseNotes, warningsOf } from './bench-warnings.ts'
import type { Style } from '../document/style.ts'
import { sentenceOf } from './threshold-text.ts'
import {
  commandMarkup,
  documentText,
  factList,
  section,
  tableMarkup,
  warningList,
  type PageAssets,
} from '../document/html/document.ts'
import { loadChart, percentileChart } from './charts/latency-charts.ts'
import { markup, NOTHING, type Markup } from '../document/html/markup.ts'
import { rateSearchChart, scalingChart } from './charts/search-charts.ts'
import { serverCharts } from './charts/server-charts.ts'
import { timeChart, timeRuns } from './charts/time-chart.ts'

const STYLE: Style = { hasColour: false, hasUnicode: true, columns: 1_000 }

export function benchPage(result: BenchResult, assets: PageAssets): string {
  const [answer, ...others] = headlineRows(result, STYLE)
  return documentText(
    {
      subject: titleText(result, STYLE),
      title: answer === undefined ? 'No results: the run ended before anything was measured' : capitalised(answer[1]),
      version: result.environment.zktune,
      data: { runs: timeRuns(result) },
      sections: [
        factList(others),
        thresholdList(result),
        warningList(warningsOf(result)),
        faultList(result),
        section('Evidence', [
          rateSearchChart(result),
          scalingChart(result),
          loadChart(result),
          percentileChart(result),
          timeChart(result),
          ...serverCharts(result),
        ]),
        section('How it was measured', [
          factList(factRows(result, STYLE)),
          phaseNoteList(result),
          settings(result),
          command(result),
        ]),
      ],
    },
    assets,
  )
}

function capitalised(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1)
}

function thresholdList({ thresholds }: Pick<BenchResult, 'thresholds'>): Markup {
  if (thresholds.length === 0) return NOTHING
  const items = thresholds.map((verdict) => {
    const [look, word] = verdict.isKept ? ['pass', 'PASS'] : ['fail', 'FAIL']
    return markup`<li><strong class="${look}">${word}</strong> ${sentenceOf(verdict)}</li>\n`
  })
  return markup`<ul class="thresholds">${items}</ul>\n`
}

function faultList(result: BenchResult): Markup {
  const facts = faultFacts(result)
  return facts.length === 0 ? NOTHING : markup`<h3>Faults</h3>\n${factList(facts)}`
}

function phaseNoteList({ phases }: BenchResult): Markup {
  const notes = phases.filter((phase) => phaseNotes(phase).length > 0)
  if (notes.length === 0) return NOTHING
  return markup`<h3>Notes on phases</h3>\n${factList(notes.map((phase) => [phase.name, phaseNotes(phase).join('; ')]))}`
}

function settings({ plan }: BenchResult): Markup {
  if (plan.settings.length === 0) return NOTHING
  const rows = plan.settings.map(({ key, value, origin }) => [key, value, origin])
  return markup`<details><summary>Settings of the servers</summary>${tableMarkup({ head: ['setting', 'value', 'source'], rows })}</details>`
}

function command(result: BenchResult): Markup {
  return markup`<h3>Repeat this run</h3>\n${commandMarkup(benchCommand(result.plan, { '--seed': result.seed }))}`
}
