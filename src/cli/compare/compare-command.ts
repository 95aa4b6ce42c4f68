import { commandLine } from '../../base/text/command-line.ts'
import { preparedTree } from '../../harness/ensemble/prepared-tree.ts'
import { SIZE_PAIRS } from '../../tools/compare/size-verdict.ts'
import { costsForFlag } from '../../harness/measure/costs/planned-costs.ts'
import { checkReleaseFlag } from '../../library/plan/chosen-release.ts'
import { requireEngine } from '../../harness/ensemble/open-ensemble.ts'
import { gather, throwProblems } from '../../base/kernel/problems.ts'
import type { Problem } from '../../base/kernel/problems.ts'
import { durationText } from '../../base/kernel/duration-text.ts'
import { parseCount, parseDurationMs, parsePercent } from '../../base/kernel/quantity.ts'
import { MAX_TIME_DEFAULT_MS, MIN_EFFECT_DEFAULT } from '../../config/profile/comparison-defaults.ts'
import { planDifferences } from '../../report/compare/compare-document.ts'
import { armDifferences, ignoredSettings, type Arm } from '../../tools/compare/arm.ts'
import {
  comparedMetric,
  FAILOVER,
  isSize,
  usualMetrics,
  type ComparedMetric,
} from '../../tools/compare/compared-metric.ts'
import type { CompareResult } from '../../tools/compare/compare-result.ts'
import type { CompareLength, CompareRequest } from '../../tools/compare/run-compare.ts'
import { readArms, withEqualState } from '../../library/compare/arm-source.ts'
import { armName } from '../../tools/compare/arm-name.ts'
import { CompareProgress, plannedMs } from '../../library/compare/compare-progress.ts'
import { CompareRecord } from '../../library/compare/compare-record.ts'
import { COMPARISON_ENDINGS, comparisonForms, comparisonText } from './comparison-text.ts'
import { checkExports, writeExports } from '../shell/export-files.ts'
import type { ExitCode } from '../shell/failure.ts'
import type { ConnectedHosts } from '../../harness/hosts/connected-hosts.ts'
import { errorText } from '../../base/kernel/errors.ts'
import { EXIT } from '../shell/failure.ts'
import type { CompareFlags } from '../../library/call/options.ts'
import { noteState } from '../../library/plan/plan-state.ts'
import { openHosts } from '../../library/plan/plan-hosts.ts'
import { withProduction } from '../../library/plan/production-source.ts'
import { resultsParent } from '../../library/call/results-place.ts'
import type { Shell } from '../shell/shell.ts'
import { terminalText } from '../../report/document/terminal.ts'

const PAIRS_DEFAULT = 10
const PAIRS_MAX = 1_000
const DAY_MS = 86_400_000

type FailOn = 'worse' | 'inconclusive'

interface CompareRun {
  readonly code: ExitCode
  readonly result: CompareResult
}

const FAIL_ON: readonly FailOn[] = ['worse', 'inconclusive']

/** Prints the comparison. After an interruption it covers the completed pairs. */
export async function compare(names: readonly string[], flags: CompareFlags, shell: Shell): Promise<ExitCode> {
  const { progress } = shell
  const problems: Problem[] = []
  const failOn = readFailOn(flags.failOn, problems)
  const arms = readArms(names, await withProduction(flags, shell, { command: 'compare' }), problems)
  const request = readRequest(arms, flags, problems)
  checkExports(flags.export ?? [], COMPARISON_ENDINGS, problems)
  throwProblems(problems)
  for (const { plan } of arms) checkReleaseFlag(flags.zookeeperVersion, plan.engine, shell.settings)
  const { checkRequest, gateAnalyses, tooFewPairs } = await import('../../tools/compare/run-compare.ts')
  checkRequest(request)
  // The JSON of --print-config has the remarks.
  if (flags.printConfig !== true || flags.json !== true) for (const text of remarksOf(arms)) progress.note(text)
  if (flags.printConfig === true) {
    printConfig(arms, flags, shell)
    return EXIT.done
  }
  if (request.length.kind === 'pairs') {
    for (const text of tooFewPairs(request, request.length.pairs)) progress.note(text)
  }
  if (request.length.kind === 'gate') progress.note(gateText(request, gateAnalyses(request, request.length.pairs).at))
  return (await runRequest(request, flags, failOn, shell)).code
}

