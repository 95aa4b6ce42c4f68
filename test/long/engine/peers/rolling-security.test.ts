import { expect, test } from 'vitest'
import type { ZooKeeperClient } from '../../../../src/index.ts'
import { PeerEnsemble, peerIdentity, until, type PeerLines, type PeerMember } from '../../../support/peer-ensemble.ts'

/** The steps in which Apache's administrator's guide changes a running ensemble to TLS. */
const TLS_STEPS: readonly PeerLines[] = [
  { sslQuorum: 'false', portUnification: 'true' },
  { sslQuorum: 'true', portUnification: 'true' },
  { sslQuorum: 'true', portUnification: 'false' },
]

/** The same for SASL. */
const SASL_STEPS: readonly PeerLines[] = [
  { 'quorum.auth.enableSasl': 'true' },
  { 'quorum.auth.enableSasl': 'true', 'quorum.auth.learnerRequireSasl': 'true' },
  {
    'quorum.auth.enableSasl': 'true',
    'quorum.auth.learnerRequireSasl': 'true',
    'quorum.auth.serverRequireSasl': 'true',
  },
]

function loginLines(member: PeerMember): PeerLines {
  const module = 'org.apache.zookeeper.server.auth.DigestLoginModule required'
  const text = `QuorumServer { ${module} user_zk="pw"; }; QuorumLearner { ${module} username="zk" password="pw"; };`
  return { 'java.security.auth.login.config': member.file('jaas.conf', text) }
}

/** Writes one znode after the other until it is stopped. */
class Writer {
  acknowledged = 0
  isStopped = false
  readonly #client: ZooKeeperClient
  readonly ended: Promise<void>

  constructor(client: ZooKeeperClient) {
    this.#client = client
    this.ended = this.#write()
  }

  async #write(): Promise<void> {
    for (let next = 0; !this.isStopped; next++) {
      try {
        await this.#client.create(`/${next}`)
        this.acknowledged++
      } catch {
        // The client's server was restarted. The write may have happened or not.
        await new Promise((resolve) => setTimeout(resolve, 5))
      }
    }
  }
}

const identities = await Promise.all([1, 2, 3].map((id) => peerIdentity(id)))

test.each([
  ['TLS', TLS_STEPS, (member: PeerMember) => member.storeLines(identities[member.id - 1] ?? raise())],
  ['SASL', SASL_STEPS, (member: PeerMember) => loginLines(member)],
] as const)('a running ensemble changes to %s and back, one server at a time', async (_name, steps, filesOf) => {
  await using ensemble = await PeerEnsemble.make(3)
  const files = ensemble.members.map((member) => filesOf(member))
  for (const member of ensemble.members) await member.start()
  await ensemble.serving()

  for (const step of [...steps, ...steps.slice(0, 2).reverse(), {}]) {
    for (const [index, member] of ensemble.members.entries()) {
      const others = ensemble.members.filter((other) => other !== member)
      await using client = await ensemble.connect(others)
      const writer = new Writer(client)
      await member.stop()
      const before = writer.acknowledged
      // The other two elect a leader if necessary, and accept writes without this server.
      await until('writes without the server', () => writer.acknowledged > before + 10)
      await member.start({ ...files[index], ...step })
      await ensemble.serving()
      const after = writer.acknowledged
      await until('writes with the server', () => writer.acknowledged > after + 10)
      writer.isStopped = true
      await writer.ended
      const { numChildren } = (await client.exists('/')) ?? raise()
      expect(numChildren).toBeGreaterThanOrEqual(writer.acknowledged)
      for (const { path } of (await client.getChildren('/')).map((name) => ({ path: `/${name}` }))) {
        if (path !== '/zookeeper') await client.delete(path)
      }
    }
  }
  const notes = ensemble.members.flatMap((member) => member.notes)
  expect(
    notes.filter((note) => /refused|does not speak TLS|logged in|logs in|cannot connect|closed a peer/.test(note)),
  ).toEqual([])
})

function raise(): never {
  throw new Error('expected element is missing')
}
