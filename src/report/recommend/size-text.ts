/** Why a search over sizes chose its number of voters. */
import { changeText, counted } from '../../base/text/numbers.ts'
import { metricName } from '../../harness/measure/result/metric.ts'
import { proposalFor, type MeasuredRecommendation } from '../../tools/recommend/decision/recommendation.ts'
import { hasWorked, searchTrialsOf } from '../../tools/recommend/race/race-result.ts'
import { gainIn } from '../../tools/recommend/race/row.ts'
import { valueText } from '../../tools/recommend/trials/metric-effect.ts'
import { valuesOf } from '../../tools/recommend/trials/logged-trial.ts'

const SIZE = 'size'

/** Empty without `--search size`. */
export function sizeChoiceText(recommendation: MeasuredRecommendation): string {
  const { race, objective, tolerate } = recommendation
  const records = searchTrialsOf(race)
  const start = race.start.get(SIZE)
  if (start === undefined || records.length === 0 || !hasWorked(race)) return ''
  const sizes = [...new Set(records.map(({ configuration }) => Number(configuration.get(SIZE))))]
  const figures = sizes
    .sort((one, other) => one - other)
    .map((size) => {
      const trials = records.filter(({ configuration }) => Number(configuration.get(SIZE)) === size)
      const values = valuesOf(trials, metricName(objective.metric))
      const best = objective.direction === 'raise' ? Math.max(...values) : Math.min(...values)
      const result =
        values.length === 0
          ? 'no trial met the constraints'
          : `the best of ${counted(trials.length, 'trial')} had ${valueText(metricName(objective.metric), best)}`
      return `With ${counted(size, 'voter')}, ${Math.floor((size - 1) / 2)} may fail, and ${result}.`
    })
  const limit =
    tolerate === undefined
      ? 'The search counts only the objective; --tolerate sets how many must be able to fail.'
      : `Every tried size meets --tolerate ${tolerate}.`
  return [choiceText(recommendation, start, sizes.length), ...figures, limit].join(' ')
}

function choiceText(recommendation: MeasuredRecommendation, start: string, triedCount: number): string {
  const row = recommendation.race.rows.findLast(({ candidate }) => SIZE in candidate.settings)
  const stays = `The ensemble keeps its ${counted(Number(start), 'voter')}`
  if (row === undefined)
    return `${stays}, because ${triedCount === 1 ? 'no trial was left for another size' : 'no other size showed a gain in the search'}.`
  const to = row.candidate.settings[SIZE]
  const gain = gainIn(row)
  const { name, decision, objection = null } = proposalFor(row, recommendation) ?? {}
  if (decision === 'applied')
    return `The ensemble gets ${to} voters instead of ${start}, because ${gain === null ? `trials with ${start} fail` : `that gives ${changeText(gain.after / gain.before)}`}.`
  if (decision === 'offered') return `${stays}: ${to} measured better, and are in the optional change ${name}.`
  return `${stays}, because ${objection ?? `the gain of ${to} is not confirmed`}.`
}
