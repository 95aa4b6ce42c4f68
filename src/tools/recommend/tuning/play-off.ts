/**
 * Keeps a result from being clearly worse than a configuration that the search has measured. The model can misjudge a change, and a short
 * ablation can fail to confirm a real gain.
 */
import { Prng } from '../../../base/kernel/prng.ts'
import { objectiveValue } from '../objective.ts'
import { changedKeys } from '../space/configuration-space.ts'
import type { Configuration } from '../space/configuration-space.ts'
import { GAIN_MIN_LOG } from './ablation.ts'
import { measuredPairs, measuredValue } from './paired-trials.ts'
import { withNearValues, withRoundValues } from './reduction.ts'
import { changeVerdicts } from './tuning-result.ts'
import type { Candidate, Tuning } from './tuning-task.ts'

interface Rival {
  readonly configuration: Configuration
  /** The logarithm of the objective. */
  readonly value: number
}

/** A rival needs this lead in the trials so far, and half of it in the new pairs. */
const LEAD_LOG = Math.log(1.1)
/** With this lead it needs no new pairs. */
const CLEAR_LEAD_LOG = Math.log(1.4)
/** Round values may lose this much. */
const AS_GOOD_LOG = Math.log(1.05)
const PLAY_OFF_PAIRS = { min: 0, max: 2 } as const
/** Three pairs confirm the winner of the play-off against the start. */
const VALIDATION_TRIALS = 6

export async function playOff(tuning: Tuning, candidate: Candidate): Promise<Candidate> {
  const { space, budget, seed } = tuning
  const { configuration } = candidate
  const isAffordable = budget.leftForTests > VALIDATION_TRIALS
  if (trialValues(tuning, configuration).length === 0 && isAffordable) {
    await measuredValue(tuning, 'ablation', { configuration })
  }
  const own = meanOf(trialValues(tuning, configuration)) ?? tuning.model.mean(configuration)
  const rival = bestRival(tuning, own + LEAD_LOG)
  if (rival === null) return candidate
  const plain = await roundedIfAsGood(tuning, rival)
  // Against the start, the validation is the play-off.
  if (candidate.groups.length > 0 && rival.value - own < CLEAR_LEAD_LOG) {
    const pairs = await measuredPairs(tuning, {
      purpose: 'ablation',
      sides: [configuration, plain],
      count: budget.rounds(2, VALIDATION_TRIALS, PLAY_OFF_PAIRS),
      prng: new Prng(seed).fork('play-off'),
    })
    if ((meanOf(pairs.map(([one, other]) => other - one)) ?? Infinity) < LEAD_LOG / 2) return candidate
  }
  const keys = changedKeys(space.start, plain)
  const changes = [
    ...changeVerdicts('kept', keys, { start: space.start, changed: plain }),
    ...candidate.changes
      .filter(({ key }) => !keys.includes(key))
      .map((each) => ({ ...each, kind: 'put-back' as const })),
  ]
  return { configuration: plain, groups: [keys], changes, isSingle: true }
}

/** The model knows little around a rival, and the losses of several rounded values add up. So a trial decides. */
async function roundedIfAsGood(tuning: Tuning, rival: Rival): Promise<Configuration> {
  const configuration = withRoundValues(tuning, rival.configuration)
  if (changedKeys(rival.configuration, configuration).length === 0) return configuration
  const isAffordable = tuning.budget.leftForTests > VALIDATION_TRIALS
  const value = isAffordable ? await measuredValue(tuning, 'ablation', { configuration }) : null
  const isAsGood = value !== null && value >= rival.value - AS_GOOD_LOG
  return isAsGood ? configuration : withNearValues(tuning, rival.configuration)
}

/** The best configuration above `least`. As in the ablation, each further change must bring the minimum gain. */
function bestRival(tuning: Tuning, least: number): Rival | null {
  const { log, model } = tuning
  const rivals = log.records.flatMap(({ configuration }): readonly Rival[] => {
    const values = trialValues(tuning, configuration)
    const mean = meanOf(values)
    if (mean === null || mean < least || changeCount(tuning, configuration) === 0) return []
    // The best of many single trials is partly luck. The model discounts that, but it also flattens real peaks.
    const value = values.length > 1 ? mean : (mean + Math.min(mean, model.mean(configuration))) / 2
    return value < least ? [] : [{ configuration, value }]
  })
  const worth = (rival: Rival): number => rival.value - GAIN_MIN_LOG * changeCount(tuning, rival.configuration)
  return rivals.sort((one, other) => worth(other) - worth(one))[0] ?? null
}

/** All returns to a default are one change. */
function changeCount({ space }: Tuning, configuration: Configuration): number {
  const keys = changedKeys(space.start, configuration)
  const others = keys.filter((key) => configuration.get(key) !== space.fallbacks.get(key))
  return others.length + (others.length < keys.length ? 1 : 0)
}

/** Empty if one of its trials has failed. */
function trialValues({ log, objective }: Tuning, configuration: Configuration): readonly number[] {
  const outcomes = log.records
    .filter((record) => changedKeys(record.configuration, configuration).length === 0)
    .map(({ outcome }) => outcome)
  if (outcomes.some(({ kind }) => kind === 'failed')) return []
  return outcomes.flatMap((each) => (each.kind === 'measured' ? (objectiveValue(objective, each.metrics) ?? []) : []))
}

function meanOf(values: readonly number[]): number | null {
  return values.length === 0 ? null : values.reduce((sum, value) => sum + value, 0) / values.length
}
