import { expect, test } from 'vitest'
import { fileWith, KERBEROS, PEER_SASL, THREE } from '../../../advice/rollout/deployments.ts'
import { accounted } from './accounted.ts'

test.each([
  ['a new member', KERBEROS, '4=zk4:observer', true],
  ['another rule for logins', KERBEROS, 'quorum.auth.serverRequireSasl=false', true],
  ['another setting', KERBEROS, 'snapCount=50000', false],
  ['a new member with passwords', PEER_SASL.join(' '), '4=zk4:observer', false],
])('says whether Kerberos leaves %s untested', (_, logins, change, expected) => {
  const [old = {}, next = {}] = ['', change].map((words) => ({ 'zoo.cfg': fileWith(`${THREE} ${logins} ${words}`) }))
  expect(accounted(old, next).notRehearsed.some(({ name }) => name === 'kerberos')).toBe(expected)
})
