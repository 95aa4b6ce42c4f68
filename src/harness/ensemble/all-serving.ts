/** Waits until started servers serve clients. */
import { setTimeout as delay } from 'node:timers/promises'
import { untilAborted } from '../../base/io/until-aborted.ts'
import { ZktuneError } from '../../base/kernel/errors.ts'
import { isSilentLeader } from './apache/silent-leader.ts'
import { askServer, parseRole, isNotServing, LOCAL_ASK_TIMEOUT_MS } from './four-letter-word.ts'
import type { LocalServer } from './local-server.ts'
import { tailOf, portConflict } from './local-process.ts'

const ROLE_POLL_MS = 20

/** Most servers serve with the same settings, so another start may succeed. */
export class LateMinority extends ZktuneError {}

/** How long to wait, and a signal to stop waiting. */
export interface WaitOptions {
  readonly timeoutMs: number
  readonly signal?: AbortSignal | undefined
}

/**
 * Resolves when all servers serve at the same time. Rejects when one of them ends, at the timeout, or when the signal
 * aborts.
 */
export async function allServing(servers: readonly LocalServer[], { timeoutMs, signal }: WaitOptions): Promise<void> {
  let waiting = servers
  const all = async (): Promise<void> => {
    await Promise.all(
      servers.map(async (server) => {
        await server.process.serving
        waiting = waiting.filter((each) => each !== server)
      }),
    )
    // A server that starts a moment after the first election may become leader instead. The others stop serving until
    // it does.
    while ((waiting = await unsettled(servers)).length > 0) await delay(ROLE_POLL_MS)
  }
  let deadline: NodeJS.Timeout | undefined
  const late = new Promise<never>((_, reject) => {
    deadline = setTimeout(() => reject(notReady(waiting, servers, timeoutMs)), timeoutMs)
  })
  try {
    const work = Promise.race([all(), late])
    if ((await (signal ? untilAborted(work, signal) : work)) === null) throw interrupted()
  } finally {
    clearTimeout(deadline)
  }
}

/**
 * @returns servers that are not serving, and all leaders while there is more than one: all but one of them are about to
 * step down
 */
async function unsettled(servers: readonly LocalServer[]): Promise<readonly LocalServer[]> {
  const requests = servers.map(async (server) => {
    const address = { host: server.host, port: server.clientPort }
    const answer = await askServer(address, 'srvr', LOCAL_ASK_TIMEOUT_MS, server.tls).catch(() => '')
    const isLeader = isNotServing(answer) ? await isSilentLeader(server.paths) : parseRole(answer) === 'leader'
    return { server, isLeader, isDown: isNotServing(answer) && !isLeader }
  })
  const answers = await Promise.all(requests)
  const down = answers.filter(({ isDown }) => isDown)
  const leaders = answers.filter(({ isLeader }) => isLeader)
  return [...down, ...(leaders.length > 1 ? leaders : [])].map(({ server }) => server)
}

function notReady(waiting: readonly LocalServer[], all: readonly LocalServer[], timeoutMs: number): ZktuneError {
  // A leader that cannot open its quorum port keeps running.
  const [conflict] = waiting.flatMap(({ paths }) => portConflict(paths) ?? [])
  if (conflict !== undefined) return conflict
  const Failure = 2 * waiting.length < all.length ? LateMinority : ZktuneError
  const ids = waiting.map(({ paths }) => paths.id).join(', ')
  const first = waiting[0]
  const tail = first === undefined ? '' : tailOf(first.paths.output)
  return new Failure('Timeout', {
    where: waiting.length === 1 ? `server ${ids}` : `servers ${ids}`,
    what: `not serving after ${timeoutMs} ms${tail === '' ? '' : `; last output of server ${first?.paths.id}:\n${tail}\n`}`,
    mend: 'Check the output of the servers, and whether the machine is overloaded.',
  })
}

export function interrupted(): ZktuneError {
  return new ZktuneError('Interrupted', {
    where: 'ensemble',
    what: 'startup was interrupted',
    mend: 'Start the ensemble again.',
  })
}
