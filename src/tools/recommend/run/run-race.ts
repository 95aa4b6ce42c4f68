/** The order of a race: the trial of the start, the wide search if one is wanted, and then each candidate. */
import { THRESHOLDS } from '../../../base/stats/thresholds.ts'
import type { Metrics } from '../../../harness/trial/trial.ts'
import { bundleOf, needsPairs, settingsOfAll, type Candidate } from '../candidates/candidate.ts'
import { UNSPLIT_BUNDLE, withCostOfEngine, withHiddenCost } from '../candidates/consent.ts'
import { entrantsOf, type FirstTrial } from '../candidates/entrants.ts'
import { hasFullLoad } from '../facts/checked-load.ts'
import { objectiveValue, type Objective } from '../facts/objective.ts'
import { settingsText, type SettingValues } from '../facts/settings.ts'
import { trialsWith, type RaceResult } from '../race/race-result.ts'
import { RaceTests, type RaceTest, type TestConditions } from '../race/race-tests.ts'
import { Race, TRIALS_EACH } from '../race/race.ts'
import { rowWithoutPairs, type RaceRow } from '../race/row.ts'
import { explore, type WideSearch } from '../search/exploration.ts'
import { SearchModel, type Calculate } from '../search/search-model.ts'
import { proposalsOfSearch, SEARCH_OFFER, searchCandidate } from '../search/wide-search.ts'
import type { Configuration, ConfigurationSpace } from '../space/configuration-space.ts'
import { FAILOVER_VOTERS_MIN } from '../trials/ensemble-trials.ts'
import { CAPACITY, mediansOf } from '../trials/latency-metrics.ts'
import { TrialBudget, type BudgetInput } from '../trials/trial-budget.ts'
import { isCutByBudget, type LoggedTrial, type TrialRequest } from '../trials/logged-trial.ts'
import { expectedTrials } from './expected-duration.ts'
import type { TuningStage } from './recommend-task.ts'

interface RaceRun
  extends BudgetInput, Pick<TestConditions, 'plan' | 'objective'>, Partial<Pick<TestConditions, 'hasSlo' | 'costs'>> {
  readonly space: ConfigurationSpace
  readonly seed: number
  /** The wide search runs only if the start fails. */
  readonly isRaceOnly?: boolean
  /** See `RecommendTask`. */
  readonly capacityWithinMs?: number | undefined
  /** Rule-based proposals for the wide search, the most promising first. */
  readonly proposals: readonly Configuration[]
  /** Absent: none. */
  readonly candidates?: readonly Candidate[]
  /** See `searchCandidate`. */
  readonly ownValue?: (key: string) => string | null | undefined
  /** Present if the start needs no trial of its own, with today's trial at full load if there is one. */
  readonly known?: { readonly first: FirstTrial | null }
  /** Judges some of the entrants first. @returns the others */
  readonly before?: (race: Race, entrants: readonly Candidate[]) => Promise<readonly Candidate[]>
  /** Absent: nothing interrupts a calculation. */
  readonly calculate?: Calculate | undefined
  readonly onStage?: ((stage: TuningStage) => void) | undefined
  readonly onRows?: ((rows: readonly RaceRow[]) => void) | undefined
}

/** With fewer trials, the gains come before the cost of a repair, and a wide search leaves other candidates only its rest. */
const TRIALS_TO_SPARE = 40
/** The most that a wide search leaves to other candidates. */
const OTHERS_SHARE_MAX = 0.4

