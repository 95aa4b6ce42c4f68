import { withUsualWarmup } from '../../config/profile/steady-warmup.ts'
import { commandLine } from '../../base/text/command-line.ts'
import { parseFault, plannedFaults } from '../../harness/fault/fault-plan.ts'
import { gather } from '../../base/kernel/problems.ts'
import type { Problem } from '../../base/kernel/problems.ts'
import { checkCosts, costsForFlag } from '../../harness/measure/costs/planned-costs.ts'
import { costsAmong } from '../../harness/measure/metric.ts'
import { parseRateObjective, parseThreshold } from '../../harness/measure/threshold.ts'
import type { Plan } from '../../config/profile/plan.ts'
import { BENCH_ENDINGS, benchForms } from '../../report/bench/bench-export.ts'
import { benchBrief, benchSummary } from '../../report/bench/bench-summary.ts'
import { benchText } from '../../report/bench/bench-document.ts'
import { planDocument } from '../../report/config/plan-document.ts'
import { sentenceOf } from '../../report/bench/threshold-text.ts'
import { annotationsOf } from './annotations.ts'
import { withProduction } from '../../library/plan/production-source.ts'
import { runPlan } from '../../library/plan/run-plan.ts'
import { checkExports, writeExports } from '../shell/export-files.ts'
import type { ExitCode } from '../shell/failure.ts'
import { errorText } from '../../base/kernel/errors.ts'
import { EXIT } from '../shell/failure.ts'
import { hasApache } from '../../library/plan/installed-apache.ts'
import { isOnGitHub } from '../shell/github.ts'
import type { BenchFlags } from '../../library/call/options.ts'
import { extensionOf, recordsText } from '../shell/output-form.ts'
import { pageAssets } from '../../library/call/page-assets.ts'
import { benchRecords } from '../shell/plain-records.ts'
import { checkReleaseFlag } from '../../library/plan/chosen-release.ts'
import { readPlan, sourceOf, withSources } from '../../library/plan/plan-source.ts'
import type { Shell } from '../shell/shell.ts'
import { terminalText } from '../../report/document/terminal.ts'

export async function bench(flags: BenchFlags, shell: Shell): Promise<ExitCode> {
  const { progress } = shell
  const problems: Problem[] = []
  const thresholds = (flags.threshold ?? []).flatMap((text) => gather(problems, () => parseThreshold(text)) ?? [])
  if (flags.findRate !== undefined) gather(problems, () => parseRateObjective(flags.findRate ?? ''))
  const exports = flags.export ?? []
  checkExports(exports, BENCH_ENDINGS, problems)
  for (const text of flags.fault ?? []) gather(problems, () => parseFault(text))
  const source = await withProduction(flags, shell, { command: 'bench' })
  const read = withSources(withUsualWarmup(readPlan(source, problems)), shell.settings)
  const plan = flags.fault === undefined ? withKnee(read) : { ...read, faults: flags.fault }
  plannedFaults(plan)
  checkReleaseFlag(flags.zookeeperVersion, plan.engine, shell.settings)
  const costs = costsForFlag(flags.costs, plan)
  checkCosts(costsAmong(thresholds), plan)
  if (flags.printConfig === true) {
    shell.print(
      flags.json === true
        ? `${JSON.stringify(plan, null, 2)}\n`
        : terminalText(
            planDocument(plan, (flag) => sourceOf(flag, shell.settings)),
            shell.terminal,
          ),
    )
    return EXIT.done
  }
  for (const remark of plan.remarks) progress.note(errorText(remark))
  const { result, folder, hasLeftSomething, unsaved } = await runPlan(plan, flags, { thresholds, costs }, shell)
  const extension = extensionOf(flags)
  const isSummary = extension === null && flags.plain !== true && flags.quiet !== true
  // The summary itself ends with this command.
  if (folder !== null && (!isSummary || flags.verbose === true))
    progress.note(`Saved run: ${commandLine('zktune report', [folder])}`)
  const forms = benchForms(result, pageAssets)
  if (extension !== null) shell.print(forms[extension]())
  else if (flags.plain === true) shell.print(recordsText(benchRecords(result)))
  else if (flags.quiet === true) shell.print(benchBrief(result, shell.terminal))
  else if (flags.verbose === true) shell.print(benchText(result, shell.terminal))
  else shell.print(benchSummary(result, folder, shell.terminal, hasApache(shell)))
  writeExports(exports, forms, unsaved)
  const breached = result.thresholds.filter(({ isKept }) => !isKept)
  if (extension !== null) for (const verdict of breached) progress.note(`Threshold failed: ${sentenceOf(verdict)}`)
  if (isOnGitHub(shell.environment)) for (const line of annotationsOf(result)) progress.note(line)
  if (hasLeftSomething) return EXIT.failed
  if (result.partial) return EXIT.interrupted
  return breached.length > 0 ? EXIT.breached : EXIT.done
}

/** The cores of this machine say nothing about servers elsewhere, and faults would distort the search. */
function withKnee(plan: Plan): Plan {
  if (plan.load.kind !== 'capacity' || plan.remote !== null || plan.hosts !== undefined) return plan
  return { ...plan, load: { ...plan.load, findsKnee: true } }
}
