import { expect, test } from 'vitest'
import { ROLLING } from '../../../src/config/catalogue/rollout-steps.ts'
import type { TypedFinding } from '../../../src/advice/lint/lint-rule.ts'
import { securityPlan } from '../../../src/advice/lint/security/security-plan.ts'

test.each([
  [true, 'Renew it. Restart the server.'],
  [false, 'Renew it. Restart the servers one at a time, the leader last.'],
])('a fix without steps gets its restart; single server: %s', (isSingle, step) => {
  const finding = { rule: 'certificate-expires', mend: 'Renew it.', typedFix: { rollout: ROLLING } } as TypedFinding
  expect(securityPlan([finding], isSingle)).toMatchObject([{ step }])
})
