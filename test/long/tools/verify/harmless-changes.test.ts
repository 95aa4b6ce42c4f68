/** Ordinary changes must pass with nothing untested. */
import { expect, test } from 'vitest'
import { CLIENT_REQUESTS } from '../../../../src/tools/verify/rehearsal/request-names.ts'
import { rehearseChange } from '../../../integration/tools/verify/rehearsed-change.ts'
import { homeOf, RELEASE_3_9 } from '../../../releases/releases.ts'
import { compose, SINGLE, THREE, zooCfg, type Files } from '../../../tools/verify/rehearsal/sample-files.ts'
import { outcomeOf } from './rehearsal-outcome.ts'

test.each<[string, string | Files, string | Files]>([
  [
    'purging and fewer snapshots',
    SINGLE,
    `${SINGLE}snapCount=150000\ntxnLogSizeLimitInKb=131072\nautopurge.purgeInterval=24\nautopurge.snapRetainCount=5\n`,
  ],
  [
    'more four-letter words',
    `${SINGLE}4lw.commands.whitelist=ruok\n`,
    `${SINGLE}4lw.commands.whitelist=ruok,mntr,conf\n`,
  ],
  ['a larger heap with G1', zooCfg(SINGLE, '-Xms256m -Xmx256m'), zooCfg(SINGLE, '-Xms512m -Xmx512m -XX:+UseG1GC')],
  ['longer limits in ticks', THREE, THREE.replace('Limit=10', 'Limit=20').replace('Limit=5', 'Limit=10')],
  [
    'more connections in a Compose file',
    { 'compose.yml': compose() },
    { 'compose.yml': compose(() => '      ZOO_MAX_CLIENT_CNXNS: 300\n') },
  ],
])('passes %s', async (_, before, after) => {
  const change = rehearseChange({ before, after }, '--zookeeper-home', homeOf(RELEASE_3_9), '--json')
  const rehearsal = await outcomeOf(change, 0)
  expect(rehearsal).toMatchObject({ verdict: 'passed', notRehearsed: [], errors: [], accepted: [] })
  expect(rehearsal?.changes).not.toEqual([])
  // Apache has these without any setting, so an example that never works would show here.
  expect(rehearsal?.requests).toEqual(expect.arrayContaining(CLIENT_REQUESTS.filter((name) => name !== 'ttl-znodes')))
})
