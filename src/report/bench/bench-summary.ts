/** The default output of `zktune bench`: the answer, its precision, warnings, and the next command. */
import type { BenchResult } from '../../harness/measure/bench-result.ts'
import { durationFlag, loadFlags, profileFlags, quoted, workloadFlags } from '../../config/profile/command-flags.ts'
import type { Plan } from '../../config/profile/plan.ts'
import { counted } from '../../base/text/numbers.ts'
import { hanging } from '../../base/text/wrap.ts'
import { headlineRows } from './bench-headline.ts'
import { DURATION_DEFAULT_MS, failedCount, hasFaults, warningsOf } from './bench-warnings.ts'
import { faultLines } from './faults-text.ts'
import { loadBars } from './load-bars.ts'
import { scalabilitySummary } from './search-text.ts'
import type { Style } from '../document/style.ts'
import { strong, warned } from '../document/style.ts'
import { thresholdLines } from './threshold-text.ts'

const LINES_MAX = 24
const COLUMNS_MAX = 80
const LABEL_WIDTH = 14
const WARNING_INDENT = 9
const NO_RESULTS = 'No results: the run ended before anything was measured.'

/**
 * Ends with a newline.
 *
 * @param savedIn the folder of the saved run; null: it is not saved
 * @param hasApache Apache ZooKeeper is installed on this machine
 */
export function benchSummary(result: BenchResult, savedIn: string | null, style: Style, hasApache = false): string {
  const head = summaryHead(result, style)
  const faults = faultLines(result, false, style)
  const thresholds = thresholdLines(result.thresholds, style)
  const details = savedIn === null ? 'Details: add --verbose' : `Details: zktune report ${savedIn}`
  const end = [
    ...(faults.length === 0 ? [] : ['', ...faults]),
    ...(thresholds.length === 0 ? [] : ['', ...thresholds]),
    '',
    details,
    nextText(result, hasApache),
  ]
  const warnings = warningLines(result, LINES_MAX - head.length - end.length - 1, style)
  const bars = loadBars(result.phases, style)
  const fits = head.length + bars.length + warnings.length + end.length <= LINES_MAX
  return `${[...head, ...(fits ? bars : []), ...warnings, ...end].join('\n')}\n`
}

/** `--quiet`: results, warnings and thresholds only. Ends with a newline. */
export function benchBrief(result: BenchResult, style: Style): string {
  const lines = [
    ...headlineLines(result, style),
    ...warningLines(result, Infinity, style).slice(1),
    ...thresholdLines(result.thresholds, style),
  ]
  return `${lines.join('\n')}\n`
}

/** The subject of the measurement, an empty line, and the results. */
export function summaryHead(result: BenchResult, style: Style): readonly string[] {
  return [strong(titleText(result, style), style), '', ...headlineLines(result, style)]
}

/** An empty line and one warning for each cause; nothing without warnings. */
export function warningLines(result: BenchResult, linesMax: number, style: Style): readonly string[] {
  const width = Math.min(style.columns, COLUMNS_MAX)
  const warnings = warningsOf(result).map((text) => hanging('Warning:', text, WARNING_INDENT, width))
  const lines: string[] = []
  for (const [index, warning] of warnings.entries()) {
    const isLast = index === warnings.length - 1
    if (lines.length + warning.length + (isLast ? 0 : 1) > linesMax) {
      lines.push(
        `${warnings.length - index} more ${warnings.length - index === 1 ? 'warning' : 'warnings'}: see the details`,
      )
      break
    }
    lines.push(...warning)
  }
  return lines.length === 0 ? [] : ['', ...lines.map((line) => warned(line, style))]
}

