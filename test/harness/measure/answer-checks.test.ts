import { expect, test } from 'vitest'
import type { RunPlan } from '../../../src/plan/model/plan.ts'
import type { RunningServer } from '../../../src/harness/ensemble/ensemble.ts'
import { BESIDE_MEASUREMENT, checkTaskOf } from '../../../src/harness/measure/generators/answer-checks.ts'
import { RESULT } from '../../report/bench/bench-example.ts'

const SERVERS = [{ role: 'follower' }, { role: 'leader' }, { role: 'follower' }] as RunningServer[]
const FULL_LOAD: RunPlan = { ...RESULT.plan, load: { kind: 'closed' } }

test('the checks of answers write to test servers, and never to servers that were already running', () => {
  expect(checkTaskOf(FULL_LOAD, SERVERS, BESIDE_MEASUREMENT)).toMatchObject({ writer: 2 })
  expect(checkTaskOf({ ...FULL_LOAD, remote: {} as RunPlan['remote'] }, SERVERS, BESIDE_MEASUREMENT)).toBeNull()
})
