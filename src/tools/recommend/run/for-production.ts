/** The steps of a race for the load of production: today's figures before it, and the remedies at its start. */
import { counted, percent } from '../../../base/text/numbers.ts'
import type { ValueChange } from '../../../config/deployment/fix.ts'
import type { RunPlan } from '../../../plan/model/plan.ts'
import type { Metrics } from '../../../harness/trial/trial.ts'
import { isForSpeed, needsPairs, settingsOfAll, type Candidate } from '../candidates/candidate.ts'
import { recalculated } from '../candidates/fitting-changes.ts'
import { asRemedy } from '../candidates/fitting-remedies.ts'
import { productionRate } from '../facts/checked-load.ts'
import { isMade } from '../race/cost-rule.ts'
import type { Race } from '../race/race.ts'
import { sidesOf, type RaceRow } from '../race/row.ts'
import { latenciesIn, meanMsOf } from '../trials/latency-metrics.ts'
import { watchedLists } from '../trials/short-lists.ts'
import { BUSY_SHARE, isBusy, todaysFigures, todaysTrials, type TodaysFigures } from '../trials/survey.ts'
import type { CostTest } from '../trials/tests.ts'
import { crowdingOf, type LoggedTrial } from '../trials/logged-trial.ts'
import type { RecommendTask } from './recommend-task.ts'
import { fittingOptionsOf } from './task-candidates.ts'
import type { Proposal } from '../../../advice/judgement/proposal.ts'

/** The stages of a remedy must have this share of its cause's time on the test servers. */
const SHOWN_SHARE = 0.4
const IN_FLIGHT_LIMITS = ['globalOutstandingLimit', 'maxBatchSize', 'request_throttle_max_requests']
/** Bursts, and the share of a limit that each server gets. */
const IN_FLIGHT_MARGIN = 20
const LACKS_DELAY = 'the test servers do not have this delay'

/** Runs single trials of today's servers. */
export interface Surveyor {
  readonly plan: RunPlan
  /** Skips a trial that the budget or the test servers do not allow. */
  readonly measure: (test: CostTest) => Promise<void>
  readonly trials: () => readonly LoggedTrial[]
}

export async function surveyLoads({ plan, measure, trials }: Surveyor): Promise<TodaysFigures> {
  await measure('full')
  await measure('ordinary')
  await measure('cycle')
  // The first trial alone underestimates the capacity, by up to half.
  if (isBusy(todaysFigures(trials(), plan))) await measure('full')
  return todaysFigures(trials(), plan)
}

/** Far below the capacity, the user's values aim at the latency, and more capacity is worth no pairs. */
export function candidatesForProduction(
  all: readonly Candidate[],
  today: TodaysFigures,
  plan: RunPlan,
): readonly Candidate[] {
  const remedied = settingsOfAll(all.filter((each) => each.remedy !== undefined && needsPairs(each)))
  const open = all.filter(
    ({ source, settings }) => source !== 'own' || !Object.keys(settings).some((key) => key in remedied),
  )
  if (isBusy(today)) return open
  const dismissal = `it only raises the maximum throughput, and your load uses less than ${percent(BUSY_SHARE, 2)} of that`
  return open.flatMap((candidate) => {
    if (candidate.source === 'repair' || candidate.source === 'disk') return []
    if (candidate.source === 'own') {
      const idle = whyUnreached(candidate, today, plan)
      return idle === null ? asRemedy(candidate, plan) : { ...candidate, dismissal: idle }
    }
    return candidate.isOnlyForCapacity === true && today.usedShare !== null ? { ...candidate, dismissal } : candidate
  })
}

