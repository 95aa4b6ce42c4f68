import { ZktuneError } from '../../base/kernel/errors.ts'
import { clientCount } from '../../config/production/derived-figures.ts'
import type { Production } from '../../config/production/production.ts'
import { estimatedLoad } from '../../plan/workload/load/estimated-load.ts'
import { modelEntries, within } from '../../plan/workload/load/load-model.ts'
import { WORKLOAD_LIMITS } from '../../plan/profiles/profile.ts'
import type { CountedWorkload } from '../../report/workload/counted-workload-text.ts'
import type { CounterReadings } from '../plan/read-servers.ts'

/**
 * The load of `--from` as a profile, which also has the tree and the clients.
 *
 * @throws ZktuneError NotSupported when no server counts reads and writes, CannotConnect without requests
 */
export function countedWorkload(
  connect: string,
  production: Production,
  { seconds, later }: CounterReadings,
): CountedWorkload {
  const { readsPerSecond, writesPerSecond, watches } = production
  if (readsPerSecond === undefined || writesPerSecond === undefined) {
    throw new ZktuneError('NotSupported', {
      where: connect,
      what: 'no server reports how many reads and writes it has processed',
      mend: 'Allow mntr with 4lw.commands.whitelist (from release 3.6 on), or use zktune record.',
    })
  }
  const model = estimatedLoad(production)
  if (model === null) {
    const mend = 'Choose a longer --duration, or a time at which clients are active.'
    throw new ZktuneError('CannotConnect', { where: connect, what: 'the servers processed no request', mend })
  }
  const { tree } = model
  const serverCount = later.filter((counters) => counters !== null).length
  return {
    seconds,
    readsPerSecond: readsPerSecond.value,
    writesPerSecond: writesPerSecond.value,
    profile: {
      ...modelEntries({ ...model, sessions: Math.max(1, clientCount(production) ?? model.sessions) }),
      ...(tree && { valueSize: `${tree.valueBytes}B`, keys: within(tree.znodes, 1, WORKLOAD_LIMITS.keyCount.max) }),
      ...(watches && watches.value > 0 && { watches: Math.min(watches.value, WORKLOAD_LIMITS.watches.max) }),
    },
    hasSizes: production.sentBytesPerSecond !== undefined || production.readBytes !== undefined,
    serverCount,
    silentServerCount: later.length - serverCount,
  }
}
