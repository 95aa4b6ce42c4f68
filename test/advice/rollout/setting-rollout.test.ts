import { expect, test } from 'vitest'
import { rolloutOf } from '../../../src/advice/rollout/setting-rollout.ts'

function stepsOf(...change: Parameters<typeof rolloutOf>): readonly string[] {
  const rollout = rolloutOf(...change)
  return rollout.kind === 'steps' ? rollout.steps : []
}

test.each([
  ['snapCount', null, '200000', 'rolling', 'rolling'],
  ['jvm.collector', null, 'g1', 'rolling', 'rolling'],
  ['noSuchKey', null, '1', 'rolling', 'rolling'],
  ['digest.enabled', null, 'true', 'rolling', 'rolling'],
  ['digest.enabled', 'no', 'false', 'rolling', 'rolling'],
  ['digest.enabled', 'false', null, 'steps', 'steps'],
  ['dataDir', '/a', '/b', 'steps', 'steps'],
  ['server.4', null, 'd:2888:3888', 'steps', 'steps'],
  ['autopurge.purgeInterval', null, '24', 'steps', 'rolling'],
  ['autopurge.purgeInterval', '1', '24', 'rolling', 'rolling'],
  ['maxClientCnxns', '0', '60', 'steps', 'rolling'],
  ['tickTime', '2000', '1000', 'steps', 'rolling'],
  ['initLimit', '60', '10', 'steps', 'rolling'],
  ['tickTime', '2000', '200', 'steps', 'steps'],
  ['4lw.commands.whitelist', '*', 'ruok', 'steps', 'rolling'],
  ['admin.enableServer', null, 'false', 'steps', 'steps'],
  ['sslQuorum', null, 'true', 'steps', 'steps'],
])('%s from %s to %s is %s, and the rollback is %s', (key, from, to, there, back) => {
  expect([rolloutOf(key, from, to).kind, rolloutOf(key, to, from).kind]).toEqual([there, back])
})

test('a new dataLogDir gets the logs from dataDir', () => {
  expect(stepsOf('dataLogDir', null, '/log', (key) => (key === 'dataDir' ? '/data' : null))[2]).toContain(
    'from "/data/version-2" to "/log/version-2"',
  )
})

test('steps never show a password', () => {
  const steps = stepsOf('ssl.keyStore.password', 'old-secret', 'new-secret').join(' ')
  expect(steps).toContain('ssl.keyStore.password')
  expect(steps).not.toContain('-secret')
})

test('local sessions start on all servers together, and end in a rolling restart', () => {
  expect(rolloutOf('localSessionsEnabled', null, 'true')).toMatchObject({ stopsAll: true })
  expect(rolloutOf('localSessionsEnabled', 'true', null).kind).toBe('rolling')
})

test.each(['gz', 'snappy'])('the steps for %s name the restore and the purge', (method) => {
  const rollout = rolloutOf('snapshot.compression.method', null, method)
  expect(rollout.kind === 'steps' && rollout.steps.join(' ')).toMatch(/restore.*purge/)
})
