import type { ChangingOptions } from '../../../harness/ensemble/changing/changing-ensemble.ts'
import { ChangingEnsemble } from '../../../harness/ensemble/changing/changing-ensemble.ts'
import type { ClientTarget } from '../session-client.ts'
import type { PlannedChange } from './planned-change.ts'
import { TestClients } from './test-clients.ts'
import type { TestEnsemble, TestServer } from './test-servers.ts'

/** The servers of one side of a change, on which failures are caused. */
export interface SideServers {
  readonly servers: TestEnsemble
  /** By id, the way of a client that has everything that the server can ask for. */
  readonly targets: ReadonlyMap<number, ClientTarget>
}

/** @throws ZktuneError when the servers do not start */
export async function startSide(
  change: PlannedChange,
  first: readonly TestServer[],
  options: Pick<ChangingOptions<TestServer>, 'startsQuickly' | 'signal' | 'onServerExit'>,
): Promise<SideServers> {
  const plan = first[0]?.plan ?? change.before.plan
  const servers = await ChangingEnsemble.open({ plan, first, later: [], keep: false, ...options })
  try {
    const clients = new TestClients(servers, change)
    const targets = new Map<number, ClientTarget>()
    for (const setup of first) targets.set(setup.id, await clients.fullTarget(setup, false))
    return { servers, targets }
  } catch (error) {
    await servers[Symbol.asyncDispose]()
    throw error
  }
}
