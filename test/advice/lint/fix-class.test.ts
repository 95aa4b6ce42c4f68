import { expect, test } from 'vitest'
import { Secret } from '../../../src/base/kernel/secret.ts'
import { ALL_KNOWN } from '../../../src/config/catalogue/knowledge.ts'
import { lint } from '../../../src/advice/lint/lint.ts'
import { rolloutOf } from '../../../src/advice/rollout/setting-rollout.ts'
import { THREE } from '../../tools/verify/rehearsal/sample-files.ts'

test.each([
  ['sslQuorum=true', /Set sslQuorum=false/],
  ['sslQuorum=yes', /Delete the line/],
  ['quorum.auth.enableSasl=true\nquorum.auth.serverRequireSasl=true', /serverRequireSasl=false.*JAAS/],
])('takes %j back before the first restart', (lines, expected) => {
  const [finding] = lint([{ file: 'zoo.cfg', knowledge: ALL_KNOWN, text: new Secret(`${THREE}${lines}\n`) }])
  const steps = finding?.rollout?.kind === 'steps' ? finding.rollout.steps : []
  expect(steps.join(' ').split('Restart the servers')[0]).toMatch(expected)
})

const OBSERVERS = Array.from({ length: 11 }, (_, index) => `server.${index + 4}=o${index}:2888:3888:observer`).join(
  '\n',
)

test.each([
  ['many-observers-on-leader', OBSERVERS, 'observerMasterPort', null, '<port>'],
  ['hostname-verification-off', 'ssl.hostnameVerification=false', 'ssl.hostnameVerification', 'false', null],
  ['four-letter-wildcard', '4lw.commands.whitelist=*', '4lw.commands.whitelist', '*', 'srvr'],
  ['snapshot-codec-unknown', 'snapshot.compression.method=gzip', 'snapshot.compression.method', null, 'gz'],
  ['admin-open-everywhere', 'admin.enableServer=true', 'admin.serverAddress', null, '127.0.0.1'],
])('the fix of %s has the plan of its change', (rule, lines, key, from, to) => {
  const findings = lint([{ file: 'zoo.cfg', knowledge: ALL_KNOWN, text: new Secret(`${THREE}${lines}\n`) }])
  const planned = rolloutOf(key, from, to)
  if (planned.kind !== 'steps') expect.unreachable('the change needs steps')
  expect(findings.find((each) => each.rule === rule)?.rollout).toMatchObject({
    why: planned.why,
    steps: [...planned.steps.slice(0, -1), expect.stringContaining('Restart the')],
  })
})