/** Measures, saves and prints a comparison. */
export async function runRequest(
  request: CompareRequest,
  flags: CompareFlags,
  failOn: readonly FailOn[],
  shell: Shell,
): Promise<CompareRun> {
  const { arms } = request
  // All configurations share one --engine.
  const [first] = arms
  // All configurations run on the same machines, which stay connected between the trials.
  const hosts = first === undefined ? null : await openHosts(first.plan, shell)
  try {
    if (first !== undefined && hosts === null) await requireEngine(first.plan)
    const placed =
      hosts === null
        ? request
        : { ...request, arms: withEqualState(arms.map((arm) => ({ ...arm, plan: hosts.planned(arm.plan) }))) }
    return await measure(placed, hosts, flags, failOn, shell)
  } finally {
    await hosts?.[Symbol.asyncDispose]()
  }
}

async function measure(
  request: CompareRequest,
  hosts: ConnectedHosts | null,
  flags: CompareFlags,
  failOn: readonly FailOn[],
  shell: Shell,
): Promise<CompareRun> {
  const { progress, signal } = shell
  const { arms } = request
  const { gateAnalyses, runCompare } = await import('../../tools/compare/run-compare.ts')
  if (arms[0] !== undefined) noteState(arms[0].plan, false, shell)
  // A damaged snapshot is no fault of a configuration.
  for (const { plan } of arms) await preparedTree(plan, signal)
  const record =
    flags.results === false ? null : CompareRecord.begin(resultsParent(flags.results, shell.environment), seedOf(arms))
  const { length } = request
  const fixedPairs = length.kind === 'pairs' ? length.pairs : null
  const pairsMax = length.kind === 'gate' ? (gateAnalyses(request, length.pairs).at.at(-1) ?? null) : fixedPairs
  const pairs = new CompareProgress(progress, request, pairsMax)
  let hasLeftSomething = false
  const unsaved: Problem[] = []
  const save = (work: () => void): void => {
    if (unsaved.length === 0) gather(unsaved, work)
  }
  const measured = await runCompare(request, {
    signal,
    ...(hosts === null ? {} : { hosts }),
    ...(record === null ? {} : { results: record.trials }),
    onProgress: (step) => {
      if (progress.isInteractive) progress.show(step)
    },
    onTrial: (trial) => {
      save(() => record?.addTrial(trial))
      if (trial.kind === 'failed')
        progress.note(`${armName(arms, trial.arm)} failed (${trial.why ?? ''}): ${trial.what ?? ''}`)
    },
    onUnsaved: (error) => {
      if (unsaved.length === 0) unsaved.push(error)
    },
    onNewJvms: (text) => progress.note(text),
    onBlock: (block, trials) => pairs.onBlock(block, trials),
    onLeftBehind: (error) => {
      hasLeftSomething = true
      progress.note(errorText(error))
    },
  })
  const result = failOn.length === 0 ? measured : { ...measured, design: { ...measured.design, failOn } }
  save(() => record?.end(result))
  progress.end()
  if (record !== null && unsaved.length === 0)
    progress.note(`Saved run: ${commandLine('zktune report', [record.folder])}`)
  shell.print(comparisonText(result, flags, shell))
  writeExports(flags.export ?? [], comparisonForms(result), unsaved)
  return { code: hasLeftSomething ? EXIT.failed : exitCodeOf(result, failOn), result }
}

/** A failed configuration gives exit code 1, whatever `failOn` holds. */
export function exitCodeOf({ comparisons, arms, notes, partial }: CompareResult, failOn: readonly FailOn[]): ExitCode {
  if (partial) return notes.some(({ kind }) => kind === 'lost-host') ? EXIT.failed : EXIT.interrupted
  if (arms.some(({ failed }) => failed > 0) || comparisons.some(({ verdict }) => verdict === 'failed'))
    return EXIT.failed
  const isAny = (isSo: (comparison: CompareResult['comparisons'][number]) => boolean): boolean => comparisons.some(isSo)
  const figuresAre = (wanted: FailOn) => isAny(({ figures }) => figures.some(({ verdict }) => verdict === wanted))
  if (failOn.includes('worse') && (figuresAre('worse') || isAny(({ verdict }) => verdict === 'mixed')))
    return EXIT.worse
  return failOn.includes('inconclusive') && figuresAre('inconclusive') ? EXIT.inconclusive : EXIT.done
}

function readRequest(arms: readonly Arm[], flags: CompareFlags, problems: Problem[]): CompareRequest {
  const metrics = readMetrics(arms, flags, problems)
  return {
    arms,
    metrics,
    length: readLength(flags, metrics.length > 0 && metrics.every(isSize) ? SIZE_PAIRS : PAIRS_DEFAULT, problems),
    minEffect: readShare(flags.minEffect, problems),
    failover: flags.failover === true,
    hasCostTrials:
      arms[0] !== undefined &&
      costsForFlag(flags.metric === undefined ? flags.costs : flags.costs === true, arms[0].plan).length > 0,
    acrossDurability: flags.acrossDurability === true,
    keepsJvms: arms[0]?.plan.engine === 'apache' && flags.freshJvm !== true,
  }
}

