/** Each limit of a rollback is real, and its steps lead back, on a standalone Apache server with data. */
import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { beforeAll, expect, test } from 'vitest'
import { rolloutOf } from '../../../src/advice/rollout/setting-rollout.ts'
import { CLEAN_STANDALONE, withLines } from '../../advice/lint/cases.ts'
import { Production } from '../../advice/lint/following/production.ts'
import { LiveApache } from '../../releases/live-apache.ts'
import { homeOf, RELEASE_3_9 } from '../../releases/releases.ts'

const OLD = CLEAN_STANDALONE.join('\n')
const NO_SNAPSHOTS = '100000'
let apache: LiveApache

beforeAll(async () => {
  apache = await LiveApache.find(homeOf(RELEASE_3_9))
})

function isUnsafeAfterwards(key: string, to: string): boolean | undefined {
  return rolloutOf(key, null, to).undo?.isUnsafeAfterwards
}

function openWith(line: string, snapCount = '20'): Promise<Production> {
  return Production.open(apache, withLines(CLEAN_STANDALONE, line).join('\n'), ({ properties }) => {
    properties['zookeeper.snapCount'] = snapCount
  })
}

test('after a large write, the old jute.maxbuffer stops the server, and its steps lead back', async () => {
  expect(isUnsafeAfterwards('jute.maxbuffer', '4194304')).toBe(true)
  await using production = await Production.open(apache, OLD, ({ properties }) => {
    properties['jute.maxbuffer'] = '4194304'
  })
  const restartWith = async (limit: string): Promise<void> => {
    production.properties['jute.maxbuffer'] = limit
    await production.restartEach()
  }
  await production.client.create('/large', Buffer.alloc(3_000_000))
  production.properties['jute.maxbuffer'] = '1048575'
  await production.expectRefusal(1)
  await restartWith('4194304')

  const back = rolloutOf('jute.maxbuffer', '4194304', '1048575')
  expect(back.kind === 'steps' && back.steps.join(' ')).toMatch(/Shrink or delete .* two new snapshots\. Set/)
  await production.client.delete('/large')
  await production.writeUntilNewSnapshots(Date.now())
  await production.writeUntilNewSnapshots(Date.now() + 500)
  await restartWith('1048575')
  await production.expectIntact()
})

test('after a TTL znode, the old extendedTypesEnabled loses it', async () => {
  expect(isUnsafeAfterwards('extendedTypesEnabled', 'true')).toBe(true)
  await using production = await openWith('extendedTypesEnabled=true')
  await production.client.create('/lease', '', { mode: 'persistentWithTtl', ttlMs: 3_600_000 })
  await production.writeUntilNewSnapshots(Date.now())
  production.text = OLD
  await production.restartEach()
  expect(await production.client.exists('/lease')).toBeNull()
})

test('after the end of a session, the old closeSessionTxn.enabled stops the server', async () => {
  expect(isUnsafeAfterwards('closeSessionTxn.enabled', 'false')).toBe(true)
  await using production = await openWith('closeSessionTxn.enabled=false', NO_SNAPSHOTS)
  await production.connect(false)
  production.text = OLD
  await production.expectRefusal(1)
})

test('after a start, the old digest.enabled stops the server', async () => {
  expect(isUnsafeAfterwards('digest.enabled', 'false')).toBe(true)
  await using production = await openWith('digest.enabled=false')
  production.text = OLD
  await production.expectRefusal(1)
})

test('without compression, the same release still reads its compressed snapshots', async () => {
  expect(isUnsafeAfterwards('snapshot.compression.method', 'gz')).toBe(false)
  await using production = await openWith('snapshot.compression.method=gz')
  await production.writeUntilNewSnapshots(Date.now())
  const files = readdirSync(join(production.path(1, production.value('dataDir') ?? ''), 'version-2'))
  expect(files.filter((name) => !name.endsWith('.gz'))).toEqual([])
  production.text = OLD
  await production.restartEach()
  await production.expectIntact()
})
