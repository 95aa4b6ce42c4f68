import { judgePairs } from '../../base/stats/paired-verdict.ts'
import { joinedTime, STAGES, type RequestTime, type Stage } from '../../config/production/latency/breakdown.ts'
import { metricKind } from '../../harness/measure/result/metric.ts'
import type { ArmComparison, TrialRecord } from './compare-result.ts'

/** The precision of the counters. It also gives an empty stage a logarithm. */
const RESOLUTION_MS = 0.1
/** The part of the slower write by which a stage must change. */
const CHANGE_SHARE_MIN = 0.1

type Trial = Pick<TrialRecord, 'block' | 'arm' | 'write'>

/** @param first the label of the baseline */
export function comparedStages(trials: readonly Trial[], first: string, arm: string): Pick<ArmComparison, 'stages'> {
  const pairs = trials.flatMap(({ block, arm: own, write }) => {
    const other = trials.find((each) => each.block === block && each.arm === arm)?.write
    return block > 0 && own === first && write?.stagesMs && other?.stagesMs ? [[write, other] as const] : []
  })
  const baseline = joinedTime(pairs.map(([time]) => time))
  const value = joinedTime(pairs.map(([, time]) => time))
  if (baseline === null || value === null) return {}
  const changeOf = (stage: Stage): number => Math.abs(msIn(value, stage) - msIn(baseline, stage))
  const leastMs = Math.max(RESOLUTION_MS, CHANGE_SHARE_MIN * Math.max(baseline.meanMs, value.meanMs))
  const judged = judgePairs(
    STAGES.map((stage) => ({
      pairs: pairs.map(([one, other]) => [logIn(one, stage), logIn(other, stage)]),
      kind: metricKind('write.p50'),
      isHigherBetter: false,
    })),
  )
  const changed = STAGES.filter((stage, index) => {
    const verdict = judged[index]?.verdict
    return (verdict === 'better' || verdict === 'worse') && changeOf(stage) >= leastMs
  })
  return { stages: { baseline, value, changed: changed.sort((one, other) => changeOf(other) - changeOf(one)) } }
}

function msIn({ stagesMs }: RequestTime, stage: Stage): number {
  return stagesMs?.[stage] ?? 0
}

function logIn(time: RequestTime, stage: Stage): number {
  return Math.log(RESOLUTION_MS + msIn(time, stage))
}
