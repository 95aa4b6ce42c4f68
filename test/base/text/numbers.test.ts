import { expect, test } from 'vitest'

import { changeText, grouped, insteadOf, milliseconds, seconds, sizeText } from '../../../src/base/text/numbers.ts'

test('latencies have three significant digits', () => {
  expect([12, 213.4, 9_999.6, 12_400, 99_960, 1_234_567].map(milliseconds)).toEqual([
    '0.012',
    '0.213',
    '10.0',
    '12.4',
    '100',
    '1,230',
  ])
})

test('an unknown latency is a dash', () => {
  expect(milliseconds(null)).toBe('-')
})

test('counts have separators, durations are in seconds', () => {
  expect(grouped(46_012.4)).toBe('46,012')
  expect(seconds(1_250)).toBe('1.3')
})

test('a ratio is always a change in percent, and never rounded to no change or to nothing left', () => {
  const texts = [1, 1.46, 0.33, 6.5, 0.968, 0.9998, 0.0004, 123.45].map(changeText)
  expect(texts).toEqual(['0 %', '+46 %', '-67 %', '+550 %', '-3.2 %', '-0.02 %', '-99.96 %', '+12,200 %'])
})

test('two figures share their unit only if it is the same', () => {
  expect(insteadOf('5,300 ops/s', '2,800 ops/s')).toBe('5,300 instead of 2,800 ops/s')
  expect(insteadOf('800 ms', '1.2 s')).toBe('800 ms instead of 1.2 s')
  expect(insteadOf('3 min 27 s', '21 s')).toBe('3 min 27 s instead of 21 s')
})

test('sizeText uses the largest binary unit that a size reaches', () => {
  const texts = [0, 1023, 1536, 1000 * 2 ** 20, 23.456 * 2 ** 30].map(sizeText)
  expect(texts).toEqual(['0 bytes', '1023 bytes', '1.5 KiB', '1000 MiB', '23 GiB'])
})
