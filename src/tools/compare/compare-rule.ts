/** A group of sides as an experiment, and its look before each block: which sides go on, and what their trials still measure. */
import { Prng } from '../../base/kernel/prng.ts'
import { areUsualMetrics } from '../../plan/profiles/comparison-defaults.ts'
import { isRate, costsAmong, type CostName } from '../../harness/measure/result/metric.ts'
import { Experiment, type ExperimentTask, type Look, type TrialResult } from '../experiment/experiment.ts'
import { differingOf, type Arm } from './arm.ts'
import { judgeMetrics, type Compared, type JudgedFigure } from './compare-judge.ts'
import { usualLimit, wantsPair } from './compare-length.ts'
import type { TrialRecord } from './compare-result.ts'
import { costsIn, type CompareRequest } from './compare-task.ts'
import { comparedMetric, isOfSpeed, isSize, isUsualTail, type ComparedMetric } from './compared-metric.ts'
import { cornerPoints, groupSizeOf, pointGroups } from './sweep/point-groups.ts'
import { hasBaseline } from './sweep/sweep-result.ts'
import { staleSideOf } from './side-answers.ts'
import { missedRateOf } from './missed-rates.ts'
import { canDiffer, mayHaveDoubled } from './gate.ts'
import { ownPairs, pairedTrials } from './paired-trials.ts'
import type { Group } from './side-groups.ts'
import type { RunPlan } from '../../plan/model/plan.ts'
import { SIZE_LIMITS } from '../../plan/model/size-limits.ts'
import { meanBytes } from '../../plan/workload/value-sizes.ts'
import { hasMixEstimate } from '../../harness/trial/mix-peaks.ts'
import { THRESHOLDS } from '../../base/stats/thresholds.ts'

interface CompareLook extends Look<Arm> {
  readonly costs: readonly CostName[]
}

/** A side leaves the comparison when it fails this many times in a row. */
const FAILURES_MAX = 3

export function experimentOf<Result extends TrialResult>(
  request: CompareRequest,
  arms: Group,
  given: Pick<ExperimentTask<Arm, Result>, 'machine' | 'servers' | 'rule' | 'known'>,
): Experiment<Arm, Result> {
  const { metrics, sweep, length, thresholds = [], askedRatePerSecond, staysOnFirstServers = false } = request
  const [first] = arms
  if (first === undefined) throw new RangeError('a comparison needs at least one configuration')
  const curve = hasBaseline(sweep) ? undefined : sweep
  const names = metrics.map(({ name }) => name)
  const asksForThroughput =
    names[0] === 'all.opsPerSecond' && (names.length === 1 || areUsualMetrics(names, first.plan))
  return new Experiment<Arm, Result>({
    sides: arms,
    plans: arms.map(({ plan }) => plan),
    metrics: [...metrics, ...costsAmong(thresholds).map((name) => comparedMetric(name, name))],
    ...given,
    askedRatePerSecond,
    judgesThroughput: thresholds.some(
      ({ figure }) =>
        figure === 'opsPerSecond' ||
        figure === 'znodesPerSecond' ||
        figure === 'time' ||
        (first.plan.load.kind === 'closed' && figure !== 'errors'),
    ),
    // Without an estimate for the mix, its two peaks can only replace the throughput in a table of sides.
    maySplitMix: arms.every(({ plan }) => hasMixEstimate(plan)) || (sweep?.kind !== 'curve' && asksForThroughput),
    skipsVoidThroughput: sweep === undefined && metrics.some(({ unit }) => unit === 'us'),
    skipsTail: !judgesTail(request) && metrics.every((each) => isUsualTail(each) || !isHighPercentile(each)),
    // A stated length or a gate asks for independent pairs, and so does `--fresh-jvm`.
    mayKeepServers:
      (staysOnFirstServers || length.kind === 'decided') &&
      given.servers === (first.plan.engine === 'apache' ? 'warm-jvms' : 'new') &&
      arms.every(({ plan }) => hasFewZnodes(plan)),
    isBrief: request.arms.length > 2,
    order: new Prng(first.plan.seed).fork('order'),
    calibration: { nameOf: ({ label }) => label, ...(curve && { extremes: cornerPoints(curve, arms) }) },
    ...(curve && { groupSize: groupSizeOf(curve, arms.length), groupsOf: (sides) => pointGroups(curve, sides, arms) }),
  })
}

/** Whether the p99 among the default metrics is worth any time. */
function judgesTail({ length, sweep, hasGate = false }: CompareRequest): boolean {
  return hasGate || length.kind === 'gate' || sweep !== undefined
}

function isHighPercentile({ name, unit }: ComparedMetric): boolean {
  return unit === 'us' && isOfSpeed(name) && !name.endsWith('.p50')
}

