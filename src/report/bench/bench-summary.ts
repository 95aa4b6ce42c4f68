/** The default output of `zktune bench`: the answer, its precision, warnings, and the next command. */
import { commandLine, type Flags } from '../../base/text/command-line.ts'
import { durationArgument } from '../../base/kernel/quantity.ts'
import type { BenchResult } from '../../harness/measure/bench-result.ts'
import { benchCommand, connectFlags, namedBy, workloadFlags } from '../../config/profile/command-flags.ts'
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
  const details = savedIn === null ? 'Details: add --verbose' : `Details: ${commandLine('zktune report', [savedIn])}`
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
  if (plan.remote !== null) return `Next: ${commandLine('zktune inspect', [], connectFlags(plan.remote))}`
  // A shorter run could end before a fault.
  const next = (changes: Flags): string =>
    `Next: ${benchCommand(plan, { ...(hasFaults(plan) ? {} : { '--duration': null }), ...changes })}`
  if (partial) return next({ '--seed': result.seed })
  if (failedCount(result) > 0 && !hasFaults(plan)) return next({ '--keep': true })
  const isTooShort = !hasFaults(plan) && phases.some(({ steady }) => !steady) && plan.durationMs < DURATION_DEFAULT_MS
  if (isTooShort) return next({ '--duration': durationArgument(DURATION_DEFAULT_MS) })
  if (hasApache && isForApache(plan)) return next({ '--engine': 'apache' })
  if (boots.length === 1) return next({ '--repeat': 5 })
  const { config, profiles } = namedBy(plan)
  if (config !== null) {
    return `Next: ${commandLine('zktune recommend', [], { '--config': config, '--profile': profiles, ...workloadFlags(plan) })}`
  }
  const cluster = plan.profileFiles?.find(({ name }) => name === plan.profiles.cluster)?.file ?? plan.profiles.cluster
  return `Next: ${commandLine('zktune compare', [cluster, 'YOUR-zoo.cfg'], workloadFlags(plan))}`
}

/** Whether the built-in engine ran a file that is written for Apache ZooKeeper. */
export function isForApache(plan: Plan): boolean {
  const isOwn = plan.settings.some(({ key, origin }) => key.startsWith('zktune.') && /:\d+$/.test(origin))
  return plan.engine === 'builtin' && namedBy(plan).config !== null && !isOwn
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
  return plan.remote?.connect ?? namedBy(plan).config ?? plan.profiles.cluster
}

/** `built-in engine`, `Apache ZooKeeper 3.8.0` */
function engineText({ engine }: Plan, boots: BenchResult['boots']): string {
  if (engine === 'builtin') return 'built-in engine'
  const zookeeper = boots[0]?.software.find(({ name }) => name.includes('ZooKeeper'))
  const version = zookeeper === undefined ? '' : ` ${zookeeper.version}`
  return engine === 'remote' ? `running ensemble${version}` : `Apache ZooKeeper${version}`
}
