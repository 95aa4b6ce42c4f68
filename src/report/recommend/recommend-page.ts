/** The page of a recommendation: the gain, the effect of each change, the search, the capacity and the resulting file. */
import type { Metric } from '../../harness/measure/bench-result.ts'
import type { Recommendation } from '../../tools/recommend/recommendation.ts'
import type { ChangeVerdict } from '../../tools/recommend/tuning.ts'
import type { LoggedTrial, TrialPurpose } from '../../tools/recommend/trial-log.ts'
import { counted, grouped, milliseconds, percent, rounded, significant, sizeText } from '../../base/text/numbers.ts'
import { trialName } from './trial-name.ts'
import { linearAxis, logAxis, ratioAxis } from '../document/axis.ts'
import {
  commandMarkup,
  documentText,
  factList,
  figure,
  section,
  tableMarkup,
  type PageAssets,
} from '../document/html/document.ts'
import { markup, NOTHING, type Markup } from '../document/html/markup.ts'
import { legend, marker, plot } from '../document/html/plot.ts'
import { bar, interval, reference, rowChart } from '../document/html/row-chart.ts'

/** A recommendation with the texts that its other files share. */
interface DescribedRecommendation {
  readonly recommendation: Recommendation
  /** The findings of lint in the recommended file, as a sentence; empty without findings. */
  readonly findings: string
  /** The outcome in sentences. */
  readonly verdict: string
  /** The changes in the recommended configuration. */
  readonly kept: readonly ChangeVerdict[]
  /** The recommended file; null without one. */
  readonly zooCfg: string | null
}

const PURPOSES: readonly (readonly [TrialPurpose, look: string, text: string])[] = [
  ['given', 'series-2', 'baseline and rule-based proposals'],
  ['search', 'quiet', 'search'],
  ['ablation', 'series-3', 'without one change'],
  ['validation', 'series-1', 'confirmation'],
]

export function recommendPage(described: DescribedRecommendation, assets: PageAssets): string {
  const { recommendation, findings, verdict, zooCfg } = described
  const { plan, line, startedAt, seed, host, budget, objective, constraints, tuning, zookeeperVersion } = recommendation
  return documentText(
    {
      subject: `Recommendation for workload ${plan.workload.name}${recommendation.startFile === null ? '' : `, from ${recommendation.startFile}`}`,
      title: titleOf(described),
      version: null,
      data: null,
      sections: [
        findings === '' ? NOTHING : markup`<p>${findings}</p>\n`,
        markup`<p>${verdict}</p>\n`,
        section('Evidence', [
          effectChart(described),
          searchChart(recommendation),
          importanceChart(described),
          capacityChart(recommendation),
        ]),
        zooCfg === null ? NOTHING : section('The resulting zoo.cfg', [fileMarkup(zooCfg)]),
        section('How it was measured', [
          factList([
            ['Objective', `${objective.text}; constraints: ${constraints.join(', ')}`],
            ['Budget', `${budget}; ${counted(tuning.records.length, 'trial')}`],
            ['Engine', plan.engine],
            [
              host.names === undefined ? 'Machine' : `Hosts ${host.names.join(', ')}`,
              `${host.cores} cores, ${sizeText(host.memoryBytes)} memory`,
            ],
            ['Release', `settings for ZooKeeper ${zookeeperVersion}`],
            ['Started', startedAt],
            ['Seed', String(seed)],
          ]),
          markup`<h3>Repeat this search</h3>\n${commandMarkup(line)}`,
        ]),
      ],
    },
    assets,
  )
}