/** Each trial adds the znodes of its workload to kept servers. The snapshots of a large tree also triple the recorded noise. */
function hasFewZnodes({ workload, remote }: RunPlan): boolean {
  return remote === null && workload.keyCount * meanBytes(workload.shape.valueSizes) <= SIZE_LIMITS.keptWorkloadBytes
}

/** @param trials of all groups, because all sides share the chance of a wrong verdict */
export function nextLook(
  request: CompareRequest & Compared,
  group: Group,
  trials: readonly TrialRecord[],
): CompareLook {
  const { arms, metrics, sweep } = request
  const [baseline] = arms
  const living = livingArms(request, trials).filter((arm) => group.includes(arm))
  const judged = judgeMetrics(request, trials)
  const figuresOf = (arm: Arm): readonly JudgedFigure[] => judged[arms.indexOf(arm) - 1] ?? []
  const pairsOf = ({ label }: Arm): number => pairedTrials(trials, label).length
  // A point of a curve needs no other one.
  const isAlone = living.length === 1 && (sweep?.kind === 'curve' || arms.length === 1)
  const open = living
    .filter((arm) => (arm !== baseline || isAlone) && goesOn(request, arm, figuresOf(arm), trials))
    .toSorted((one, other) => pairsOf(one) - pairsOf(other))
  if (open.length === 0) return { sides: [], costs: [] }
  // A settled size is not measured again, unless nothing else is compared.
  const keepsSizes = sweep !== undefined || metrics.every(isSize)
  const lacks = (arm: Arm, { name }: ComparedMetric): boolean =>
    pairsOf(arm) < THRESHOLDS.pairs.verdict ||
    figuresOf(arm).some((each) => each.name === name && !each.isSettled && 2 * each.pairs >= pairsOf(arm))
  const wanted = metrics.filter((metric) => keepsSizes || !isSize(metric) || open.some((arm) => lacks(arm, metric)))
  // A curve needs all its points in each round.
  const sides = hasBaseline(sweep) ? new Set([...living.filter((arm) => arm === baseline), ...open]) : living
  return { sides: [...sides], costs: costsIn(wanted) }
}

/** Hands the rule the metrics that pairs can judge. It overrules it where the answer is not a matter of noise. */
function goesOn(
  request: CompareRequest & Compared,
  arm: Arm,
  figures: readonly JudgedFigure[],
  trials: readonly TrialRecord[],
): boolean {
  const { arms, length, sweep, bases, hasGate = false } = request
  const [baseline = arm] = arms
  const own = ownPairs(trials, baseline.label, arm.label)
  const pairs = pairedTrials(own, arm.label).length
  const hasVerdicts = pairs >= THRESHOLDS.pairs.verdict && length.kind !== 'pairs'
  // Between their snapshots such sides are the same, so the other metrics need no pairs.
  if (length.kind === 'decided' && figures.some((each) => each.sharedSnapshots !== undefined && each.isSettled))
    return false
  if (hasVerdicts && sweep?.kind !== 'curve' && missedRateOf(own, baseline.label, arm.label)?.side === 'other')
    return false
  if (staleSideOf(own, baseline.label, arm.label)?.isSuspected === true) return pairs < usualLimit(length)
  const sharesCores = bases?.get(arm.label)?.kind === 'shared-cores'
  const metrics = figures.filter((figure) => {
    // Further pairs cannot give meaning to the throughput on shared cores.
    if (isRate(figure.unit)) return !sharesCores || length.kind !== 'decided'
    return !isUsualTail(figure) || judgesTail(request) || figure.isSettled
  })
  const isDoubtful =
    (hasGate || length.kind === 'gate') &&
    metrics.some(({ interval, ...figure }) => mayHaveDoubled({ ...figure, low: null, high: null, ...interval })) &&
    canDiffer(
      { ...differingOf(baseline, arm), calculated: request.calculated?.[arms.indexOf(arm) - 1] },
      metrics.map(({ name }) => name),
    )
  return wantsPair({ pairs, metrics, mayHaveDoubled: isDoubtful, isOneOfMany: arms.length > 2 }, length)
}

/** None if the rest answers no question. A curve goes on while it has a point, and other sides while they have their baseline. */
export function livingArms({ arms, sweep }: CompareRequest, trials: readonly TrialRecord[]): readonly Arm[] {
  const living = arms.filter(
    ({ label }) =>
      !hasFailed(
        trials.filter(({ arm }) => arm === label),
        sweep !== undefined,
      ),
  )
  return sweep?.kind === 'curve' || (living[0] === arms[0] && living.length >= Math.min(2, arms.length)) ? living : []
}

/** True when a configuration failed in the calibration or several times in a row. For a point, its first trial decides. */
function hasFailed(own: readonly TrialRecord[], isPoint: boolean): boolean {
  const last = own.slice(-FAILURES_MAX)
  const [first] = own
  if (first?.kind === 'failed' && (first.block === 0 || isPoint)) return true
  return last.length === FAILURES_MAX && last.every(({ kind }) => kind === 'failed')
}
