import { expect, test } from 'vitest'
import { rehearse } from '../../../../src/tools/verify/rehearsal/rehearse.ts'
import { leftIn, processesIn } from '../../../integration/command-line.ts'
import { rehearseChange } from '../../../integration/tools/verify/rehearsed-change.ts'
import { homeOf, RELEASE_3_9 } from '../../../releases/releases.ts'
import { zooCfg } from '../../../tools/verify/rehearsal/sample-files.ts'
import { failedAndRolledBack, outcomeOf } from './rehearsal-outcome.ts'
import { readPlan } from '../../../../src/library/plan/planner.ts'

const SINGLE = 'tickTime=2000\nclientPort=2181\ndataDir=FOLDER/data\n'
const MEMBERS = [1, 2, 3].map((id) => `server.${id}=zk${id}.invalid:2888:3888\n`).join('')
const THREE = `initLimit=10\nsyncLimit=5\n${MEMBERS}${SINGLE}`
const NETTY = 'serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory\n'
const STORES = 'ssl.keyStore.location=/etc/key.jks\nssl.trustStore.location=/etc/trust.jks\n'
const TLS = `${SINGLE.replace('clientPort', 'secureClientPort')}${NETTY}${STORES}`

test('passes when digest.enabled=false is removed on 3.9, because the plan waits for new snapshots', async () => {
  const after = `${THREE}snapCount=10000\n`
  const change = { before: `${after}digest.enabled=false\n`, after }
  const rehearsal = await outcomeOf(rehearseChange(change, '--zookeeper-home', homeOf(RELEASE_3_9), '--json'), 0)
  expect(rehearsal?.stages).toHaveLength(4)
})

test.each([
  ['their port', SINGLE, SINGLE.replace('2181', '2182')],
  ['requires a client certificate', `${TLS}ssl.clientAuth=none\n`, TLS],
  ['requires a login', SINGLE, `${SINGLE}enforce.auth.enabled=true\nenforce.auth.schemes=digest\n`],
])('fails when the old clients are cut off: %s', async (why, before, after) => {
  const rehearsal = await outcomeOf(rehearseChange({ before, after }, '--json'), 3)
  expect(rehearsal).toMatchObject(failedAndRolledBack('clients-cut-off'))
  expect(rehearsal?.reason).toContain(why)
})

test('changes the leader last, runs no agent, and is undecided because of it', async () => {
  // Java does not start with an agent that is missing.
  const options = '-Xmx1200m -XX:+UseSerialGC -javaagent:FOLDER/missing.jar'
  const change = { before: THREE, after: zooCfg(`${THREE.replace('/data', '/data/')}maxClientCnxns=200\n`, options) }
  const rehearsal = await outcomeOf(rehearseChange(change, '--json'), 4)
  expect(rehearsal).toMatchObject({
    verdict: 'undecided',
    changes: ['dataDir', 'maxClientCnxns', 'jvm.collector', 'jvm.heapMiB'],
    notRehearsed: [{ name: '-javaagent' }],
    acceptable: ['javaagent'],
  })
  expect(rehearsal?.steps.map(({ direction, role }) => `${direction} ${role}`)).toEqual(
    ['change', 'rollback'].flatMap((way) => [`${way} follower`, `${way} follower`, `${way} leader`]),
  )
})

test('passes for the upgrade from 3.8 to 3.9, and 3.8 reads the snapshots of 3.9', async () => {
  const words = ['--change-to-home', homeOf(RELEASE_3_9), '--json']
  const rehearsal = await outcomeOf(rehearseChange({ before: THREE, after: THREE }, ...words), 0)
  expect(rehearsal).toMatchObject({ verdict: 'passed', changes: ['release'], newVersion: RELEASE_3_9 })
  expect(rehearsal?.steps.map(({ warning }) => warning)).toEqual(Array(6).fill(null))
})

test('rehearses a new file and a new release together', async () => {
  const words = ['--change-to-home', homeOf(RELEASE_3_9), '--json']
  const harmless = await outcomeOf(
    rehearseChange({ before: SINGLE, after: `${SINGLE}maxClientCnxns=900\n` }, ...words),
    0,
  )
  expect(harmless).toMatchObject({ verdict: 'passed', newVersion: RELEASE_3_9 })
  expect(harmless?.changes.toSorted()).toEqual(['maxClientCnxns', 'release'])
  const moved = rehearseChange({ before: THREE, after: THREE.replace('/data', '/other') }, ...words)
  expect(await outcomeOf(moved, 0)).toMatchObject({ changes: ['release', 'dataDir'], newVersion: RELEASE_3_9 })
})

test('fails when only the stores of the run make the new file work', async () => {
  const rehearsal = await outcomeOf(rehearseChange({ before: TLS, after: TLS.replace(STORES, '') }, '--json'), 3)
  expect(rehearsal?.errors).toMatchObject([{ name: 'secure-port-without-keystore' }])
  expect(rehearsal?.steps.map(({ problem }) => problem)).toEqual([null, null])
})

test.each([100, 6_000])('is undecided after a time limit of %i ms', async (timeLimitMs) => {
  const side = { plan: readPlan({ engine: 'apache', profile: ['small-cluster'] }) }
  const { verdict, reason } = await rehearse(side, side, { timeLimitMs })
  expect([verdict, reason]).toEqual(['undecided', expect.stringContaining('did not end within')])
})

test('Ctrl-C during a step ends all servers and removes their folders', async () => {
  const { run, folder } = rehearseChange({ before: THREE, after: `${THREE}maxClientCnxns=200\n` })
  await run.until('step', () => run.stderr.includes('changing server'))
  run.child.kill('SIGINT')
  expect([await run.ended, run.stdout]).toEqual([130, expect.stringContaining('UNDECIDED')])
  expect([processesIn(folder), leftIn(folder)]).toEqual([[], ['new', 'old']])
})
