/** Races the recommended and the accepted changes together against today. The journal keeps the row of each set. */
import { assert } from '../../../base/kernel/assert.ts'
import { ALL_RECOMMENDED } from '../../../config/deployment/offer.ts'
import type { Candidate } from '../candidates/candidate.ts'
import { advised, type DecisionInputs } from '../decision/conclusion.ts'
import type { TrialEvidence } from '../decision/evidence.ts'
import { appliedRows, isMeasured, type MeasuredRecommendation } from '../decision/recommendation.ts'
import { adviceCandidate } from '../decision/whole-advice.ts'
import { TIME_OVER } from '../facts/budget.ts'
import { settingsText } from '../facts/settings.ts'
import { costTest, RaceTests } from '../race/race-tests.ts'
import { Race } from '../race/race.ts'
import type { RaceRow } from '../race/row.ts'
import { needsShortForm } from '../race/same-code.ts'
import type { Measured, SavedMeasurements } from '../trials/saved-measurements.ts'
import type { LoggedTrial } from '../trials/logged-trial.ts'
import { TrialLog, type RunTrial } from '../trials/trial-log.ts'
import type { CostName } from '../../../harness/measure/costs/cost-metrics.ts'

interface AdviceOptions {
  readonly saved: SavedMeasurements
  /** Starts from today's plan. A trial is stopped when `leftMs` runs out. */
  readonly run: RunTrial
  /** See `shownCosts`. */
  readonly costs: readonly CostName[]
  readonly leftMs: () => number
  /** Whether so many short trials fit without a risk for the rehearsal. */
  readonly hasTimeToSpare: (trials: number) => boolean
  readonly onRecord: (record: LoggedTrial) => void
  readonly onCandidate: (candidate: Candidate) => void
  readonly onMeasured: (row: RaceRow) => void
}

/** A change that loses its recommendation leaves another set, which is measured in turn. */
export async function raceAdvice(
  inputs: DecisionInputs<TrialEvidence>,
  options: AdviceOptions,
): Promise<TrialEvidence> {
  const { saved } = options
  const measured = new Set<string>()
  let { evidence } = inputs
  for (;;) {
    const advice = advised({ ...inputs, evidence })
    assert(isMeasured(advice), 'the evidence has trials')
    const candidate = adviceCandidate(advice)
    const name = `advice ${settingsText(candidate?.settings ?? null)}`
    if (candidate === null || measured.has(name)) return evidence
    measured.add(name)
    // Only a name tries again: `--accept recommended` must not take a change that the user has seen as untested.
    const attempt = `${name} for ${inputs.facts.accepted.filter((each) => each !== ALL_RECOMMENDED).join(',')}`
    const earlier = saved.find<RaceRow>(attempt) ?? saved.find<RaceRow>(name)
    const outcome = earlier ?? (await measure(candidate, advice, options))
    if (earlier === null) saved.save(outcome.kind === 'measured' ? name : attempt, outcome)
    const names = advice.proposals.flatMap((each) =>
      each.decision === 'applied' && each.changes.some(({ key }) => key in candidate.settings) ? each.name : [],
    )
    evidence = {
      ...evidence,
      advices: [...evidence.advices, { names, outcome }],
      results: { ...evidence.results, wholeAdvice: outcome },
    }
  }
}

async function measure(
  candidate: Candidate,
  advice: MeasuredRecommendation,
  options: AdviceOptions,
): Promise<Measured<RaceRow>> {
  const { run, leftMs, hasTimeToSpare, onRecord, onCandidate } = options
  const { plan, objective, seed, today } = advice
  // The sets depend on `--accept`, so the journal keeps their rows instead of their trials.
  const log = new TrialLog({ run, onRecord, before: advice.race.trialCount })
  const conditions = {
    plan,
    objective,
    start: new Map(),
    isStated: false,
    hasSlo: false,
    costs: options.costs,
    opsPerSecond: null,
  }
  const budget = {
    get left() {
      return leftMs() > 0 ? Infinity : 0
    },
    costOf: () => 1,
  }
  const race = new Race({ log, budget, tests: new RaceTests(conditions), seed, onCandidate })
  const hasLoads =
    today?.survey === undefined || appliedRows(advice).some(({ pairs }) => pairs.some(({ test }) => test === 'latency'))
  // New JVMs look up to twice as slow as today's until they have had a full load, so that comes first.
  const glances = hasLoads ? [] : (['full', 'latency'] as const).map((test) => costTest(test, conditions))
  const row =
    today?.survey !== undefined && needsShortForm(candidate, plan)
      ? await race.priceSameCode(candidate, today.survey, today.cycle)
      : await race.priceAdvice(candidate, today?.survey, glances, () => hasTimeToSpare(2))
  if (row.outcome === 'failed') return { kind: 'not-measured', why: `a trial failed (${row.why})` }
  const lacksPairs =
    row.pairs.length === 0 || candidate.costTests.some((test) => !row.pairs.some((pair) => pair.test === test))
  if (!lacksPairs) {
    options.onMeasured(row)
    return { kind: 'measured', value: row }
  }
  return row.why === undefined
    ? { kind: 'not-measured', why: TIME_OVER, lackedTime: true }
    : { kind: 'not-measured', why: row.why }
}
