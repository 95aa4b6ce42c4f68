import { expect, test } from 'vitest'
import { targetRelease } from '../../../src/library/plan/release-flag.ts'

test('the files of a search are for --zookeeper-version, then for the installed release, then for 3.8', () => {
  expect(targetRelease('3.10', '3.9.6')).toEqual({ release: { major: 3, minor: 10 }, version: '3.10' })
  expect(targetRelease(undefined, '3.9.6')).toEqual({ release: { major: 3, minor: 9 }, version: '3.9.6' })
  expect(targetRelease(undefined, null).version).toBe('3.8')
  expect(() => targetRelease('2.0', '3.9.6')).toThrow('--zookeeper-version')
})
