import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { DAMAGES } from '../../../tools/fsck/damages.ts'
import { wrongPredictions } from '../../../tools/fsck/predicted-starts.ts'
import { LiveApache } from '../../../releases/live-apache.ts'

/** test/long/tools/fsck tries all kinds of damage with every release. */
const TRIED = ['the last record is wrong', 'a page of the newest log is zero', 'the newest snapshot is half written']

test('fsck predicts how Apache ZooKeeper starts on damaged data', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'fsck-test-'))
  try {
    const damages = DAMAGES.filter(({ name }) => TRIED.includes(name))
    expect(damages).toHaveLength(TRIED.length)
    expect(await wrongPredictions(await LiveApache.find(), folder, damages)).toEqual([])
  } finally {
    rmSync(folder, { recursive: true, force: true, maxRetries: 5 })
  }
})
