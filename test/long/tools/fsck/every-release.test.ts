import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { DAMAGES } from '../../../tools/fsck/damages.ts'
import { wrongPredictions } from '../../../tools/fsck/predicted-starts.ts'
import { LiveApache } from '../../../releases/live-apache.ts'
import { homeOf, RELEASES } from '../../../releases/releases.ts'

test.each(RELEASES)('fsck predicts how Apache ZooKeeper %s starts on damaged data', async (version) => {
  const folder = mkdtempSync(join(tmpdir(), 'fsck-test-'))
  try {
    expect(await wrongPredictions(await LiveApache.find(homeOf(version)), folder, DAMAGES)).toEqual([])
  } finally {
    rmSync(folder, { recursive: true, force: true, maxRetries: 5 })
  }
})