function readMetrics(
  [first]: readonly Arm[],
  { metric, failover }: CompareFlags,
  problems: Problem[],
): readonly ComparedMetric[] {
  const asked = (metric ?? []).flatMap((name) => gather(problems, () => comparedMetric(name, '--metric')) ?? [])
  const load = first?.plan.load
  const usual = load === undefined ? [] : usualMetrics(load)
  const ofLoad = metric === undefined ? usual : asked
  for (const { name, unit } of asked) {
    if (unit !== 'us' || load?.kind !== 'closed') continue
    const what = `${name} cannot be compared with --closed: a closed loop at full load measures the queue that it creates`
    problems.push({
      code: 'UsageConflict',
      where: '--metric',
      what,
      mend: 'Remove --closed, to measure latency at a fixed rate.',
    })
  }
  return failover === true ? [...ofLoad, FAILOVER] : ofLoad
}

function readLength(
  { pairs, untilConclusive, maxTime, failOn }: CompareFlags,
  usualPairs: number,
  problems: Problem[],
): CompareLength {
  if (untilConclusive !== true) {
    if (maxTime !== undefined) {
      const what = 'this flag has an effect only with --until-conclusive'
      problems.push({
        code: 'UsageConflict',
        where: '--max-time',
        what,
        mend: 'Add --until-conclusive, or remove --max-time.',
      })
    }
    const limits = { where: '--pairs', min: 1, max: PAIRS_MAX }
    return {
      kind: failOn === undefined ? 'pairs' : 'gate',
      pairs: (pairs === undefined ? null : gather(problems, () => parseCount(pairs, limits))) ?? usualPairs,
    }
  }
  if (pairs !== undefined) {
    const what = 'this flag cannot be combined with --until-conclusive, which determines the number of pairs'
    problems.push({ code: 'UsageConflict', where: '--pairs', what, mend: 'Remove one of them.' })
  }
  const limits = { where: '--max-time', min: 1_000, max: DAY_MS }
  const maxTimeMs = maxTime === undefined ? null : gather(problems, () => parseDurationMs(maxTime, limits))
  return { kind: 'conclusive', maxTimeMs: maxTimeMs ?? MAX_TIME_DEFAULT_MS }
}

function readShare(text: string | undefined, problems: Problem[]): number {
  if (text === undefined) return MIN_EFFECT_DEFAULT
  const percent = gather(problems, () => parsePercent(text, { where: '--min-effect', min: 0.1, max: 100 }))
  return percent === null ? MIN_EFFECT_DEFAULT : percent / 100
}

function readFailOn(text: string | undefined, problems: Problem[]): readonly FailOn[] {
  const words = (text ?? '').split(',').filter((word) => word !== '')
  return words.flatMap((word) => {
    const known = FAIL_ON.find((each) => each === word.trim())
    if (known !== undefined) return [known]
    const what = `unknown verdict "${word}"`
    problems.push({
      code: 'BadConfigValue',
      where: '--fail-on',
      what,
      mend: 'Use worse, inconclusive or worse,inconclusive.',
    })
    return []
  })
}

/** `--fail-on: 9 to 14 pairs, about 2 min to 4 min. …` */
function gateText(request: CompareRequest, analyses: readonly number[]): string {
  const least = analyses[0] ?? 0
  const most = analyses.at(-1) ?? 0
  const timeOf = (pairs: number): string => durationText(Math.ceil(plannedMs(request, pairs) / 60_000) * 60_000)
  return `--fail-on: ${least} to ${most} pairs, about ${timeOf(least)} to ${timeOf(most)}. The comparison ends as soon as the verdict is certain.`
}

function printConfig(arms: readonly Arm[], { json }: CompareFlags, shell: Shell): void {
  const [first, ...others] = arms
  const differences = others.map((arm) => ({
    arm: arm.label,
    differences: first === undefined ? [] : armDifferences(first, arm),
    unheeded: first === undefined ? [] : ignoredSettings(first, arm),
  }))
  shell.print(
    json === true
      ? `${JSON.stringify({ arms, differences }, null, 2)}\n`
      : terminalText(planDifferences(arms, differences), shell.terminal),
  )
}

/** Each remark once. */
function remarksOf(arms: readonly Arm[]): readonly string[] {
  const texts = arms.flatMap(({ plan }) => plan.remarks.map(errorText))
  return [...new Set(texts)]
}

function seedOf([first]: readonly Arm[]): number {
  return first?.plan.seed ?? 0
}
