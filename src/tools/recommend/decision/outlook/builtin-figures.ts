/** Trials on the built-in engine often stand in for Apache ZooKeeper. Their figures must not read as those of the user's servers. */
import type { Production } from '../../../../config/production/production.ts'
import type { Prediction } from './prediction.ts'
import type { MeasuredRecommendation } from '../recommendation.ts'

/** The built-in engine has other file formats, and purges without a setting. The formulas for Apache give these figures. */
const OF_FILES = /^(disk|snapshot)\./

/** @returns null without readings of production */
function runsApache(production: Production | null | undefined): boolean | null {
  if (production === null || production === undefined || production.inputs.length === 0) return null
  return (production.release ?? production.java) !== undefined || production.snapshot?.format === 'apache'
}

/** @param figures measured on the test servers */
export function figuresForProduction(
  figures: readonly Prediction[],
  { plan, sizing, startFile }: MeasuredRecommendation,
): readonly Prediction[] {
  if (plan.engine !== 'builtin' || !(runsApache(sizing?.production) ?? startFile !== null)) return figures
  return figures.flatMap((figure) => {
    if (OF_FILES.test(figure.metric)) return []
    return figure.sources.today === 'production' ? figure : { ...figure, isOfBuiltin: true }
  })
}
