import { ZktuneError } from '../../base/kernel/errors.ts'
import type { WaitOptions } from './all-serving.ts'
import type { LocalEnsemble } from './local-ensemble.ts'

const ELECTIONS_MAX = 5

/**
 * The highest id wins among equal servers, unless it starts too late. A restart of the leader repeats the election.
 *
 * @throws ZktuneError ServerFailed, Timeout or Interrupted, after it has stopped the ensemble
 */
export async function electLastVoter(ensemble: LocalEnsemble, voters: number, patience: WaitOptions): Promise<void> {
  const { control } = ensemble
  try {
    for (let election = 1; election <= ELECTIONS_MAX; election++) {
      const leader = (await ensemble.servers()).find(({ role }) => role === 'leader')
      if (leader === undefined || leader.id === voters) return
      await control.stop(leader.id)
      await control.start(leader.id, patience)
      await control.untilServing(patience)
    }
    throw new ZktuneError('ServerFailed', {
      where: `server ${voters}`,
      what: `it represents the production leader, but has lost ${ELECTIONS_MAX} elections`,
      mend: 'Check whether the machine is overloaded, or choose a hardware profile.',
    })
  } catch (error) {
    await ensemble[Symbol.asyncDispose]()
    throw error
  }
}
