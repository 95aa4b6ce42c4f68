import { expect, test } from 'vitest'
import { plainAmount } from '../../src/plan/profiles/setting-amount.ts'
import { rangeOf, readSweepAxes } from '../../src/plan/profiles/sweep.ts'
import { csvText } from '../../src/report/document/csv.ts'

test.each([
  ['snapCount', '10k', '10000'],
  ['snapCount', '1e6', '1000000'],
  ['jute.maxbuffer', '4MiB', '4194304'],
  ['jute.maxbuffer', '0xfffff', '0xfffff'],
  ['preAllocSize', '64MiB', '65536'],
  ['flushDelay', '5ms', '5'],
  ['tickTime', '2s', '2000'],
  ['tickTime', '0.5ms', '0.5ms'],
  ['initLimit', '10s', '10s'],
])('%s=%s is %s', (key, text, plain) => {
  expect(plainAmount(key, text)).toBe(plain)
})

test.each([
  ['1,500,2,500', 0],
  ['10,000', 0],
  ['1,10,100,500', 1],
  ['500,100,10', 1],
])('rate=%s gives %i axes', (list, count) => {
  expect(readSweepAxes([`rate=${list}`], [])).toHaveLength(count)
})

test('a path with two dots is no range', () => {
  expect(rangeOf(readSweepAxes(['log-dir=../w,/dev/shm'], []))).toBeNull()
})

test('a value that looks like a formula stays text in CSV', () => {
  expect(csvText([['=1+1', '@x', '-Xmx1g', '-1', -2]])).toBe("'=1+1,'@x,'-Xmx1g,-1,-2\n")
})
