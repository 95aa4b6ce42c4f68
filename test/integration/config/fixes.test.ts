/** A cross-section of test/long/config/fixes.test.ts. */
import { beforeAll, test } from 'vitest'
import { CLEAN_STANDALONE } from '../../advice/lint/cases.ts'
import { followFixes } from '../../advice/lint/following/fix-cases.ts'
import type { FixCase } from '../../advice/lint/following/fix-cases.ts'
import { LiveApache } from '../../releases/live-apache.ts'
import { homeOf, RELEASE_3_9 } from '../../releases/releases.ts'
import { requirePackages } from '../servers-under-test.ts'

let apache: LiveApache

beforeAll(async () => {
  requirePackages()
  apache = await LiveApache.find(homeOf(RELEASE_3_9))
})

test('the data and the session of an Apache server survive fixes of both classes', async () => {
  const cases: readonly FixCase[] = [
    ['dataDir=/srv/data # snapshots', 'comment-in-value'],
    ['-dataLogDir', 'log-dir-shared'],
    ['digest.enabled=false', 'digest-off'],
    ['admin.enableServer=true', 'admin-plain-http'],
    ['forceSync=no # faster', 'yes-no-switch-wrong-word'],
    ['commitLogCount=100', 'commit-log-count-below-500'],
  ]
  await followFixes(apache, { base: CLEAN_STANDALONE, cases })
})
