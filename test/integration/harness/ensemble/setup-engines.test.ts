import { expect, onTestFinished, test } from 'vitest'
import type { ServerSetup } from '../../../../src/harness/ensemble/changing/server-setup.ts'
import { SetupEngines } from '../../../../src/harness/ensemble/changing/setup-engines.ts'
import { readPlan } from '../../../../src/library/plan/planner.ts'

test('servers share an engine only if they see the same number of cores', async () => {
  const engines = new SetupEngines(null)
  onTestFinished(() => engines.close())
  const engineWith = (cores: number) => {
    const plan = readPlan({ engine: 'apache', set: [`cores=${cores}`] })
    return engines.engineOf({ plan, jvmOptions: [] } as unknown as ServerSetup)
  }
  const first = await engineWith(3)
  expect(await engineWith(3)).toBe(first)
  expect(await engineWith(4)).not.toBe(first)
})