/** A command that continues from this result; it never repeats what was just run. */
export function nextText(result: BenchResult, hasApache = false): string {
  const { plan, boots, phases, partial } = result
  if (plan.remote !== null) return `Next: zktune inspect --connect ${plan.remote.connect}`
  // A shorter run could end before a fault.
  const command = [`zktune bench${flagsOf(plan)}`, ...(hasFaults(plan) ? durationFlag(plan) : [])].join(' ')
  if (partial) return `Next: ${command} --seed ${result.seed}`
  if (failedCount(result) > 0 && !hasFaults(plan)) return `Next: ${command} --keep`
  const isTooShort = !hasFaults(plan) && phases.some(({ steady }) => !steady) && plan.durationMs < DURATION_DEFAULT_MS
  if (isTooShort) return `Next: ${command} --duration ${DURATION_DEFAULT_MS / 1_000}s`
  if (hasApache && isForApache(plan)) return `Next: ${command} --engine apache`
  if (boots.length === 1) return `Next: ${command} --repeat 5`
  const file = configurationFileOf(plan)
  if (file !== null) return `Next: zktune recommend --config ${file}`
  return `Next: zktune compare ${plan.profiles.cluster} YOUR-zoo.cfg`
}

/** Whether the built-in engine ran a file that is written for Apache ZooKeeper. */
export function isForApache(plan: Plan): boolean {
  const isOwn = plan.settings.some(({ key, origin }) => key.startsWith('zktune.') && /:\d+$/.test(origin))
  return plan.engine === 'builtin' && configurationFileOf(plan) !== null && !isOwn
}

/** The command that repeats a run with the same load. */
export function repeatCommand({ plan, seed }: BenchResult): string {
  return [`zktune bench${flagsOf(plan)}`, ...durationFlag(plan), `--seed ${seed}`].join(' ')
}

/** The configuration file of a run; null: it used profiles only. */
function configurationFileOf({ settings, profiles, origins }: Plan): string | null {
  if (!/^(profile |default$|--)/.test(origins.voters)) return profiles.cluster
  return settings.flatMap(({ origin }) => /^(.+):\d+$/.exec(origin)?.[1] ?? [])[0] ?? null
}

function headlineLines(result: BenchResult, style: Style): readonly string[] {
  const width = Math.min(style.columns, COLUMNS_MAX)
  const rows = [...headlineRows(result, style)]
  const { scalability } = result
  if (scalability !== null) rows.splice(-1, 0, ['Scaling', scalabilitySummary(scalability)])
  if (rows.length === 0) return [NO_RESULTS]
  return rows.flatMap(([label, text]) =>
    hanging(label, text, LABEL_WIDTH, width).map((line) => (label === 'Precision' ? line : strong(line, style))),
  )
}

/** `zoo.cfg: 3 servers, built-in engine, workload mixed` */
export function titleText({ plan, boots }: BenchResult, style: Style): string {
  const { workload } = plan
  const size = counted(boots[0]?.servers.length ?? plan.voters + plan.observers, 'server')
  return `${subjectText({ plan })}: ${[size, engineText(plan, boots), `workload ${workload.name}`].join(style.hasUnicode ? ' · ' : ', ')}`
}

/** The configuration file, the profile or the servers. */
export function subjectText({ plan }: Pick<BenchResult, 'plan'>): string {
  return plan.remote?.connect ?? configurationFileOf(plan) ?? plan.profiles.cluster
}

/** `built-in engine`, `Apache ZooKeeper 3.8.0` */
function engineText({ engine }: Plan, boots: BenchResult['boots']): string {
  if (engine === 'builtin') return 'built-in engine'
  const zookeeper = boots[0]?.software.find(({ name }) => name.includes('ZooKeeper'))
  const version = zookeeper === undefined ? '' : ` ${zookeeper.version}`
  return engine === 'remote' ? `running ensemble${version}` : `Apache ZooKeeper${version}`
}

/** The flags that repeat the ensemble, the workload and the load. */
function flagsOf(plan: Plan): string {
  return [...ensembleFlags(plan), ...loadFlags(plan), ...(plan.repeats === 1 ? [] : [`--repeat ${plan.repeats}`])]
    .map((flag) => ` ${flag}`)
    .join('')
}

function ensembleFlags(plan: Plan): readonly string[] {
  const { engine } = plan
  const file = configurationFileOf(plan)
  return [
    ...(engine === 'builtin' ? [] : [`--engine ${engine}`]),
    ...(file === null ? [] : [`--config ${quoted(file)}`]),
    ...profileFlags(plan),
    ...workloadFlags(plan),
  ]
}
