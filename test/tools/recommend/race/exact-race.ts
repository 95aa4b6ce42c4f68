/** A race without a file, whose trials have only the objective. */
import { parseObjective } from '../../../../src/tools/recommend/facts/objective.ts'
import { RaceTests } from '../../../../src/tools/recommend/race/race-tests.ts'
import { Race } from '../../../../src/tools/recommend/race/race.ts'
import { searchCandidate } from '../../../../src/tools/recommend/search/wide-search.ts'
import type { Configuration } from '../../../../src/tools/recommend/space/configuration-space.ts'
import { CAPACITY } from '../../../../src/tools/recommend/trials/latency-metrics.ts'
import { TrialBudget } from '../../../../src/tools/recommend/trials/trial-budget.ts'
import { TrialLog, type RunTrial } from '../../../../src/tools/recommend/trials/trial-log.ts'

/** @param rateOf the throughput of a trial */
export function exactRace(
  start: Configuration,
  rateOf: (configuration: Configuration) => number,
  trials = 80,
  servers?: RunTrial['servers'],
) {
  const run: RunTrial = ({ configuration }) =>
    Promise.resolve({
      outcome: { kind: 'measured', metrics: { [CAPACITY]: rateOf(configuration) }, steady: true },
      startedAt: '',
      tookMs: 1,
    })
  const log = new TrialLog({ run: Object.assign(run, servers && { servers }) })
  const objective = parseObjective('throughput')
  const tests = new RaceTests({
    plan: null,
    start,
    objective,
    isStated: true,
    hasSlo: false,
    costs: [],
    opsPerSecond: null,
  })
  const race = new Race({
    log,
    tests,
    seed: 1,
    budget: new TrialBudget({ budget: { kind: 'trials', count: trials }, log, fixedCost: 1 }),
  })
  return {
    race,
    log,
    objective,
    changeOf: (key: string, to: string) => searchCandidate(key, { [key]: to }, start, () => undefined),
  }
}
