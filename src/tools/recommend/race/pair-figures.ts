/** From the figures of two trials to a pair, and from pairs to effects. */
import { mean } from 'simple-statistics'
import { PLAIN_CONDITIONS, type PairConditions } from '../../experiment/pair-conditions.ts'
import { changeOf, judgeTogether, type Pair } from '../../experiment/paired-change.ts'
import { LATENCY_METRICS, mediansOf } from '../trials/latency-metrics.ts'
import { isMoreBetter } from '../trials/metric-effect.ts'
import type { Survey } from '../trials/survey.ts'
import { MEDIANS } from '../trials/tests.ts'
import type { RaceTest } from './race-tests.ts'
import { pairsFor, type TestedChange, type RacePair } from './row.ts'

type Figures = Pick<Survey, 'metrics'> & Partial<Pick<Survey, 'costs'>>
type Judged = Pick<RaceTest, 'name' | 'metrics'>

/** An election reads the log too, but applies none of it. This only decides whether the user is asked. */
const ELECTION_SHARE = 0.25

/** The start of a JVM varies more than a longer log adds, so the pair also has the replay times that the servers report. */
export function racePairOf({ name, metrics }: Judged, without: Figures, withChange: Figures): RacePair {
  const kept = [...metrics, ...(name === 'latency' || name === 'ordinary' ? LATENCY_METRICS : MEDIANS)]
  const added = (without.costs ?? []).flatMap(({ metric, log }) => {
    const other = withChange.costs?.find((cost) => cost.metric === metric)?.log
    if (log === undefined || other === undefined) return []
    const addedMs = other.transactions * other.msPerTransaction - log.transactions * log.msPerTransaction
    return [
      [metric, addedMs] as const,
      ...(metric === 'restart.withData' ? [['wait.crash', ELECTION_SHARE * addedMs] as const] : []),
    ]
  })
  return {
    test: name,
    without: mediansOf([without.metrics], kept),
    withChange: mediansOf([withChange.metrics], kept),
    ...(added.length > 0 && { addedByLogMs: Object.fromEntries(added) }),
  }
}

/** Each metric is judged alone, because new pairs must confirm a gain that these pairs have chosen. One with fewer than two pairs is absent. */
export function effectsIn(
  pairs: readonly RacePair[],
  { name: test, metrics }: Judged,
  conditions: PairConditions = PLAIN_CONDITIONS,
): readonly TestedChange[] {
  return metrics.flatMap((name) => {
    const values = pairsFor({ metric: name, test }, pairs)
      .map(({ without, withChange }): Pair => [without[name] ?? 0, withChange[name] ?? 0])
      .filter((pair) => pair.every((value = 1) => value > 0 && Number.isFinite(value)))
    return judgeTogether([{ name, values, conditions, isHigherBetter: isMoreBetter(name) }]).flatMap(
      (judged): TestedChange | [] => {
        const { ratio, interval, isSettled, lowerBounds } = judged
        if (ratio === null || interval === null) return []
        const before = Math.exp(mean(values.map(([without]) => Math.log(without))))
        const means = { before, after: before * ratio, ratio }
        return {
          ...changeOf(judged),
          ...interval,
          ...means,
          test,
          isSettled,
          ...(lowerBounds && { isGeneratorFull: true }),
        }
      },
    )
  })
}
