import { expect, test } from 'vitest'
import { readProfile } from '../../../src/plan/profiles/profile-text.ts'
import { PROGRAMS } from './programs.ts'
import { recordedProfile, type Recording } from './recorded-profile.ts'

const RECORDING: Recording = {
  workload: {
    requestCount: 1_000,
    from: '2026-12-22T10:00:00.000Z',
    to: '2026-12-22T10:01:40.000Z',
    requestsPerSecond: 10,
    busiestSecond: 90,
    counts: { get: 600, create: 300, set: 100 },
    znodeCount: 50,
    profile: { 'mix.get': 60, 'mix.create': 30, 'mix.set': 10, sessions: 3, inFlight: 1, keys: 50 },
    leftOutShare: 0,
  },
  steps: ['three brokers start'],
}

test.each(Object.entries(PROGRAMS))('a recording of %s becomes a profile', (name, program) => {
  const text = recordedProfile(name, program, RECORDING)
  expect(text).toMatch(/^; Requests of .*, recorded on 22 December 2026/)
  expect(text).toContain('; - three brokers start\n')
  const { workload } = readProfile({ file: `${name}.ini`, name: `${name}-like`, text })
  expect(workload).toMatchObject({ mix: { get: 60, create: 30, set: 10 } })
})