export async function runRace(run: RaceRun): Promise<RaceResult> {
  const { space, log, objective, plan, seed, candidates = [], known, onStage, onRows } = run
  const budget = new TrialBudget(run)
  const model = new SearchModel({ ...run, countedFixedCost: budget.fixedCost })
  const given = known === undefined ? await model.observe('given', space.start) : null
  // The end of the budget is no fault of the start.
  const trial = given !== null && isCutByBudget(given) ? null : given
  const first = trial?.outcome.kind === 'measured' ? trial.outcome : (known?.first ?? null)
  const startFailure = trial && failureOf(trial, objective)
  const isWide = trial !== null && (run.isRaceOnly !== true || startFailure !== null)
  const opsPerSecond = (plan !== null && hasFullLoad(plan) ? first?.metrics[CAPACITY] : null) ?? null
  const tests = new RaceTests({ hasSlo: false, costs: [], ...run, start: space.start, isStated: isWide, opsPerSecond })
  // The wide search has the user's values within its space.
  const isSearched = ({ source, settings }: Candidate): boolean =>
    isWide && source === 'own' && Object.keys(settings).every((key) => space.start.has(key))
  const all = (plan === null ? candidates : entrantsOf(candidates, plan, first)).filter((each) => !isSearched(each))
  const mayBeTooLate = (candidate: Candidate): boolean =>
    run.capacityWithinMs !== undefined && candidate.isOnlyForCapacity === true && needsPairs(candidate)
  const race: Race = new Race({
    log,
    budget,
    tests,
    seed,
    doesStartFail: startFailure !== null,
    isShort: run.isShort === true,
    ...(onRows && { onRows }),
    onCandidate: (candidate) => {
      const done = [candidate, ...race.rows.map((row) => row.candidate)].map(({ name }) => name)
      const waiting = all.filter((each) => needsPairs(each) && !done.includes(each.name) && !mayBeTooLate(each))
      onStage?.({
        kind: 'candidate',
        label: candidate.label,
        trials: expectedTrials([candidate]),
        laterTrials: expectedTrials(waiting),
      })
    },
  })
  const entrants = (await run.before?.(race, all)) ?? all
  const priced = entrants.filter(({ source }) => source === 'repair' || source === 'disk')
  const judged = entrants.filter((each) => !priced.includes(each))
  const hasSpare = budget.left >= TRIALS_TO_SPARE
  const search = {
    ...run,
    budget,
    model,
    reserved: reservedTrials(entrants, tests, budget),
    onPlan: (trials: number, reserved: number) =>
      onStage?.({ kind: 'search', trials, reserved, laterTrialMs: run.laterTrialMs }),
  }
  if (isWide) await explore(search, trial)
  const early = priced.filter(
    ({ source }) => source === 'repair' && (hasSpare || (!isWide && !judged.some(needsPairs))),
  )
  for (const repair of early) await race.price(repair)
  for (const candidate of judged.filter(({ isForObjective }) => isForObjective === true)) await race.judge(candidate)
  if (isWide)
    await judgeProposals(
      race,
      search,
      run,
      hasSpare ? expectedTrials(entrants.filter((each) => !early.includes(each))) : 0,
    )
  for (const candidate of judged.filter(({ isForObjective }) => isForObjective !== true)) {
    if (isInPlace(candidate.settings, race)) continue
    if (mayBeTooLate(candidate) && log.tookMs >= (run.capacityWithinMs ?? 0))
      race.record(rowWithoutPairs(candidate, 'no-time'))
    else await race.judge(candidate)
  }
  await race.giveSecondChances()
  for (const candidate of priced.filter((each) => !early.includes(each))) await race.price(candidate)
  // Today's trials have measured the load of production, and a further one would have to load the large tree again.
  const isMeasured = run.capacityWithinMs !== undefined && run.before !== undefined && race.made.length === 0
  if (trial !== null && plan !== null && !race.isFailing && !isMeasured) await measureResult(race, tests, budget, run)
  return {
    rows: race.rows,
    ratePerSecond: tests.ratePerSecond,
    start: space.start,
    startFigures: Object.fromEntries(
      tests.ofSpeed.toReversed().flatMap((test) => Object.entries(mediansOf(metricsWith([], test, run), test.metrics))),
    ),
    startFailure,
    ...(first?.bottleneck && { bottleneck: first.bottleneck }),
    ...(first?.gcShare !== undefined && { gcShare: first.gcShare }),
    hasWideSearch: isWide,
    trials: log.valid,
    trialCount: log.count,
    spentTrials: budget.spent,
  }
}

