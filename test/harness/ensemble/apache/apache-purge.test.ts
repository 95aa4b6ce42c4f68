import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { purgeApacheFiles } from '../../../../src/harness/ensemble/apache/apache-purge.ts'

test('keeps two snapshots, and every log that can have a later transaction', async () => {
  const dataDir = mkdtempSync(join(tmpdir(), 'purge-'))
  onTestFinished(() => rmSync(dataDir, { recursive: true }))
  const folder = join(dataDir, 'version-2')
  const kept = ['currentEpoch', 'log.100000001', 'log.102', 'log.f2', 'snapshot.100.gz', 'snapshot.100000005']
  mkdirSync(folder)
  for (const name of [...kept, 'log.1', 'snapshot.0', 'snapshot.f0']) writeFileSync(join(folder, name), '')
  await purgeApacheFiles({ dataDir, dataLogDir: null })
  expect(readdirSync(folder).toSorted()).toEqual(kept)
})