/** @returns a clause if the user's value limits only the requests in flight, and the load stays far below it */
function whyUnreached({ changes }: Candidate, { metrics, usedShare }: TodaysFigures, plan: RunPlan): string | null {
  const rate = productionRate(plan)
  const latencyUs = metrics['all.p99'] ?? metrics['write.p50']
  if (usedShare === null || rate === null || latencyUs === undefined) return null
  const inFlight = Math.ceil((rate * latencyUs) / 1e6)
  const isUnreached = ({ key, from }: ValueChange): boolean =>
    IN_FLIGHT_LIMITS.includes(key) && Number(from) >= IN_FLIGHT_MARGIN * inFlight
  return changes.length > 0 && changes.every(isUnreached)
    ? `your load has about ${counted(inFlight, 'request')} in flight, far below this limit`
    : null
}

/**
 * Judges the user's values, and then each remedy on top of the confirmed ones. A trial with failures then gives the facts for the other
 * known changes.
 *
 * @returns the other entrants
 */
export async function raceRemedies(
  race: Race,
  entrants: readonly Candidate[],
  surveyor: Surveyor,
  task: RecommendTask,
): Promise<readonly Candidate[]> {
  const { plan, measure, trials } = surveyor
  const remedies = entrants
    .filter(({ remedy }) => remedy !== undefined)
    .sort((one, other) => Number(other.source === 'own') - Number(one.source === 'own'))
  for (const candidate of remedies) {
    const earlier = race.rows.filter((row) => isBaseOf(candidate, row))
    const metrics = earlier.map(sidesOf).at(-1)?.withChange ?? todaysFigures(trials(), plan).metrics
    const lacksDelay = !isShownIn(metrics, candidate)
    const isByHand = candidate.changes.length === 0
    const judged = await race.judge(
      lacksDelay && isByHand ? { obstacle: LACKS_DELAY, ...candidate } : candidate,
      earlier.map((row) => row.candidate),
    )
    // An edit can still show a gain or a loss, but its pairs cannot exclude a gain in production.
    if (lacksDelay && judged.outcome === 'no-gain') race.annul(judged, LACKS_DELAY)
  }
  const others = entrants.filter((each) => !remedies.includes(each))
  // The remedies for a known cause change neither elections nor restarts.
  const canAffectFailures =
    others.some(({ dismissal, source }) => source === 'known' && dismissal === undefined) ||
    race.rows.some(({ outcome, candidate }) => outcome === 'gain' && candidate.source === 'own')
  if (!isOnlySlow(task) || canAffectFailures) await measure('failures')
  if (watchedLists(plan.workload) !== null) await measure('short-lists')
  const { survey, cycle } = todaysFigures(trials(), plan)
  const [otherShare = null] = todaysTrials(trials(), 'failures').flatMap((trial) => crowdingOf(trial) ?? [])
  return others.map((each) =>
    survey === undefined || isForSpeed(each)
      ? each
      : recalculated(each, plan, { ...survey, otherShare, cycle }, task.facts.sizing, fittingOptionsOf(task)),
  )
}

/** The files must not rely on a step that the user may never take. */
function isBaseOf({ changes, remedy: own }: Candidate, earlier: RaceRow): boolean {
  if (earlier.outcome !== 'gain' || earlier.candidate.remedy?.isAlternative === true) return false
  return isMade(earlier) || (changes.length === 0 && own?.isAlternative !== true)
}

/** @param metrics of the test servers, with the earlier remedies */
function isShownIn(metrics: Metrics, { remedy }: Candidate): boolean {
  if (remedy?.trial !== 'pairs') return true
  return meanMsOf(latenciesIn(metrics), remedy.request, remedy.stages) >= SHOWN_SHARE * (remedy.mostMs ?? 0)
}

/** The requests are slow, and the facts propose nothing but their remedies. */
export function isOnlySlow({ facts: { latency, sizing }, proposals, candidates = [] }: RecommendTask): boolean {
  const hasPairs = ({ name }: Proposal): boolean =>
    candidates.some((each) => each.name === name && each.remedy?.trial === 'pairs')
  const others = proposals.filter((proposal) => proposal.changes.length > 0 && !hasPairs(proposal))
  return (latency?.causes.length ?? 0) > 0 && others.length + sizing.changes.length + sizing.offers.length === 0
}
