import { resolve } from 'node:path'

import { parseCount } from '../../base/kernel/quantity.ts'
import type { BenchResult } from '../../harness/measure/result/bench-result.ts'
import { atLevel } from '../../plan/workload/full-load.ts'
import { CAPACITY, GATE_PERCENT, KNEE, shareName } from '../../plan/model/phase-name.ts'
import { readRun } from '../../harness/measure/result/read-run.ts'
import {
  REPRODUCTION_RULE,
  reproductionOf,
  reproducedFigures,
  surroundingsChanged,
} from '../../harness/measure/result/reproduction.ts'
import { throwProblems } from '../../base/kernel/problems.ts'
import { costsOf } from '../../harness/measure/result/metric.ts'
import { parseThreshold } from '../../harness/measure/result/threshold.ts'
import type { RunPlan } from '../../plan/model/plan.ts'
import { rerunDocument } from '../../report/bench/rerun-document.ts'
import { withSourceAgain } from '../../library/plan/production-again.ts'
import { runPlan } from '../../library/plan/run-plan.ts'
import type { RerunDocument } from '../shell/documents.ts'
import type { ExitCode } from '../shell/failure.ts'
import { EXIT } from '../shell/failure.ts'
import type { RerunFlags } from '../../library/call/options.ts'
import { noteSavedRun } from '../shell/saved-run.ts'
import type { Shell } from '../shell/shell.ts'
import { terminalText } from '../../report/document/terminal.ts'
import { checkPlanOf, explained } from './damaged-result.ts'
import { runCommand } from '../../report/bench/next-command.ts'
import { readComparison } from '../../library/compare/compare-record.ts'
import { readRecommendation } from '../../library/recommend/saved-recommendation.ts'
import { refuseFlags, refuseUnrepeatable } from './repeatable.ts'
import { rerunComparison, rerunRecommendation } from './rerun-others.ts'
import { findRun } from './saved-runs.ts'
import { endedByFailure } from '../../base/kernel/disturbance.ts'
import { readUnfinished } from '../../library/recommend/unfinished-recommendation.ts'
import { commandLine } from '../../base/text/command-line.ts'

/** Fewer runs give no confidence interval to judge by. */
const RUNS_MIN = 3

/** Repeats a saved run at the same rates and prints whether its results are reproduced. */
export async function rerun(run: string, flags: RerunFlags, shell: Shell): Promise<ExitCode> {
  const path = findRun(run, flags.results, shell)
  return await repeat(path, flags, shell).catch((error: unknown) => {
    throw explained(error, [path])
  })
}

async function repeat(path: string, flags: RerunFlags, shell: Shell): Promise<ExitCode> {
  const comparison = readComparison(path)
  if (comparison !== null) return await rerunComparison(path, comparison, flags, shell)
  const recommendation = readRecommendation(path)
  if (recommendation !== null) return await rerunRecommendation(path, recommendation, flags, shell)
  const unfinished = readUnfinished(path)
  if (unfinished !== null)
    refuseUnrepeatable(path, [], true, commandLine('zktune recommend', [], { '--resume': unfinished.folder }))
  const earlier = readRun(path)
  refuseFlags('benchmark', { '--output': flags.output }, shell)
  refuseUnrepeatable(path, [earlier.plan], earlier.partial, runCommand(earlier, { '--seed': earlier.seed }))
  checkPlanOf(path, earlier)
  const repeats =
    flags.repeat === undefined
      ? Math.max(RUNS_MIN, earlier.plan.repeats)
      : parseCount(flags.repeat, { where: '--repeat', min: 1, max: 1_000 })
  const [saved = earlier.plan] = await withSourceAgain([earlier.plan], shell)
  const plan: RunPlan = { ...(earlier.calibration ? atLevel(saved, earlier.calibration) : saved), repeats }
  const options = {
    thresholds: earlier.thresholds.map(({ threshold }) => parseThreshold(threshold.text)),
    costs: costsOf(earlier).map(({ metric }) => metric),
    // The same capacity gives the same rates; latencies at other rates cannot be compared.
    capacity: capacityOf(earlier),
    knee: earlier.phases.find(({ name }) => name === KNEE)?.ratePerSecond ?? null,
  }
  const { result, folder, leftBehind, unsaved } = await runPlan(plan, flags, options, shell)
  noteSavedRun(folder, shell)
  const figures = reproducedFigures(earlier, result)
  const document: RerunDocument = {
    schemaVersion: 1,
    command: 'rerun',
    earlier: { folder: resolve(path), startedAt: earlier.startedAt },
    folder,
    verdict: reproductionOf(figures),
    rule: REPRODUCTION_RULE,
    figures,
    surroundings: surroundingsChanged(earlier, result),
    result,
  }
  shell.print(
    flags.json === true
      ? `${JSON.stringify(document, null, 2)}\n`
      : terminalText(rerunDocument(document), shell.terminal),
  )
  throwProblems(unsaved)
  if (result.partial) return endedByFailure(result.disturbances) ? EXIT.failed : EXIT.interrupted
  return leftBehind.length > 0 || document.verdict === 'not-reproduced' ? EXIT.failed : EXIT.done
}

/** The throughput from which the rates have followed. */
function capacityOf({ plan: { load, fullLoad }, phases, boots }: BenchResult): number | null {
  const gated = phases.find(({ name }) => name === shareName(GATE_PERCENT, CAPACITY))?.ratePerSecond ?? null
  if (load.kind === 'capacity' && load.isGated === true && fullLoad !== undefined && gated !== null)
    return (100 * gated) / GATE_PERCENT
  return boots[0]?.phases.find(({ kind }) => kind === 'closed')?.opsPerSecond ?? null
}
