/** `zktune verify --fault random`. */
import { throwProblems, type Problem } from '../../base/kernel/problems.ts'
import { requireEngine } from '../../harness/ensemble/open-ensemble.ts'
import type { VerifyFlags } from '../../library/call/options.ts'
import type { RunPlan } from '../../plan/model/plan.ts'
import { searchDocument } from '../../report/verify/search-document.ts'
import { plannedChange, wholeDeployment } from '../../tools/verify/rehearsal/planned-change.ts'
import type { RandomFaultsResult } from '../../tools/verify/rehearsal/search/search-result.ts'
import { replayCommand, replaySteps, searchFaults } from '../../tools/verify/rehearsal/search/search.ts'
import { RANDOM_FAULT, stepsOfFault } from '../../tools/verify/rehearsal/search/steps.ts'
import { EXIT, type ExitCode } from '../shell/failure.ts'
import type { Shell } from '../shell/shell.ts'
import { showResult } from './verify-output.ts'

/** @param planOf reads the plan of `verify` from flags */
export async function runRandomFaults(
  flags: VerifyFlags,
  planOf: (flags: VerifyFlags) => RunPlan,
  shell: Shell,
): Promise<ExitCode> {
  const { progress, signal } = shell
  checkFlags(flags, shell)
  const steps = stepsOfFault(flags.fault?.[0] ?? RANDOM_FAULT)
  const withJvmFiles = { ...flags, javaEnv: flags.engine === 'apache' }
  const plan = planOf(withJvmFiles)
  await requireEngine(plan)
  const side = { plan, deployment: flags.config === undefined ? null : wholeDeployment(flags.config) }
  const change = plannedChange(side, side)
  const onPhase = (phase: string): void => progress.show({ phase, totalMs: null, opsPerSecond: null })
  const options = { seed: plan.seed, signal, onPhase }
  const search =
    steps === null
      ? (await searchFaults(change, change.script.first, options)).result
      : await replaySteps(change, change.script.first, steps, options)
  progress.end()
  const withoutLoss = search.checkedSteps === search.steps ? 'held' : 'undecided'
  const result: RandomFaultsResult = {
    schemaVersion: 1,
    command: 'verify',
    verdict: search.finding === null ? withoutLoss : 'violated',
    engine: plan.engine,
    version: plan.apache?.version ?? null,
    voters: plan.voters,
    observers: plan.observers,
    search,
    replay: replayCommand(plan, search),
  }
  showResult(result, () => searchDocument(result), flags, shell)
  return { violated: EXIT.violated, held: EXIT.done, undecided: EXIT.interrupted }[result.verdict]
}

function checkFlags(flags: VerifyFlags, { settings }: Shell): void {
  const unfit = [
    ['the other --fault', flags.fault?.[1], 'the search chooses all faults itself'],
    ['--duration', flags.duration, 'the search lasts until its last step'],
    ['--sessions', flags.sessions, 'the search has its own clients'],
    ['--log-dir', flags.logDir, 'in the search, dataLogDir decides where the transaction log is'],
    ['--keep', flags.keep, 'the search empties its servers for each sequence'],
    ['--save-history', flags.saveHistory, 'the search records no history, and prints a command that replays a loss'],
    ['--ignore', flags.ignore, 'the search counts every loss'],
    ['--print-config', flags.printConfig, 'the search scales the settings itself'],
  ] as const
  const problems = unfit.flatMap(([flag, value, what]): readonly Problem[] =>
    // A default in zktune.ini is meant for other runs.
    value === undefined || settings.some((setting) => setting.flag === flag)
      ? []
      : [{ code: 'UsageConflict', where: `--fault ${RANDOM_FAULT}`, what, mend: `Remove ${flag}.` }],
  )
  throwProblems(problems)
}