function titleOf({ recommendation: { tuning, objective }, verdict, kept }: DescribedRecommendation): string {
  if (tuning.verdict.kind !== 'better') return verdict.split(/[:;(]/)[0]?.trim() ?? verdict
  const { ratio } = tuning.verdict.gain
  const changes = counted(kept.length, 'change')
  const factor = ratio >= 2 ? `${significant(ratio, 2)} times` : percent(ratio - 1, 2)
  if (objective.direction === 'lower')
    return `${objective.text}: ${factor} ${ratio >= 2 ? 'as fast' : 'faster'} with ${changes}`
  return `${factor} ${ratio >= 2 ? 'the' : 'more'} throughput with ${changes}`
}

function effectChart({ recommendation: { tuning }, kept }: DescribedRecommendation): Markup {
  const measured = tuning.changes.flatMap((change) =>
    change.effect === null ? [] : [{ ...change, effect: change.effect }],
  )
  if (measured.length === 0) return NOTHING
  const axis = ratioAxis(measured.flatMap(({ effect: { ratio, low, high } }) => [ratio, low, high]))
  const isKept = (key: string): boolean => kept.some((change) => change.key === key)
  const rows = measured.map(({ key, from, to, together, effect: { ratio, low, high } }) => {
    const values = `${significant(ratio, 3)} (${significant(low, 3)} to ${significant(high, 3)})`
    return {
      name: `${key}: ${shown(from)} → ${shown(to)}${together === undefined ? '' : ` (with ${together.join(', ')})`}`,
      result: `${values}, ${isKept(key) ? 'kept' : 'rejected'}`,
      marks: [interval(isKept(key) ? 'pass' : 'quiet', axis, { low, centre: ratio, high }, `${key}: ${values}`)],
    }
  })
  const [best] = measured
    .filter(({ key }) => isKept(key))
    .toSorted((one, other) => other.effect.ratio - one.effect.ratio)
  return figure(
    best === undefined ? 'No change had a confirmed gain' : `${best.key} brings the largest gain`,
    'Result with the change divided by the result without it, with the 95 % interval; above 1 is better.',
    rowChart({ name: 'effects', axis, axisTitle: 'With / without the change', rows, below: [reference(axis, 1)] }),
  )
}

function searchChart({ tuning, objective }: Recommendation): Markup {
  const name = `${objective.metric.subject}.${objective.metric.figure}`
  const isRate = objective.metric.figure === 'opsPerSecond'
  const trials = tuning.records.flatMap((record) => {
    const value = record.outcome.metrics?.[name]
    return value === undefined || value <= 0 || record.outcome.kind === 'failed' ? [] : [{ record, value }]
  })
  if (trials.length < 2) return NOTHING
  const values = trials.map(({ value }) => value)
  const x = linearAxis(tuning.records.length, grouped)
  const y = isRate
    ? linearAxis(Math.max(...values), grouped)
    : logAxis(Math.min(...values), Math.max(...values), (us) => String(us / 1_000))
  const text = (value: number): string => valueText(objective.metric, value)
  const best = isRate ? Math.max(...values) : Math.min(...values)
  const lookOf = ({ purpose }: LoggedTrial): string => PURPOSES.find(([each]) => each === purpose)?.[1] ?? 'quiet'
  return figure(
    `The best of ${counted(tuning.records.length, 'trial')} reached ${text(best)}`,
    'One point for each measured trial, in order. A trial alone is noisy: only the confirmation trials decide.',
    markup`${legend(PURPOSES.map(([, look, label]) => ({ look, text: label })))}
${plot({
  name: 'search',
  label: 'Result of each trial',
  x,
  y,
  xTitle: 'Trial',
  yTitle: isRate ? 'Throughput (ops/s)' : `${name} (ms)`,
  lines: trials.map(({ record, value }) => ({
    look: lookOf(record),
    points: [{ x: record.number, y: value, text: `Trial ${record.number} (${trialName(record)}): ${text(value)}` }],
  })),
})}`,
  )
}

function valueText({ figure: name }: Metric, value: number): string {
  return name === 'opsPerSecond' ? `${grouped(value)} ops/s` : `${milliseconds(value)} ms`
}

/** Only for changes with a confirmed gain: the model can also see influence in settings whose measured effect is none. */
function importanceChart({ recommendation: { tuning }, kept }: DescribedRecommendation): Markup {
  const shares = tuning.importance.filter(({ key }) => kept.some((change) => change.key === key))
  const [first] = shares
  if (first === undefined) return NOTHING
  const axis = linearAxis(100 * first.share, (value) => `${value} %`)
  const rows = shares.map(({ key, share }) => {
    const result = percent(share, 2)
    return { name: key, result, marks: [bar('series-1', axis, 100 * share, `${key}: ${result}`)] }
  })
  return figure(
    `Of the changes, ${first.key} has the largest influence`,
    'Share of the variation between all trials that each change explains alone, as predicted by the model of the search.',
    rowChart({ name: 'importance', axis, axisTitle: 'Share of the variation', rows }),
  )
}

/** Throughput against concurrency with the saturation point, and the capacity after the loss of servers. */
function capacityChart({ afterwards, recommendedPlan }: Recommendation): Markup {
  if (afterwards === null) return NOTHING
  const { knee: sweep, losses } = afterwards
  const lost = losses.kind === 'measured' ? lossTable(losses.value) : NOTHING
  if (sweep.kind === 'not-measured') return lost
  const { points, knee: at } = sweep.value
  const x = linearAxis(Math.max(...points.map(({ concurrency }) => concurrency)), grouped)
  const y = linearAxis(Math.max(...points.map(({ opsPerSecond }) => opsPerSecond)), grouped)
  const last = points.at(-1)?.concurrency ?? 0
  const chart = figure(
    at === null
      ? `Throughput still grows at ${grouped(last)} requests in flight`
      : `Full throughput needs ${grouped(at.concurrency)} requests in flight; more only add latency`,
    `One short measurement each${recommendedPlan.hosts === undefined ? ', with servers and clients on one machine' : ''}. Compare the points with each other.`,
    plot({
      name: 'capacity',
      label: 'Throughput against requests in flight',
      x,
      y,
      xTitle: 'Requests in flight',
      yTitle: 'Throughput (ops/s)',
      below: at === null ? [] : [marker(`saturated at ${grouped(at.concurrency)}`, at.concurrency, x)],
      lines: [
        {
          look: 'series-1',
          points: points.map(({ concurrency, opsPerSecond, p99Ms }) => ({
            x: concurrency,
            y: opsPerSecond,
            text: `${grouped(concurrency)} in flight: ${grouped(opsPerSecond)} ops/s${p99Ms === null ? '' : `, p99 ${significant(p99Ms, 3)} ms`}`,
          })),
        },
      ],
    }),
  )
  return markup`${chart}${lost}`
}

type Losses = Extract<NonNullable<Recommendation['afterwards']>['losses'], { kind: 'measured' }>['value']

function lossTable(losses: Losses): Markup {
  const rows = losses.map(({ lost, opsPerSecond, writesPerSecond, p99Ms }) => [
    String(lost),
    opsPerSecond === null ? 'none found' : rounded(opsPerSecond),
    writesPerSecond === null ? '-' : rounded(writesPerSecond),
    p99Ms === null ? '-' : significant(p99Ms, 3),
  ])
  const head = ['servers lost', 'ops/s', 'writes/s', 'p99 ms']
  const title = losses.some(({ lost }) => lost > 0)
    ? 'Capacity after the loss of servers'
    : 'Highest rate within the limit'
  return markup`<h3>${title}</h3>\n${tableMarkup({ head, rows, numeric: [1, 2, 3] })}`
}

/** The comments above the lines have the reasons. */
function fileMarkup(text: string): Markup {
  const lines = text.split('\n').map((line) => {
    return line.startsWith('#') ? markup`<span class="comment">${line}</span>\n` : markup`${line}\n`
  })
  return markup`<pre class="file" tabindex="0">${lines}</pre>`
}

function shown(value: string): string {
  return value === '' ? 'none' : value
}
