import { expect, test } from 'vitest'
import type { ChangePlan } from '../../../src/advice/rollout/change-plan.ts'
import { planSummary } from '../../../src/advice/rollout/plan-summary.ts'
import { FIVE, KERBEROS, PEER_SASL, PEER_TLS, planBetween, planWithout, staged, THREE } from './deployments.ts'

/** One text for each stage, without the work outside of the servers. */
function outline(plan: ChangePlan): readonly string[] {
  return staged(plan).stages.map(({ actions }) =>
    actions
      .filter(({ kind }) => kind !== 'manual' && kind !== 'back-up')
      .map((action) => ('ids' in action ? `${action.kind} ${action.ids.join('')}` : action.kind))
      .join(', '),
  )
}

test.each([
  ['', THREE, ['stop 1, start 12, start 3, move-clients']],
  ['1=zk1', THREE, ['stop 1, start 12, start 3, move-clients']],
  ['', `${FIVE} 6=zk6:observer`, ['stop 1, start 123, start 456, move-clients']],
  [THREE, `${FIVE} snapCount=5000`, ['start 4, restart 123', 'start 5, restart 1234, move-clients']],
  [FIVE, THREE, ['move-clients, hand-over, restart 1234, stop 5', 'hand-over, restart 123, stop 4']],
  [THREE, '2=zk1 3=zk2 4=zk3', ['move-clients, stop 123, copy-data, start 234, move-clients']],
  [THREE, '11=zk1 12=zk2 13=zk3', ['move-clients, stop 123, copy-data, start 111213, move-clients']],
  [THREE, '', ['move-clients, stop 123, start 1, move-clients']],
  [THREE, '1=zk4 2=zk2 3=zk3', ['stop 1, start 1, restart 23']],
  [
    `${THREE} reconfigEnabled=true`,
    '1=zk1 2=zk2 4=zk4 reconfigEnabled=true',
    ['start 4, reconfig', 'move-clients, reconfig, stop 3'],
  ],
  [THREE, `${THREE} autopurge.purgeInterval=1 snapCount=5000 dataLogDir=/log`, ['restart 123']],
  [THREE, `${THREE} ${PEER_TLS} ${PEER_SASL.join(' ')}`, ['restart 123', 'restart 123', 'restart 123']],
  [THREE, `${THREE} ${PEER_TLS} localSessionsEnabled=true`, ['stop 123, start 123']],
  [THREE, `${THREE} snapCount=100000`, []],
  [`${THREE} ${KERBEROS}`, `${THREE} 4=zk4 ${KERBEROS}`, ['restart 123', 'start 4, restart 123, move-clients']],
])('plans "%s" to "%s"', (before, after, stages) => {
  expect(outline(planBetween(before, after))).toEqual(stages)
})

test('all new servers join and the clients move before an old server leaves', () => {
  expect(outline(planBetween(THREE, '4=zk4 5=zk5 6=zk6')).join()).toMatch(
    /^(?:(?!stop).)*start 6, restart 12345,move-clients/,
  )
})

test.each(['reconfigEnabled=true', '', '4=zk4;2181'])(
  'a port that moves into the server lines stays open, with "%s"',
  (more) => {
    const before = `${THREE} ${more.startsWith('reconfig') ? more : ''}`
    const { stages } = staged(planBetween(before, `1=zk1;2181 2=zk2;2181 3=zk3;2181 clientPort= ${more}`))
    for (const { id, files } of stages.flatMap(({ servers }) => servers))
      expect(files.text.reveal()).toMatch(new RegExp(`^(clientPort=|server.${id}=.*;)2181$`, 'm'))
  },
)

test('only the empty voter of the first quorum gets the file initialize', () => {
  const actions = staged(planBetween('', `${THREE} db.autocreate=false`)).stages.flatMap((stage) => stage.actions)
  expect(actions.flatMap((action) => (action.kind === 'start' ? action.initializedIds : []))).toEqual([2])
})

test('a release with ZOOKEEPER-3829 changes its list in an outage', () => {
  expect(planSummary(planBetween(THREE, FIVE, '3.6.1'))).toMatch(/^Outage/)
  expect(planSummary(planBetween(THREE, FIVE, '3.6.2'))).toMatch(/^2 rounds/)
})

