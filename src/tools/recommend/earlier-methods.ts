/** How the releases with journals before version 4 tuned. Only a resumed search of theirs uses this file. */
import { changedKeys } from './space/configuration-space.ts'
import type { Configuration } from './space/configuration-space.ts'
import type { RunTrial } from './trial-log.ts'
import { testableChanges, withDefaults, withFewerChanges } from './tuning/reduction.ts'
import type { BlockOrder } from './tuning/trial-block.ts'
import { ABLATED_MAX, TrialBudget } from './tuning/trial-budget.ts'
import type { RoundLimits } from './tuning/trial-budget.ts'
import type { Candidate, Tuning, TuningMethod } from './tuning/tuning-task.ts'
import { CURRENT_METHOD } from './tuning/tuning.ts'
import type { JvmSharing } from './jvm-sharing.ts'

/** The releases with journals of version 2 could change only these settings in a warm JVM. */
const SHARED_IN_VERSION_2: readonly string[] = [
  'flushDelay',
  'maxWriteQueuePollTime',
  'maxBatchSize',
  'request_throttle_max_requests',
  'commitProcessor.maxReadBatchSize',
  'commitProcessor.maxCommitBatchSize',
]

interface EarlierJournal {
  readonly keepsBudget: boolean
  /** Version 2 on Apache ZooKeeper. */
  readonly keepsServers: boolean
}

export function earlierMethod({ keepsBudget, keepsServers }: EarlierJournal): TuningMethod {
  return {
    budgetOf: (input) => (keepsBudget ? new TrialBudget({ ...input, rehearsalMs: 0 }) : new ExceededBudget(input)),
    orderBlock: keepsServers ? sharingTogether : CURRENT_METHOD.orderBlock,
    winnerOf: (model) => model.winner,
    reduce: (tuning, winner, doesStartFail) => {
      const candidate = reducedToTestable(tuning, winner, doesStartFail)
      return { ...candidate, isSingle: keepsBudget && candidate.groups.length === 1 }
    },
    preferDefaults: (_, candidate) => Promise.resolve(candidate),
    playOff: (_, candidate) => Promise.resolve(candidate),
  }
}

export const JVMS_OF_VERSION_2: JvmSharing = {
  hasOneWarmup: false,
  failoversMax: 2,
  around: (run, jvms, start): RunTrial => {
    let previous = start
    return async (request) => {
      if (request.isFresh === true || !canShare(previous, request.configuration)) await jvms.renew()
      previous = request.configuration
      return await run(request)
    }
  },
}

/** Reverts every change that the budget cannot test alone, whatever its benefit. */
function reducedToTestable(tuning: Tuning, winner: Configuration, doesStartFail: boolean): Omit<Candidate, 'isSingle'> {
  const { space, model } = tuning
  const limits = { least: 0, most: testableChanges(tuning, doesStartFail), lossMaxLog: Infinity }
  const fewer = withFewerChanges(tuning, winner, doesStartFail, limits)
  const configuration = withDefaults(tuning, fewer.configuration, model.mean(winner))
  const groups = space.dependentGroups(changedKeys(space.start, configuration))
  return { configuration, groups, changes: fewer.putBack }
}

/** Counts short trials in part, and runs the least number of rounds of each step also beyond the budget. */
class ExceededBudget extends TrialBudget {
  override get fixedCost(): number {
    return this.input.fixedCost
  }

  override get limitMs(): number {
    const { budget } = this.input
    return budget.kind === 'trials' ? Infinity : budget.ms
  }

  override get afterTrialsMs(): number {
    return Infinity
  }

  override get hasPair(): boolean {
    return true
  }

  override rounds(trialsEach: number, reserved: number, limits: RoundLimits): number {
    return Math.max(limits.min, super.rounds(trialsEach, reserved, limits))
  }

  override testableChanges(): number {
    return ABLATED_MAX
  }
}

function canShare(one: Configuration, other: Configuration): boolean {
  return changedKeys(one, other).every((key) => SHARED_IN_VERSION_2.includes(key))
}

/**
 * Puts configurations that can share servers next to each other. A block with several sets of servers begins with new ones: otherwise the
 * differences between the blocks would not show how much servers differ by chance.
 */
const sharingTogether: BlockOrder = (shuffled) => {
  const groups: Configuration[][] = []
  for (const configuration of shuffled) {
    const group = groups.find(([first]) => first !== undefined && canShare(first, configuration))
    if (group === undefined) groups.push([configuration])
    else group.push(configuration)
  }
  return groups.flat().map((configuration, index) => ({ configuration, isFresh: index === 0 && groups.length > 1 }))
}
