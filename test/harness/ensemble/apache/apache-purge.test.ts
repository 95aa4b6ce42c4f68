import { readdirSync } from 'node:fs'
import { dirname } from 'node:path'
import { gzipSync } from 'node:zlib'
import { expect, test } from 'vitest'
import { purgeApacheFiles } from '../../../../src/harness/ensemble/apache/apache-purge.ts'
import { written } from '../../../files/folder.ts'

/** @returns the files that stay */
async function purged(names: readonly string[], unfinished: readonly string[] = []): Promise<readonly string[]> {
  const contentOf = (name: string): Buffer => {
    const plain = Buffer.from('ZKSN with some znodes\0\0\0\x01/')
    const whole = name.endsWith('.gz') ? gzipSync(plain) : plain
    return unfinished.includes(name) ? whole.subarray(0, 20) : whole
  }
  const folder = dirname(written(Object.fromEntries(names.map((name) => [`version-2/${name}`, contentOf(name)]))))
  await purgeApacheFiles({ dataDir: dirname(folder), dataLogDir: null })
  return readdirSync(folder).toSorted()
}

test('keeps two snapshots, and every log that can have a later transaction', async () => {
  const kept = ['currentEpoch', 'log.100000001', 'log.102', 'log.f2', 'snapshot.100.gz', 'snapshot.100000005']
  expect(await purged([...kept, 'log.1', 'snapshot.0', 'snapshot.f0'])).toEqual(kept)
})

test.each(['', '.gz'])('keeps the last whole snapshot%s and its logs before unfinished ones', async (ending) => {
  const unfinished = [`snapshot.200${ending}`, `snapshot.300${ending}`]
  const kept = ['log.1', 'log.102', 'log.202', `snapshot.100${ending}`, ...unfinished]
  expect(await purged([...kept, 'snapshot.0'], unfinished)).toEqual(kept)
})

test('purges the logs in dataLogDir', async () => {
  const folderWith = (names: readonly string[]): string =>
    dirname(written(Object.fromEntries(names.map((name) => [`version-2/${name}`, 'ZKSN with some znodes\0\0\0\x01/']))))
  const snapshots = folderWith(['snapshot.0', 'snapshot.100', 'snapshot.200'])
  const logs = folderWith(['log.1', 'log.f2', 'log.102'])
  await purgeApacheFiles({ dataDir: dirname(snapshots), dataLogDir: dirname(logs) })
  expect(readdirSync(logs).toSorted()).toEqual(['log.102', 'log.f2'])
})
