import { numberOf, type Counters } from '../../harness/ensemble/server-figures.ts'
import { ZktuneError } from '../../base/kernel/errors.ts'
import { STATE_LIMITS } from '../../config/profile/server-state.ts'
import type { CountedWorkload } from '../../report/workload/counted-workload-text.ts'
import type { CounterReadings } from '../plan/read-servers.ts'

/**
 * The requests between two readings of the counters.
 *
 * @throws ZktuneError NotSupported when no server counts reads and writes, CannotConnect without requests
 */
export function countedWorkload(connect: string, { seconds, earlier, later }: CounterReadings): CountedWorkload {
  const pairs = earlier.flatMap((before, index) => {
    const after = later[index] ?? null
    return before === null || after === null || countOf(after, 'readlatency') === null ? [] : [{ before, after }]
  })
  if (pairs.length === 0) {
    throw new ZktuneError('NotSupported', {
      where: connect,
      what: 'no server tells how many reads and writes it has processed',
      mend: 'Allow mntr with 4lw.commands.whitelist (from release 3.6 on), or use zktune record.',
    })
  }
  const increase = (read: (counters: Counters) => number | null): number =>
    pairs.reduce((sum, { before, after }) => sum + Math.max(0, (read(after) ?? 0) - (read(before) ?? 0)), 0)
  const most = (key: string): number => Math.max(0, ...pairs.map(({ after }) => numberOf(after, key) ?? 0))
  const reads = increase((each) => countOf(each, 'readlatency'))
  const writes = increase((each) => countOf(each, 'updatelatency'))
  if (reads + writes === 0) {
    const mend = 'Choose a longer --duration, or a time at which clients are active.'
    throw new ZktuneError('CannotConnect', { where: connect, what: 'the servers processed no request', mend })
  }
  // A client that returns to its session also asks for a connection.
  const opened = Math.max(
    0,
    increase((each) => numberOf(each, 'connection_request_count')) -
      increase((each) => numberOf(each, 'connection_revalidate_count')),
  )
  const watches = pairs.reduce((sum, { after }) => sum + (numberOf(after, 'watch_count') ?? 0), 0)
  const znodes = most('znode_count')
  return {
    seconds,
    reads,
    writes,
    openedSessions: Math.min(opened, writes / 2),
    // Every server knows all sessions, but only its own connections.
    sessions: most('global_sessions') || pairs.reduce((sum, { after }) => sum + connectionsOf(after), 0),
    znodes,
    watches: Math.min(watches, STATE_LIMITS.watches),
    meanZnodeBytes: znodes === 0 ? 0 : most('approximate_data_size') / znodes,
    serverCount: pairs.length,
    silentServerCount: earlier.length - pairs.length,
  }
}

function countOf(counters: Counters, name: string): number | null {
  return numberOf(counters, `cnt_${name}`)
}

function connectionsOf(counters: Counters): number {
  return numberOf(counters, 'num_alive_connections') ?? 0
}
