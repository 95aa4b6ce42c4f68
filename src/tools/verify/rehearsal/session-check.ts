import { untilAborted } from '../../../base/io/until-aborted.ts'
import type { ZooKeeperClient } from '../../../protocol/client/zookeeper-client.ts'
import { ZooKeeperError } from '../../../protocol/client/zookeeper-error.ts'
import { openClient, PATIENT_TIMEOUT_MS, type ClientTarget } from '../session-client.ts'
import { ROOT } from '../verify-session.ts'
import { REQUESTS_ROOT } from './client-requests.ts'
import { lastFailure, nullIfExpected, type Patience } from './patience.ts'
import type { StepProblem } from './rehearsal.ts'
import type { Scene } from './scene.ts'
import type { TestClients } from './test-clients.ts'

const CLOSE = { deadlineMs: 2_000 }

/** Checks that new sessions, and one that is older than the step, work on each server that has clients. */
export class SessionCheck {
  readonly #clients: TestClients
  readonly #patience: Patience
  /** It owns an ephemeral znode, as the holder of a lock does. Null: the next check opens it. */
  #old: { readonly client: ZooKeeperClient; readonly path: string } | null = null

  constructor({ clients, patience }: Scene) {
    this.#clients = clients
    this.#patience = patience
  }

  async problem(mayExpire: boolean): Promise<StepProblem | null> {
    const addresses = [...this.#clients.reachable()]
    const problems = await Promise.all(addresses.map(([id, address]) => this.#newSessionProblem(id, address)))
    let problem = problems.find((each) => each !== null) ?? null
    for (const [id, address] of addresses) problem ??= await this.#oldSessionProblem(id, address)
    if (problem?.kind === 'session-expired') await this.endOldSession()
    if (problem !== null && !(mayExpire && problem.kind === 'session-expired')) return problem
    if (this.#old === null && addresses.length > 0) await this.#openOldSession()
    return null
  }

  /** For clients that restart. */
  async endOldSession(): Promise<void> {
    await this.#old?.client.close(CLOSE)
    this.#old = null
  }

  async #newSessionProblem(id: number, hosts: string): Promise<StepProblem | null> {
    let hasData = true
    const why = await failureOfSession({ hosts, access: this.#clients.access }, this.#patience, async (client) => {
      await client.sync('/')
      hasData = (await client.exists(ROOT)) !== null
      if (hasData) await readAndWrite(client)
    })
    if (!hasData) return { kind: 'lost-data', what: `server ${id} serves a tree without the znodes of the clients` }
    if (why === null) return null
    return {
      kind: 'clients-cut-off',
      what: `a new session cannot use server ${id}${this.#clients.whyCutOff(id) || ` (${why})`}`,
    }
  }

  async #oldSessionProblem(id: number, address: string): Promise<StepProblem | null> {
    if (this.#old === null) return null
    const { client, path } = this.#old
    const hasExpired = (): boolean => client.state === 'expired'
    const visit = async (signal: AbortSignal): Promise<void> => {
      for (;;) {
        await client.connected({ signal })
        // The leader learns the new owner of the session before the next move.
        await client.setData(path, '')
        if (client.server === address || signal.aborted) return
        client.reconnect()
      }
    }
    const why = await lastFailure(this.#patience, (limit) => (hasExpired() ? null : failureOf(visit(limit), limit)))
    if (hasExpired())
      return {
        kind: 'session-expired',
        what: 'a session with an ephemeral znode expired, and the plan does not say so',
      }
    return why === null ? null : { kind: 'clients-cut-off', what: `an older session cannot use server ${id} (${why})` }
  }

  /** Servers with local sessions alone have no ephemeral znodes, and no session outlives a restart there. */
  async #openOldSession(): Promise<void> {
    const { hosts, access } = this.#clients.target
    const client = openClient(hosts, access, PATIENT_TIMEOUT_MS, { hostOrder: 'given' })
    const created = client.create(`${REQUESTS_ROOT}/old-session-`, '', { mode: 'ephemeralSequential' })
    const path = await untilAborted(created, this.#patience.signal).catch(nullIfExpected)
    if (path === null) await client.close(CLOSE)
    else this.#old = { client, path }
  }
}

/** A server that requires a login accepts the session and refuses its requests, so connecting is not enough. */
export async function readAndWrite(client: ZooKeeperClient): Promise<void> {
  await Promise.all([client.getData(ROOT), client.setData(ROOT, '')])
}

/** Tries the work in new sessions until it succeeds. @returns null, or the error */
export function failureOfSession(
  { hosts, access }: ClientTarget,
  patience: Patience,
  work: (client: ZooKeeperClient) => Promise<unknown>,
): Promise<string | null> {
  return lastFailure(patience, async (limit) => {
    const client = openClient(hosts, access, PATIENT_TIMEOUT_MS)
    try {
      return await failureOf(work(client), limit)
    } finally {
      await client.close(CLOSE)
    }
  })
}

async function failureOf(work: Promise<unknown>, limit: AbortSignal): Promise<string | null> {
  const outcome = work.then(() => 'done')
  try {
    return (await untilAborted(outcome, limit)) === 'done' ? null : 'no answer'
  } catch (error) {
    if (error instanceof ZooKeeperError) return `${error.operation}: ${error.codeName}`
    return nullIfExpected(error) ?? 'no answer'
  }
}
