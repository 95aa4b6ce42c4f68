/** One example of each kind of request that applications send. Each rejects unless the server does what it should. */
import type { ZnodeEvent } from '../../../protocol/client/watch-registry.ts'
import type { ZooKeeperClient } from '../../../protocol/client/zookeeper-client.ts'
import { ZooKeeperError } from '../../../protocol/client/zookeeper-error.ts'
import { Permission, type Acl } from '../../../protocol/wire/acl.ts'
import { WireError } from '../../../protocol/wire/wire-error.ts'
import type { ClientRequestName } from './request-names.ts'

/** All znodes of the examples are below this one. They stay, so that later snapshots and logs contain them. */
export const REQUESTS_ROOT = '/zktune-requests'

const PROTECTED = `${REQUESTS_ROOT}/protected`
const LARGE = `${REQUESTS_ROOT}/large`
const OWNER = 'owner'
/** No znode expires during a rehearsal. */
const TTL_MS = 24 * 3_600_000
const READABLE: Acl = { perms: Permission.read, scheme: 'world', id: 'anyone' }

export interface RequestContext {
  /** Connected to the server under test. */
  readonly client: ZooKeeperClient
  /** A path that no znode has. */
  readonly path: string
  /** A further session on that server, which goes to another server when it reconnects. */
  readonly openMoving: () => ZooKeeperClient
  /** The largest value that the old deployment accepts. */
  readonly largeValue: Uint8Array
}

/** The server has answered, but not as it should. */
export class WrongAnswer extends Error {}

export const EXAMPLES: Readonly<Record<ClientRequestName, (context: RequestContext) => Promise<void>>> = {
  'ephemeral-znodes': async ({ client, path }) => {
    const { stat } = await client.create2(path, '', { mode: 'ephemeral' })
    expect(stat.ephemeralOwner === client.sessionId, 'the znode does not belong to its session')
    await client.create(`${path}-`, '', { mode: 'ephemeralSequential' })
  },
  'sequential-znodes': async ({ client, path }) => {
    const first = await client.create(`${path}-`, '', { mode: 'persistentSequential' })
    const second = await client.create(`${path}-`, '', { mode: 'persistentSequential' })
    expect(first < second, 'the numbers do not increase')
  },
  'container-znodes': async ({ client, path }) => {
    await client.create(path, '', { mode: 'container' })
    await client.create(`${path}/child`)
  },
  'ttl-znodes': async ({ client, path }) => {
    await client.create(path, '', { mode: 'persistentWithTtl', ttlMs: TTL_MS })
    await client.create(`${path}-`, '', { mode: 'persistentSequentialWithTtl', ttlMs: TTL_MS })
  },
  multi: async ({ client, path }) => {
    const child = `${path}/child`
    await client.transaction().create(path).create(child).check(path, 0).setData(path, 'set').delete(child).commit()
    await refused(client.transaction().create(child).check(path, 0).commit(), WireError.badVersion)
    expect((await client.exists(child)) === null, 'a part of a failed transaction was applied')
  },
  queries: async ({ client, path }) => {
    await client.create(path)
    expect((await client.getAllChildrenNumber(path)) === 0, 'getAllChildrenNumber counts wrongly')
    await client.getEphemerals(path)
  },
  watches: async ({ client, path }) => {
    const events = new Events(client)
    await client.exists(path, { watch: events.add })
    await client.create(path)
    await client.getChildren2(path, { watch: events.add })
    await client.create(`${path}/child`)
    await client.getData(`${path}/child`, { watch: events.add })
    await client.setData(`${path}/child`, 'set')
    await client.exists(`${path}/child`, { watch: events.add })
    await client.delete(`${path}/child`)
    await events.expect('nodeCreated', 'nodeChildrenChanged', 'nodeDataChanged', 'nodeDeleted')
  },
  'persistent-watches': async ({ client, path }) => {
    const plain = new Events(client)
    await client.addWatch(path, plain.add)
    await client.create(path)
    await client.setData(path, 'set')
    await plain.expect('nodeCreated', 'nodeDataChanged')
    const recursive = new Events(client)
    await client.addWatch(`${path}-tree`, recursive.add, { recursive: true })
    await client.create(`${path}-tree`)
    await client.create(`${path}-tree/child`)
    await recursive.expect('nodeCreated', 'nodeCreated')
  },
  'remove-watches': async ({ client, path }) => {
    await client.create(path)
    await client.getData(path, { watch: true })
    await client.removeWatches(path, 'data')
    await refused(client.removeWatches(path, 'data'), WireError.noWatcher)
  },
  acls: async ({ client, path }) => {
    await client.create(path)
    await client.setACL(path, [READABLE, { perms: Permission.write, scheme: 'ip', id: '127.0.0.1' }])
    await client.setData(path, 'set')
    await refused(client.create(`${path}/child`), WireError.noAuth)
  },
  // The old deployment creates the znode, so its ACL has the hash of that deployment.
  'digest-logins': async ({ client }) => {
    await client.addAuth('digest', `${OWNER}:rehearsal`)
    if ((await client.exists(PROTECTED)) === null) {
      await client.create(PROTECTED, '', { acl: [READABLE, { perms: Permission.all, scheme: 'auth', id: '' }] })
      const { acl } = await client.getACL(PROTECTED)
      await client.setACL(PROTECTED, [READABLE, ...acl.filter(({ id }) => id.startsWith(`${OWNER}:`))])
    }
    await client.setData(PROTECTED, 'set')
  },
  'session-moves': async ({ openMoving }) => {
    const client = openMoving()
    await client.exists(REQUESTS_ROOT)
    client.reconnect()
    await client.exists(REQUESTS_ROOT)
  },
  'large-values': async ({ client, largeValue }) => {
    if ((await client.exists(LARGE)) === null) await client.create(LARGE)
    await client.setData(LARGE, largeValue)
    expect((await client.getData(LARGE)).data?.equals(largeValue) === true, 'the value has changed')
  },
}

/** The events of some watches. */
class Events {
  readonly #client: ZooKeeperClient
  readonly #kinds: string[] = []

  constructor(client: ZooKeeperClient) {
    this.#client = client
  }

  readonly add = ({ kind }: ZnodeEvent): void => {
    this.#kinds.push(kind)
  }

  /** A server sends an event before the answer to any later request. */
  async expect(...kinds: readonly ZnodeEvent['kind'][]): Promise<void> {
    await this.#client.exists(REQUESTS_ROOT)
    expect(this.#kinds.join() === kinds.join(), `the events are [${this.#kinds.join(', ')}], not [${kinds.join(', ')}]`)
  }
}

function expect(isRight: boolean, what: string): void {
  if (!isRight) throw new WrongAnswer(what)
}

async function refused(request: Promise<unknown>, code: number): Promise<void> {
  try {
    await request
  } catch (error) {
    if (error instanceof ZooKeeperError && error.code === code) return
    throw error
  }
  throw new WrongAnswer('the server accepted a request that it must refuse')
}
