import fc from 'fast-check'
import { expect, test } from 'vitest'
import {
  bytesOf,
  durationArgument,
  parseCount,
  parseDurationMs,
  parseSizeBytes,
  percentOf,
  sizeArgument,
} from '../../../src/base/kernel/quantity.ts'

const where = '--duration'

test.each([
  ['30s', 30_000],
  ['250ms', 250],
  ['1.5m', 90_000],
  ['2min', 120_000],
  ['1h', 3_600_000],
  ['.5s', 500],
  ['0', 0],
])('parses %s as %d milliseconds', (text, expectedMs) => {
  expect(parseDurationMs(text, { where })).toBe(expectedMs)
})

test.each([
  ['512', 512],
  ['1KiB', 1024],
  ['1.5MiB', 1_572_864],
  ['2kB', 2000],
  ['1MB', 1_000_000],
  ['7B', 7],
])('parses %s as %d bytes', (text, expectedBytes) => {
  expect(parseSizeBytes(text, { where: '--size' })).toBe(expectedBytes)
})

test.each([
  ['16', 16],
  ['10k', 10_000],
  ['1.1k', 1_100],
  ['2M', 2_000_000],
])('parses %s as the count %d', (text, expected) => {
  expect(parseCount(text, { where: '--sessions' })).toBe(expected)
})

test('asks for the missing unit of a duration', () => {
  expect(() => parseDurationMs('30', { where })).toThrow(
    '--duration: "30" is not a duration such as 30s, 250ms, 5m or 1h. Fix: Add a unit: 30s or 30ms.',
  )
})

test('asks for KiB or KB when a size ends in k', () => {
  expect(() => parseSizeBytes('4k', { where: '--size' })).toThrow(
    'Write 4KiB (powers of 1024) or 4KB (powers of 1000).',
  )
})

test.each(['', 's', '-1s', '1 s', '3 days', '1e3s', '1..5s', 'NaN'])('rejects the duration %j', (text) => {
  expect(() => parseDurationMs(text, { where })).toThrow('is not a duration')
})

test('rejects a fraction as a count', () => {
  expect(() => parseCount('1.5', { where: '--sessions' })).toThrow('is not a whole number')
})

test('names the limit that a value exceeds', () => {
  expect(() => parseCount('0', { where: '--sessions', min: 1, max: 100 })).toThrow(
    '--sessions: "0" is out of range. Fix: Use a value that is at least 1.',
  )
  expect(() => parseDurationMs('2h', { where, max: 3_600_000 })).toThrow('Use a value that is at most 3600000 ms.')
})

test.each([
  ['1G', 'java', 2 ** 30],
  ['1G', 'kubernetes', 1e9],
  ['1Gi', 'kubernetes', 2 ** 30],
  ['129e6', 'kubernetes', 129e6],
  ['1.5 GB', 'docker', 1.5 * 2 ** 30],
  ['1GB', 'zktune', 1e9],
  ['1GB', 'java', null],
  ['1g', 'kubernetes', null],
] as const)('%s in the notation of %s is %s bytes', (text, notation, bytes) => {
  expect(bytesOf(text, notation)).toBe(bytes)
})

test('a percentage needs its sign, unless it is 0 or the sign is optional', () => {
  expect(['5%', '0.1 %', '0', '5', '%', '-1%'].map((text) => percentOf(text))).toEqual([5, 0.1, 0, NaN, NaN, NaN])
  expect(percentOf('80', 'optional')).toBe(80)
})

test('sizes and durations are written so that their parsers return the same value', () => {
  fc.assert(
    fc.property(fc.nat(), fc.constantFrom(1, 2 ** 10, 2 ** 20), (value, factor) => {
      expect(parseSizeBytes(sizeArgument(value * factor), { where: '' })).toBe(value * factor)
      expect(parseDurationMs(durationArgument(value), { where: '' })).toBe(value)
    }),
  )
})
