/** Turns a test and the candidates of one side into the request for a trial. */
import { THRESHOLDS } from '../../../base/stats/thresholds.ts'
import { hasNotifications } from '../../../plan/workload/load/workload-detail.ts'
import type { OperationKind, RunPlan } from '../../../plan/model/plan.ts'
import type { CostName } from '../../../harness/measure/costs/cost-metrics.ts'
import { metricName } from '../../../harness/measure/result/metric.ts'
import { isForSpeed, settingsOfAll, type Candidate } from '../candidates/candidate.ts'
import { recordedRate } from '../facts/checked-load.ts'
import type { Objective } from '../facts/objective.ts'
import type { Configuration } from '../space/configuration-space.ts'
import { shareOf } from '../space/workload-activities.ts'
import { configurationWith, valuesOutside } from '../trials/configured-plan.ts'
import { CAPACITY } from '../trials/latency-metrics.ts'
import { MEDIANS, METRICS_OF, TAIL, type CostTest, type TestedFigure, type TestName } from '../trials/tests.ts'
import type { TrialCheck, TrialPurpose, TrialRequest } from '../trials/logged-trial.ts'

export interface RaceTest {
  readonly name: TestName
  /** The figures that the rule judges. */
  readonly metrics: readonly string[]
  /** The length of a trial, as a share of a full one. */
  readonly fraction: number
  readonly requestOf: (side: readonly Candidate[], purpose: TrialPurpose) => TrialRequest
}

export interface TestConditions {
  /** Null: the trials have only the load of the objective. */
  readonly plan: RunPlan | null
  readonly start: Configuration
  readonly objective: Objective
  /** The user has asked for the objective, so no other gain in speed counts. */
  readonly isStated: boolean
  /** `--slo` limits more than the errors. */
  readonly hasSlo: boolean
  /** The costs that the test servers can show. */
  readonly costs: readonly CostName[]
  /** At full load; null: unknown. */
  readonly opsPerSecond: number | null
}

/** Slices cancel most of the noise, so these times are enough. The threads of Apache vary more. */
const LOAD_MS = { builtin: 2_000, apache: 3_000, ordinary: 1_500 }

/** A longer `--duration` lengthens the short trials too. */
const FRACTION_MIN = 0.25

/** At this rate, requests wait neither for each other nor for a core, although new servers still compile their code. */
const ORDINARY = { shareOfThroughput: 0.2, perSecondMax: 200 }

const SAMPLES_FOR_MEDIAN = 50

/** So many writes give their mean latency within a few percent. */
const WRITES_FOR_MEAN = 400

/** Their time is more than that of a read or a write. */
const MAIN_OPERATIONS: readonly OperationKind[] = [
  'watch',
  'lock',
  'election',
  'queue',
  'barrier',
  'storm',
  'reconnect',
  'connect',
  'sync',
]

export class RaceTests {
  /** The rate of the light load; null: the workload has no rate. */
  readonly ratePerSecond: number | null
  readonly #conditions: TestConditions
  readonly ofSpeed: readonly RaceTest[]

  constructor(conditions: TestConditions) {
    const { plan, opsPerSecond } = conditions
    this.#conditions = conditions
    this.ratePerSecond =
      plan?.workload.shape.via === 'sessions' ? (recordedRate(plan) ?? ordinaryRate(opsPerSecond)) : null
    this.ofSpeed = speedTests(conditions, this.ratePerSecond)
  }

  /** The figures whose first pairs can confirm a gain, because no trial has chosen them. */
  aimsOf(candidate: Candidate): readonly TestedFigure[] {
    const { isStated, objective } = this.#conditions
    return isStated && isForSpeed(candidate)
      ? [{ metric: metricName(objective.metric), test: 'objective' }]
      : candidate.aims
  }

  countsAnyGainOf(candidate: Candidate): boolean {
    return isForSpeed(candidate) && !this.#conditions.isStated
  }