function failureOf({ outcome }: LoggedTrial, objective: Objective): string | null {
  if (outcome.kind === 'failed') return outcome.what
  return objectiveValue(objective, outcome.metrics) === null ? 'no trial had enough samples for the objective' : null
}

/** The trials that a wide search leaves for the other loads and the other candidates. */
function reservedTrials(entrants: readonly Candidate[], { ofSpeed }: RaceTests, { left }: TrialBudget): number {
  const others = entrants.filter(
    (each) => needsPairs(each) && (left >= TRIALS_TO_SPARE || each.isForObjective === true),
  )
  return 2 * THRESHOLDS.pairs.verdict * (ofSpeed.length - 1) + Math.min(OTHERS_SHARE_MAX * left, expectedTrials(others))
}

function isInPlace(settings: SettingValues, race: Race): boolean {
  const made = settingsOfAll(race.made)
  const entries = Object.entries(settings)
  return entries.length > 0 && entries.every(([key, value]) => made[key] === value)
}

/** @param reserved the trials of later candidates, which only the first proposal may use */
async function judgeProposals(
  race: Race,
  search: WideSearch,
  { plan, objective, ownValue = () => undefined }: RaceRun,
  reserved: number,
): Promise<void> {
  const raced = new Set<string>()
  const proposals = await search.model.calculated(() => proposalsOfSearch(search, objective, race.isFailing))
  for (const [index, { configuration, groups }] of proposals.entries()) {
    if (index > 0 && search.budget.left < TRIALS_EACH + reserved) return
    const name = index === 0 ? SEARCH_OFFER : `${SEARCH_OFFER}-${index + 1}`
    const [first, ...others] = groups.flatMap((keys) => {
      const settings = Object.fromEntries(keys.map((key) => [key, configuration.get(key) ?? '']))
      if (raced.has(settingsText(settings))) return []
      raced.add(settingsText(settings))
      const candidate = searchCandidate(
        groups.length === 1 ? name : `${name}-${keys[0]}`.toLowerCase(),
        settings,
        search.space.start,
        ownValue,
      )
      return plan === null ? candidate : withCostOfEngine(candidate, plan)
    })
    if (first === undefined) continue
    await race.judgeGroup(name, [first, ...others])
    // The trial of the search has worked with these values, and the budget has none left for pairs.
    const lacksTime = race.rows.some(({ outcome }) => outcome === 'no-time')
    if (race.isFailing && lacksTime && search.model.hasWorked) {
      const all = bundleOf(`${name}-all`, [first, ...others])
      race.record(rowWithoutPairs(others.length === 0 ? all : withHiddenCost(all, UNSPLIT_BUNDLE), 'gain'))
    }
  }
}

/** One trial for each figure that no pair has given. The loss of the leader comes last, because it costs a warm JVM. */
async function measureResult({ made }: Race, { ofSpeed }: RaceTests, budget: TrialBudget, run: RaceRun): Promise<void> {
  const lacking = ofSpeed
    .filter((test) => metricsWith(made, test, run).length === 0)
    .map((test) => test.requestOf(made, 'validation'))
  const failover = ofSpeed.slice(0, 1).map((test): TrialRequest => {
    const request = test.requestOf(made, 'check')
    return { ...request, fraction: 1, check: { ...request.check, load: 'full', hasFailover: true } }
  })
  const hasFailover = made.length > 0 && (run.plan?.voters ?? 0) >= FAILOVER_VOTERS_MIN
  for (const request of [...lacking, ...(hasFailover ? failover : [])])
    if (budget.left >= 1) await run.log.trial(request)
}

function metricsWith(
  side: readonly Candidate[],
  test: RaceTest,
  { log, space: { start } }: RaceRun,
): readonly Metrics[] {
  const load = test.requestOf(side, 'check').check?.load ?? 'objective'
  return trialsWith(settingsOfAll(side), load, { trials: log.valid, start }).flatMap(({ outcome }) =>
    outcome.kind === 'measured' ? [outcome.metrics] : [],
  )
}
