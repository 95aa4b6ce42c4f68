import { Prng } from '../../../src/base/kernel/prng.ts'
import { Secret } from '../../../src/base/kernel/secret.ts'
import { ALL_KNOWN } from '../../../src/config/catalogue/knowledge.ts'
import { ProfileLibrary } from '../../../src/plan/profiles/library.ts'
import { planOf } from '../../../src/plan/assembly/plan-of.ts'
import type { RunPlan } from '../../../src/plan/model/plan.ts'
import { speedVerdict } from '../../../src/report/recommend/published/speed-verdict.ts'
import { isMade } from '../../../src/tools/recommend/race/cost-rule.ts'
import { madeSettings } from '../../../src/tools/recommend/race/race-result.ts'
import { configurationWith } from '../../../src/tools/recommend/trials/configured-plan.ts'
import { parseObjective } from '../../../src/tools/recommend/facts/objective.ts'
import { runRace } from '../../../src/tools/recommend/run/run-race.ts'
import { normal } from '../../../src/tools/recommend/search/coded-space.ts'
import { ConfigurationSpace, type Configuration } from '../../../src/tools/recommend/space/configuration-space.ts'
import { searchSpaceOf } from '../../../src/tools/recommend/space/search-space.ts'
import type { LoggedTrial, TrialOutcome } from '../../../src/tools/recommend/trials/logged-trial.ts'
import { TrialLog } from '../../../src/tools/recommend/trials/trial-log.ts'
import { roundsOf } from './journal-in-memory.ts'
import { shippedProfiles } from '../../plan/shipped-profiles.ts'
import { DEFAULT_SPACE_OPTIONS } from './space/default-options.ts'

const library = new ProfileLibrary(shippedProfiles())

/** @param text of a zoo.cfg; without server lines, it has three servers */
export function planWith(text: string, engine = 'builtin'): RunPlan {
  const profiles = [
    { flag: '--workload', profile: 'write-heavy' } as const,
    ...(text.includes('server.') ? [] : [{ flag: '--profile', profile: 'small-cluster' } as const]),
  ]
  const plan = planOf({
    library,
    profiles,
    config: { file: 'zoo.cfg', knowledge: ALL_KNOWN, text: new Secret(text) },
    flags: { closed: true, ...(engine === 'builtin' ? {} : { engine }) },
    freshSeed: 1,
  })
  const named = profiles.flatMap(({ flag, profile }) => (flag === '--profile' ? profile : []))
  return { ...plan, named: { config: 'zoo.cfg', profiles: named, workload: 'write-heavy' } }
}

/** Simulated trials stand for the user's own servers. With the name of a file, a gain of the built-in engine would need --accept. */
export function onOwnServers(plan: RunPlan): RunPlan {
  return plan.engine === 'builtin' && plan.named ? { ...plan, named: { ...plan.named, config: null } } : plan
}

/** A simulated ensemble: small batches and frequent snapshots reduce the throughput, and it fails with globalOutstandingLimit below 3. */
export function outcomeOf(configuration: Configuration, prng: Prng, fraction: number): TrialOutcome {
  const number = (key: string): number => Number(configuration.get(key))
  const batch = number('maxBatchSize') === 0 ? 10_000 : number('maxBatchSize')
  if (number('globalOutstandingLimit') < 3)
    return { kind: 'failed', why: 'crashed', what: 'a server exited', metrics: null }
  const log =
    9 +
    0.35 * Math.log(Math.min(batch, 500) / 500) +
    0.2 * Math.log(Math.min(number('snapCount'), 60_000) / 60_000) -
    0.01 * Math.abs(number('flushDelay'))
  const seen = Math.exp(log + (0.04 * normal(prng)) / Math.sqrt(fraction))
  return { kind: 'measured', metrics: { 'all.opsPerSecond': seen }, steady: true }
}

interface SyntheticOptions {
  readonly seed?: number
  readonly trials?: number
  /** Instead of a number of trials. */
  readonly budgetMs?: number
  /** It gets the new entries. */
  readonly journal?: object[]
  /** Receives each trial that was not taken from the journal. */
  readonly kept?: LoggedTrial[]
  /** Number of the trial that fails with an unexpected error. */
  readonly dieIn?: number
  readonly outcome?: typeof outcomeOf
  /** Tries all searched settings at their defaults, as the command does. */
  readonly triesDefaults?: boolean

  readonly fixedCost?: number
  /** With warm JVMs: the durations of the first trials. The others take 10 s, as expected. */
  readonly firstTrialsMs?: readonly number[]
  /** Default: the usual knobs of the built-in engine. */
  readonly space?: ConfigurationSpace
}

export async function tuned(text: string, options: SyntheticOptions = {}) {
  const {
    seed = 1,
    trials = 60,
    budgetMs,
    journal = [],
    kept = [],
    dieIn,
    outcome = outcomeOf,
    triesDefaults = false,
    fixedCost = 0.3,
  } = options
  const space = options.space ?? new ConfigurationSpace(searchSpaceOf(planWith(text), DEFAULT_SPACE_OPTIONS, 2))
  const log = new TrialLog({
    rounds: roundsOf(journal),
    onRecord: (record, isReplayed) => void (isReplayed || kept.push(record)),
    run: ({ configuration, fraction, number }) => {
      if (number === dieIn) return Promise.reject(new Error('killed'))
      const ended = outcome(configuration, new Prng(seed).fork(`noise ${number}`), fraction)
      const tookMs = options.firstTrialsMs?.[number - 1] ?? 10_000
      return Promise.resolve({ outcome: ended, startedAt: '2026-11-22T00:00:00Z', tookMs })
    },
  })
  const objective = parseObjective('throughput')
  const race = await runRace({
    plan: null,
    space,
    objective,
    budget: budgetMs === undefined ? { kind: 'trials', count: trials } : { kind: 'time', ms: budgetMs },
    seed,
    proposals: triesDefaults ? [space.fallbacks] : [],

    fixedCost,
    laterTrialMs: options.firstTrialsMs && 10_000,
    log,
  })
  return {
    verdict: speedVerdict({ race, objective }, race.rows.filter(isMade)),
    made: madeSettings(race),
    rows: race.rows,
    start: race.start,
    recommended: configurationWith(race.start, madeSettings(race)),
    records: race.trials,
  }
}
