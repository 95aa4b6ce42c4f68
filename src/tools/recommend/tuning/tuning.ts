/**
 * A complete tuning, from the starting configuration to a validated recommendation:
 *
 * 1. Exploration: trials of the start, of rule-based proposals and of promising changes, then the search.
 * 2. Reduction: changes without a predicted benefit are reverted, and values become defaults or round. Trials decide on the
 *    defaults that the model cannot judge.
 * 3. Ablation: the candidate is compared with itself without each change, in blocks.
 * 4. Play-off: a configuration that has measured clearly better replaces it.
 * 5. Other loads: the ablation at ordinary load and at full load. A change that harms ordinary load is reverted.
 * 6. Validation: the candidate is compared with the start, in pairs.
 * 7. Alternatives: the result on a faster disk, and with other threads.
 *
 * A guided search replaces steps 1, 2 and 4.
 *
 * The result depends only on the trials: see TrialLog.
 */
import { effectOf } from '../judged-sides.ts'
import { Prng } from '../../../base/kernel/prng.ts'
import { changedKeys, withKeysOf } from '../space/configuration-space.ts'
import type { Configuration } from '../space/configuration-space.ts'
import { isHarm, TransferChecks } from '../transfer-checks.ts'
import type { LoggedTrial } from '../trial-log.ts'
import { ablateCandidate, checkAtOtherLoads } from './change-tests.ts'
import { explore } from './exploration.ts'
import { runGuidedSearch } from './guided-search.ts'
import { tryDefaults } from './measured-defaults.ts'
import { judgeInPairs, meanValue } from './paired-trials.ts'
import { playOff } from './play-off.ts'
import { reduce } from './reduction.ts'
import { SearchModel } from './search-model.ts'
import { PAIRS, TrialBudget } from './trial-budget.ts'
import type { ChangeVerdict, TuningResult } from './tuning-result.ts'
import type { Candidate, Tuning, TuningTask } from './tuning-task.ts'
import { afterValidation } from './screening.ts'

type Decision = Pick<TuningResult, 'verdict' | 'recommended' | 'changes' | 'guided'>

export async function runTuning(task: TuningTask): Promise<TuningResult> {
  const { space, log, transfer, seed, onStage } = task
  const budget = new TrialBudget(task)
  const model = new SearchModel({ ...task, countedFixedCost: budget.fixedCost })
  const first = await model.observe('given', space.start)
  const checks =
    transfer === undefined ? null : new TransferChecks(transfer, log, new Prng(seed).fork('checks'), budget.whole)
  budget.reservedForEnd = checks?.reservedForEnd ?? 0
  const tuning = { ...task, budget, model, checks }
  const isGuided = task.isGuided === true && meanValue(tuning, space.start) !== null
  const decision = isGuided ? await decideGuided(tuning) : await decideWide({ ...tuning, isGuided }, first)
  if (decision.verdict.kind === 'better') task.onConfirmed?.(decision.changes.filter(({ kind }) => kind === 'kept'))
  const result = { ...decision, start: space.start, importance: isGuided ? [] : model.importance, records: log.records }
  if (checks === null || decision.verdict.kind === 'nothing-works') return { ...result, spentTrials: budget.spent }
  onStage?.({ kind: 'alternatives' })
  const isChanged = changedKeys(space.start, decision.recommended).length > 0
  if (!isChanged) budget.skipRehearsal()
  const options = { isChanged, isTimed: budget.isTimed }
  const alternatives = await checks.measureAlternatives(decision.recommended, () => budget.left, options)
  return { ...result, checks: log.checks, alternatives, spentTrials: budget.spent }
}

async function decideGuided(tuning: Tuning): Promise<Decision> {
  const { candidate, guided } = await runGuidedSearch(tuning)
  const checked = await checkAtOtherLoads(tuning, await ablateCandidate(tuning, candidate))
  const decision = await validate(tuning, checked, null)
  const screened = guided.screened?.map((row) => afterValidation(row, decision))
  return { ...decision, guided: { ...guided, ...(screened && { screened }) } }
}

/** Steps 1 to 6. */
async function decideWide(tuning: Tuning, first: LoggedTrial): Promise<Decision> {
  await explore(tuning, first)
  const { space, log, model } = tuning
  const { start } = space
  // Also if the start looks best: the validation then shows how small a gain is excluded.
  const winner = model.bestChanged ?? model.winner
  if (winner === null) {
    const failed = log.records.find(({ outcome }) => outcome.kind === 'failed')?.outcome
    const what = failed?.kind === 'failed' ? failed.what : 'no trial had enough samples for the objective'
    return { verdict: { kind: 'nothing-works', what }, recommended: start, changes: [] }
  }
  const startFailure = first.outcome.kind === 'failed' ? first.outcome.what : null
  return await validate(tuning, await testWinner(tuning, winner, startFailure !== null), startFailure)
}

/** Step 6. */
async function validate(tuning: Tuning, candidate: Candidate, startFailure: string | null): Promise<Decision> {
  const { space, budget, seed, onStage } = tuning
  const { start } = space
  const { configuration: recommended, changes, isSingle } = candidate
  if (changedKeys(start, recommended).length === 0) {
    return { verdict: { kind: 'already-fine', gain: null }, recommended: start, changes }
  }
  if (startFailure !== null) return { verdict: { kind: 'start-fails', what: startFailure }, recommended, changes }
  // A verdict can be settled sooner, but the reported gain needs a useful interval.
  const pairs = { ...PAIRS, max: budget.rounds(2, 0, PAIRS.max) }
  onStage?.({ kind: 'validation', pairs: pairs.max })
  const order = new Prng(seed).fork('validation')
  const gain = effectOf(
    await judgeInPairs(tuning, { purpose: 'validation', sides: [start, recommended], pairs, order }),
  )
  const isBetter = gain?.verdict === 'better'
  const shown = changes.map((change): ChangeVerdict => {
    if (!isSingle || change.kind !== 'kept' || gain === null) return change
    return { ...change, effect: gain, kind: isBetter ? 'kept' : 'put-back' }
  })
  return isBetter
    ? { verdict: { kind: 'better', gain }, recommended, changes: shown }
    : { verdict: { kind: 'already-fine', gain }, recommended: start, changes: shown }
}

/** Steps 2 to 5. @param isRepeated the winner is without changes that harm, and a play-off would bring them back */
async function testWinner(
  tuning: Tuning,
  winner: Configuration,
  doesStartFail: boolean,
  isRepeated = false,
): Promise<Candidate> {
  const { space, budget, checks } = tuning
  const reduced = await tryDefaults(tuning, reduce(tuning, winner, doesStartFail))
  const confirmed = await ablateCandidate(tuning, reduced)
  const best = doesStartFail || isRepeated ? confirmed : await playOff(tuning, confirmed)
  const checked = await checkAtOtherLoads(tuning, best)
  const tried = checked.changes.filter((change) => !reduced.changes.includes(change))
  const isHarmOnly = tried.length > 0 && tried.every(({ atLoads }) => isHarm(atLoads?.ordinary))
  if (!isHarmOnly || budget.leftForTests < 2 * ((checks?.trialsPerChange ?? 0) + PAIRS.min)) return checked
  // The changes that had to make room for the harmful ones get their turn.
  const harmful = tried.map(({ key }) => key)
  const rest = await testWinner(tuning, withKeysOf(winner, space.start, harmful), doesStartFail, true)
  return { ...rest, changes: [...rest.changes, ...tried] }
}
