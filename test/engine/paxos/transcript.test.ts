/** Complete message transcripts for reviews: a protocol change appears as a text change. */
import { expect, test } from 'vitest'
import { Cluster } from './cluster.ts'

function leaderOf(cluster: Cluster): number {
  return [...cluster.replicas.keys()].find((id) => cluster.at(id).state === 'leading') ?? 0
}

async function matches(cluster: Cluster, name: string): Promise<void> {
  await expect(`${cluster.trace.join('\n')}\n`).toMatchFileSnapshot(`transcripts/${name}.txt`)
}

test('elects a leader among three empty replicas and chooses one command', async () => {
  const cluster = new Cluster([1, 2, 3])
  cluster.tick(4)
  cluster.propose('a')
  await matches(cluster, 'first-election-and-one-command')
})

test('recovers a command that only one follower accepted before the leader crashed', async () => {
  const cluster = new Cluster([1, 2, 3])
  cluster.tick(4)
  const leader = leaderOf(cluster)
  const [keeper, other] = [1, 2, 3].filter((id) => id !== leader)
  cluster.cut(leader, other ?? 0)
  cluster.trace.length = 0
  cluster.propose('a')
  cluster.crash(leader)
  cluster.heal()
  cluster.tick(12)
  expect(cluster.chosen(keeper ?? 0)).toContain('a')
  expect(cluster.chosen(other ?? 0)).toContain('a')
  await matches(cluster, 'takeover-recovers-an-accepted-command')
})

test('replaces the stale tail of a returning leader as a whole', async () => {
  const cluster = new Cluster([1, 2, 3])
  cluster.tick(4)
  const old = leaderOf(cluster)
  for (const other of [1, 2, 3].filter((id) => id !== old)) cluster.cut(old, other)
  cluster.propose('stale')
  for (const other of [1, 2, 3].filter((id) => id !== old)) {
    cluster.step(other, { kind: 'disconnected', peer: old })
  }
  cluster.tick(24)
  cluster.propose('kept')
  cluster.heal()
  cluster.trace.length = 0
  const leader = leaderOf(cluster)
  cluster.step(leader, { kind: 'connected', peer: old })
  cluster.settle()
  expect(cluster.chosen(old)).toEqual(cluster.chosen(leader))
  await matches(cluster, 'stale-tail-is-replaced')
})
