import { expect, test } from 'vitest'
import { readDeployment } from '../../../src/files/server-files.ts'
import { storesOf } from '../../../src/files/server-stores.ts'
import { checkStore } from '../../../src/tools/access/store-check.ts'
import { written } from '../../files/folder.ts'
import { serverIdentity } from '../../support/tls-certificates.ts'
import { checkFiles } from '../../../src/tools/access/server-files.ts'
import { ownView } from '../../../src/config/deployment/server-view.ts'

test.each([
  ['late', 'doubt', 'Repeat the check'],
  ['untried', 'doubt', 'ZOOKEEPER_HOME'],
  ['fails', 'problem', 'password'],
] as const)('a trial with the outcome %s gives a %s', async (outcome, kind, advice) => {
  const store = written({ 'own.pem': `${serverIdentity.keyPem}\n${serverIdentity.chainPem}` })
  const file = written({ 'zoo.cfg': `dataDir=/srv/zk\nsecureClientPort=2281\nssl.keyStore.location=${store}\n` })
  const trials = new Map([['ssl.keyStore', { kind: outcome, reason: 'SomeException' }]])
  const views = readDeployment(file).servers.map(ownView)
  const findings = views.flatMap((view) => storesOf(view).map((each) => checkStore(each, view, trials)))
  expect(await Promise.all(findings)).toEqual([{ kind, text: expect.stringContaining(advice) as unknown }])
})

test.each([
  ['secureClientPort=2281', ['ssl.trustStore.location']],
  ['secureClientPort=2281\nssl.clientAuth=none', null],
  ['sslQuorum=true\nssl.quorum.clientAuth=none', ['ssl.quorum.trustStore.location']],
])('%j lacks the trust store %j', async (lines, keys) => {
  const views = readDeployment(written({ 'zoo.cfg': `dataDir=/srv/zk\n${lines}\n` })).servers.map(ownView)
  const { gaps } = await checkFiles(views, null, { environment: {}, signal: new AbortController().signal })
  expect(gaps.join(' ').match(/\S+trustStore.location/g)).toEqual(keys)
})
