/** The paired trials of a recommendation, as an experiment. */
import type { Prng } from '../../../../base/kernel/prng.ts'
import { costNamed } from '../../../../harness/measure/costs/cost-metrics.ts'
import { thisMachine } from '../../../../harness/measure/machine/machine-check.ts'
import { Experiment, type Block } from '../../../experiment/experiment.ts'
import { runExperiment } from '../../../experiment/run-experiment.ts'
import type { LoggedTrial, TrialRequest } from '../../trials/logged-trial.ts'
import type { TrialLog } from '../../trials/trial-log.ts'

type Pairs<Side> = Pick<Experiment<Side, LoggedTrial>, 'blocks' | 'conditionsOf'>

interface PairsTask<Side> {
  readonly sides: readonly Side[]
  readonly requestOf: (side: Side) => TrialRequest
  readonly order: Prng
  /** @returns the sides of the next block; none ends the trials */
  readonly nextSides: (soFar: Pairs<Side>) => readonly Side[]
  readonly onBlock?: (block: Block<Side, LoggedTrial>, soFar: Pairs<Side>) => void
  /** Default true. */
  readonly maySlice?: boolean
}

export async function runPairs<Side>(source: TrialLog, task: PairsTask<Side>): Promise<Pairs<Side>> {
  const { sides, requestOf, order, nextSides, onBlock, maySlice = true } = task
  const { servers } = source
  const setups = sides.flatMap((side) => servers?.setupOf(requestOf(side)) ?? [])
  await servers?.keepOnly?.(setups.map(({ plan }) => plan))
  const experiment = new Experiment<Side, LoggedTrial>({
    sides,
    order,
    maySlice,
    knownLatencyMs: Math.max(0, ...sides.map((side) => source.latencyMsOf(requestOf(side)))),
    plans: setups.length === sides.length ? setups.map(({ plan }) => plan) : [],
    metrics: setups.flatMap(({ costs }) => costs.map(costNamed)),
    machine: thisMachine(),
    servers: servers?.kind ?? 'new',
    rule: (soFar) => ({ sides: nextSides(soFar) }),
  })
  await runExperiment(experiment, {
    disturbances: servers?.disturbances,
    onTrials: (round) => source.beginRound(round.map(requestOf)),
    measure: (side, place) =>
      source.trial(requestOf(side), {
        ...place,
        jvms: experiment.jvmsOf(side, place.block),
        trialOf: (plan) => experiment.method.trialOf(plan, place),
      }),
    onBlock: (block) => onBlock?.(block, experiment),
    onVoid: (block) => source.discard([...block.values()].filter((trial) => trial !== null)),
  })
  return experiment
}
