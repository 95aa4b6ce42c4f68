import { expect } from 'vitest'
import type { Fact, Facts } from '../../../../src/config/production/production.ts'
import { zktune } from '../../../cli/zktune.ts'

export async function inspectedFacts(...inputs: string[]): Promise<Facts> {
  const { code, stdout, stderr } = await zktune('inspect', ...inputs.flatMap((input) => ['--from', input]), '--json')
  expect(code, stderr).toBe(0)
  return (JSON.parse(stdout) as { production: Facts }).production
}

export function expectNear(fact: Fact | undefined, value: number, share = 0.02): void {
  expect(fact?.value).toBeGreaterThanOrEqual((1 - share) * value)
  expect(fact?.value).toBeLessThanOrEqual((1 + share) * value)
}
