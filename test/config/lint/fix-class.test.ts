import { expect, test } from 'vitest'
import { Secret } from '../../../src/base/kernel/secret.ts'
import { lint } from '../../../src/config/lint/lint.ts'
import { THREE } from '../../tools/verify/rehearsal/sample-files.ts'

test.each([
  ['sslQuorum=true', /Set sslQuorum=false/],
  ['sslQuorum=yes', /Delete the line/],
  ['quorum.auth.enableSasl=true\nquorum.auth.serverRequireSasl=true', /serverRequireSasl=false.*JAAS/],
])('takes %j back before the first restart', (lines, expected) => {
  const [finding] = lint([{ file: 'zoo.cfg', text: new Secret(`${THREE}${lines}\n`) }])
  const steps = finding?.rollout?.kind === 'steps' ? finding.rollout.steps : []
  expect(steps.join(' ').split('Restart the servers')[0]).toMatch(expected)
})
