import { afterEach, expect, test, vi } from 'vitest'
import { has } from './machine.ts'

afterEach(() => {
  vi.unstubAllEnvs()
  vi.restoreAllMocks()
})

test('missing software skips a test, but fails it in CI', () => {
  vi.stubEnv('PATH', '/no/such/folder')
  vi.stubEnv('CI', undefined)
  expect(has('strace')).toBe(false)
  vi.stubEnv('CI', 'true')
  expect(() => has('strace')).toThrow('strace is not installed. Fix: .ci/software')
})

test.runIf(has('Linux'))('a missing permission skips a test in CI too', () => {
  vi.stubEnv('CI', 'true')
  const user = vi.spyOn(process, 'getuid').mockReturnValue(1000)
  expect(has('Linux', 'root')).toBe(false)
  user.mockReturnValue(0)
  expect(has('Linux', 'root')).toBe(true)
})