test('an upgrade names the bugs that it brings, and one from 3.4 waits for snapshots', () => {
  expect(JSON.stringify(staged(planBetween(THREE, THREE, '3.9.2', '3.9.3')).stages[0]?.hazards)).toContain(
    'ZOOKEEPER-4925',
  )
  expect(outline(planBetween(THREE, THREE, '3.4.14', '3.5.10'))).toEqual(['restart 123', 'await-snapshot, restart 123'])
})

test.each([
  [THREE, THREE, '3.4.14', '3.5.6'],
  [THREE, THREE, '3.8.4', '3.4.14'],
  [THREE, `${THREE} quorum.auth.serverRequireSasl=true`, '', ''],
  [`${THREE} ${KERBEROS} reconfigEnabled=true`, `${FIVE} ${KERBEROS} reconfigEnabled=true`, '', ''],
  ['dynamicConfigFile=/absent', FIVE, '', ''],
  ['1=0.0.0.0 2=zk2 3=zk3', '1=0.0.0.0 2=zk2 3=zk3 4=zk4', '', ''],
])('invents no steps from "%s" to "%s" (%s, %s)', (before, after, from, to) => {
  expect(planBetween(before, after, from, to).kind).toBe('no-safe-order')
})

test.each([
  [THREE, '4=zk4 5=zk5 6=zk6', 'initLimit x tickTime', ['caution']],
  [`${THREE} 4=zk4 5=zk5`, `${THREE} 4=zk4 5=zk5 6=zk6`, 'initLimit x tickTime', []],
  ['', THREE, 'Sessions can end', ['outage']],
  ['', 'snapCount=5000', 'Sessions can end', ['outage']],
])('the plan from %j to %j states %j in the hazards %j', (before, after, words, kinds) => {
  const hazards = staged(planBetween(before, after)).stages.flatMap((stage) => stage.hazards)
  expect(hazards.filter(({ text }) => text.includes(words)).map(({ kind }) => kind)).toEqual(kinds)
})

test.each([
  [THREE, THREE, ['start 3']],
  [`${THREE} localSessionsEnabled=true`, THREE, ['start 3', 'restart 123']],
  [THREE, `${THREE} snapCount=5000`, ['start 3', 'restart 12']],
  [THREE, '1=zk1 2=zk2 3=zk9', ['start 3, restart 12']],
  [THREE, '1=zk1 2=zk2 4=zk3', ['stop 12, start 12, start 4, move-clients']],
  [FIVE, FIVE.replace('3=zk3', '6=zk6'), ['restart 1245, move-clients', 'start 6, restart 1245, move-clients']],
  [
    `${THREE} reconfigEnabled=true`,
    '1=zk1 2=zk2 4=zk4 reconfigEnabled=true',
    ['reconfig, move-clients', 'start 4, reconfig, move-clients'],
  ],
])('plans "%s" to "%s" while server 3 is dead', (before, after, stages) => {
  expect(outline(planWithout([3], before, after))).toEqual(stages)
})

test('servers of 3.4 get the new address of a lower id before its start', () => {
  expect(outline(planWithout([1], FIVE, FIVE.replace('zk1', 'zk9'), '3.4.14'))).toEqual(['restart 2345, start 1'])
})

test('replaces no server without a quorum', () => {
  expect(planWithout([2, 3], THREE, THREE).kind).toBe('no-safe-order')
})

test('states the outage that the weight of an observer causes', () => {
  const list = `${THREE} 4=zk4:observer group.1=1:2:3:4 weight.4=1`
  expect(planSummary(planBetween(list, `${list} snapCount=5000`))).toMatch(/^Outage/)
})

test.each([
  ['', 'ssl.quorum.protocol=TLSv1.3', 'enabledProtocols=TLSv1.2,TLSv1.3'],
  ['ssl.quorum.protocol=TLSv1.3', 'ssl.quorum.enabledProtocols=TLSv1.2', 'protocol=TLSv1.3'],
  ['ssl.quorum.ciphersuites=A', 'ssl.quorum.ciphersuites=B,C', 'ciphersuites=A,B,C'],
])('goes from "%s" to "%s" through %s', (before, after, between) => {
  const { stages } = staged(planBetween(`${THREE} ${PEER_TLS} ${before}`, `${THREE} ${PEER_TLS} ${after}`))
  expect(stages.map(({ servers }) => servers[0]?.files.text.reveal().includes(between))).toEqual([true, false])
})
