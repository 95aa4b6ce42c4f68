/** The steps of changes that no fix of lint makes, followed on Apache 3.9 with data and a connected client. */
import { expect, test } from 'vitest'
import { rolloutOf } from '../../../src/advice/rollout/setting-rollout.ts'
import { CLEAN_STANDALONE, withLines } from '../../advice/lint/cases.ts'
import { followSteps } from '../../advice/lint/following/operator.ts'
import { Production } from '../../advice/lint/following/production.ts'
import { LiveApache } from '../../releases/live-apache.ts'
import { homeOf, RELEASE_3_9 } from '../../releases/releases.ts'
import { loginIn } from './surroundings.ts'

const THREE = `tickTime=2000\ninitLimit=10\nsyncLimit=5\n${[1, 2, 3].map((id) => `server.${id}=zk${id}:2888:3888`).join('\n')}`
const SASL = ['enableSasl', 'learnerRequireSasl', 'serverRequireSasl']
  .map((name) => `quorum.auth.${name}=true`)
  .join('\n')
const TLS = 'sslQuorum=true\nssl.quorum.keyStore.location=/key.pem\nssl.quorum.trustStore.location=/ca.pem'

test.each([
  [
    'digest.enabled=false snapshot.compression.method=gz autopurge.snapRetainCount=4 datadir.autocreate=false',
    'autopurge.snapRetainCount=9',
  ],
  ['tickTime=9000 maxClientCnxns=20 maxCnxns=50 enforceQuota=true forceSync=no', 'tickTime=2000'],
  ['localSessionsEnabled=true', THREE],
  ['sslQuorum=false', `${THREE}\n${TLS}`],
  ['quorum.auth.enableSasl=false', `${THREE}\n${SASL}\nfips-mode=false`],
])('the data and the session survive the steps to %s', async (changes, lines) => {
  const text = `${withLines(CLEAN_STANDALONE, lines).join('\n')}\n`
  await using production = await Production.open(await LiveApache.find(homeOf(RELEASE_3_9)), text, (made) => {
    if (text.includes('enableSasl')) Object.assign(made.properties, loginIn(made.folder))
  })
  for (const [key = '', to = ''] of changes.split(' ').map((change) => change.split('='))) {
    const rollout = rolloutOf(key, production.value(key), to, (other) => production.value(other))
    const steps = rollout.kind === 'steps' ? rollout.steps : expect.unreachable(`${key} needs no steps`)
    const texts = { file: 'zoo.cfg', message: '', effect: '', mend: '' }
    await followSteps(
      production,
      { ...texts, rule: key, severity: 'info', key: null, line: 1, column: 1, fix: null },
      steps,
    )
    await production.expectIntact()
    expect(production.value(key)).toBe(to)
  }
})