  /** The tests of its aims, and then those of its costs. */
  of(candidate: Candidate): readonly RaceTest[] {
    const { aims, costTests, source, changes } = candidate
    const { isStated, hasSlo } = this.#conditions
    const names = [...new Set([...aims.map(({ test }) => test), ...costTests])]
    if (isForSpeed(candidate))
      return this.ofSpeed.filter(
        ({ name, metrics }) => names.includes(name) || (names.includes('full') && metrics.includes(CAPACITY)),
      )
    const needsGoal =
      source !== 'advice' && changes.length > 0 && (hasSlo || (isStated && candidate.isForObjective !== true))
    return [
      ...names.flatMap((name) =>
        name === 'light' || name === 'objective' ? [] : costTest(name, this.#conditions, aims),
      ),
      ...(needsGoal
        ? this.ofSpeed
            .slice(0, 1)
            .map((test) => ({ ...test, name: 'objective' as const, metrics: isStated ? test.metrics.slice(0, 1) : [] }))
        : []),
    ]
  }
}

/** The test with the load of the objective comes first. */
function speedTests(
  { plan, start, objective, isStated, hasSlo }: TestConditions,
  ratePerSecond: number | null,
): readonly RaceTest[] {
  const metric = metricName(objective.metric)
  const testOf = (name: TestName, metrics: readonly string[], fraction: number, check?: TrialCheck): RaceTest => ({
    name,
    metrics,
    fraction,
    requestOf: (side, purpose) => speedRequest(side, start, { purpose, fraction, ...(check && { check }) }),
  })
  // A percentile needs the samples of a whole trial.
  const ofObjective = testOf('objective', isStated ? [metric] : [], 1)
  if (plan === null) return [ofObjective]
  const fractionOf = (ms: number): number => Math.min(1, Math.max(FRACTION_MIN, ms / plan.durationMs))
  const short = fractionOf(plan.engine === 'apache' ? LOAD_MS.apache : LOAD_MS.builtin)
  const { mix, shape } = plan.workload
  const main = [
    ...MAIN_OPERATIONS.filter((kind) => (mix[kind] ?? 0) > 0),
    ...(hasNotifications(shape) ? ['notification'] : []),
  ]
  const latencies = [...MEDIANS, ...main.map((kind) => `${kind}.p50`), TAIL]
  const writes = shareOf(plan.workload, 'writes')
  const rarest = Math.min(...[writes, 1 - writes].filter((share) => share > 0))
  const light =
    ratePerSecond === null
      ? []
      : [
          testOf(
            'light',
            latencies,
            fractionOf(Math.max(LOAD_MS.ordinary, (1_000 * SAMPLES_FOR_MEDIAN) / (ratePerSecond * rarest))),
            { load: 'ordinary', ratePerSecond },
          ),
        ]
  if (metric !== CAPACITY)
    return [
      ...(isStated || hasSlo ? [ofObjective] : []),
      testOf('full', [CAPACITY, TAIL], short, { load: 'full' }),
      ...light,
    ]
  if (isStated) return [testOf('objective', [CAPACITY], 1), ...light]
  return [testOf('full', [CAPACITY, TAIL], plan.load.kind === 'closed' ? short : 1), ...light]
}

function speedRequest(
  side: readonly Candidate[],
  start: Configuration,
  { purpose, fraction, check }: Omit<TrialRequest, 'configuration'>,
): TrialRequest {
  const values = settingsOfAll(side)
  const configuration = configurationWith(start, values)
  const settings = valuesOutside(start, values)
  const alternative = side.some(({ source }) => source === 'disk')
    ? ({ kind: 'faster-disk', settings } as const)
    : Object.keys(settings).length > 0 && ({ kind: 'settings', settings } as const)
  if (check === undefined && alternative === false) return { purpose, configuration, fraction }
  return {
    purpose: 'check',
    configuration,
    fraction,
    check: { ...(check ?? { load: 'objective' }), ...(alternative && { alternative }) },
  }
}

/** A test on today's servers. @param aims of the candidate */
export function costTest(
  test: CostTest,
  { plan, costs: possible }: Pick<TestConditions, 'plan' | 'costs'>,
  aims: readonly TestedFigure[] = [],
): RaceTest {
  // The wait of the clients makes a hang three times as long.
  const isAsked = (name: string): boolean => test !== 'hang' || aims.some(({ metric }) => metric === name)
  const costs = possible.filter((name) => METRICS_OF[test].includes(name) && isAsked(name))
  const writes = ((plan?.production?.writesPerSecond?.value ?? 0) * (plan?.durationMs ?? 0)) / 1_000
  const ofLoad = test === 'latency' && writes >= 2 * WRITES_FOR_MEAN ? 0.5 : 1
  // The measurement of a cycle brings its own load.
  const fraction = test === 'cycle' ? FRACTION_MIN : ofLoad
  const requestOf = (all: readonly Candidate[]): TrialRequest => {
    // A choice of the search, such as another size, is no setting.
    const side = all.filter(({ source }) => source !== 'search')
    const moves = side.flatMap(({ remedy }) => remedy?.move ?? [])
    const name = side.map((each) => each.name).join(' and ') || null
    const known = { test, name, settings: settingsOfAll(side), costs, ...(moves.length > 0 && { moves }) }
    return {
      purpose: 'check',
      configuration: new Map(),
      fraction,
      check: { load: test === 'full' ? 'full' : 'ordinary', known },
    }
  }
  const metrics = [
    ...METRICS_OF[test],
    ...(test === 'failures' ? Object.keys(THRESHOLDS.prices) : []),
    ...aims.flatMap((aim) => (aim.test === test ? aim.metric : [])),
  ]
  return { name: test, metrics: [...new Set(metrics)], fraction, requestOf }
}

/** @param opsPerSecond at full load; null: unknown */
export function ordinaryRate(opsPerSecond: number | null): number {
  const share = ORDINARY.shareOfThroughput * (opsPerSecond ?? Infinity)
  return Math.max(1, Number(Math.min(ORDINARY.perSecondMax, share).toPrecision(1)))
}
