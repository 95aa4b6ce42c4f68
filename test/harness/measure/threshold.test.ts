import { expect, test } from 'vitest'
import { judge, judgeSteps, parseThreshold } from '../../../src/harness/measure/result/threshold.ts'
import { CAPACITY, OPEN, OPERATION, resultWith } from '../../report/bench/bench-example.ts'

const RESULT = resultWith([
  { ...CAPACITY, errors: { CONNECTIONLOSS: 2 }, byOperation: { set: { ...OPERATION, errors: { CONNECTIONLOSS: 2 } } } },
  { ...OPEN, byOperation: { set: { ...OPERATION, latencyUs: { ...OPERATION.latencyUs, p99: 20_000, p999: null } } } },
])

test.each([
  ['set.p99<20ms', false, 20_000],
  ['set.p99<=20ms', true, 20_000],
  ['set.p99 < 0.021s', true, 20_000],
  ['all.p50<214us', true, 213.4],
  ['read.max<1ms', false, 1_234_567],
  ['throughput>123456', true, 123_456.7],
  ['all.opsPerSecond>=200000', false, 123_456.7],
  ['errors==0', false, 2],
  ['errors=2', true, 2],
  ['p50<214µs', true, 213.4],
  ['median ≤ 0.2 ms', false, 213.4],
  ['set.p(99)<=20ms', true, 20_000],
  ['SET P99 latency < 21 ms', true, 20_000],
  ['set.p99.9<1s', false, null],
  ['throughput>123k', true, 123_456.7],
  ['throughput > 124,000 ops/s', false, 123_456.7],
  ['set.errors==2', true, 2],
  ['set.p999<1s', false, null],
  ['delete.p50<1s', false, null],
])('%s is kept: %s', (text, isKept, value) => {
  expect(judge([parseThreshold(text)], RESULT)).toMatchObject([{ isKept, value }])
})

test.each([
  ['set.p98<20ms', /unknown metric "set.p98".*Did you mean "p9/],
  ['st.p99<20ms', /unknown metric "st.p99".*Did you mean "set"/],
  ['throughputt>1', /unknown metric "throughputt".*Did you mean "throughput"/],
  ['set.p99<20', /no unit.*20ms/],
  ['throughput>5ms', /invalid unit: ms.*Write 'throughput>5'/],
  ['set.p99', /is not a valid threshold/],
  ['set.p99=>20ms', /is not a valid threshold/],
  ['errors<1%', /number of failed requests/],
])('%s is refused', (text, says) => {
  expect(() => parseThreshold(text)).toThrow(says)
})

test('fails a sweep on one ensemble at any step, not only at its fastest', () => {
  const step = (name: string, opsPerSecond: number, p50: number) => ({
    ...CAPACITY,
    name,
    opsPerSecond,
    latencyUs: { ...CAPACITY.latencyUs, p50 },
  })
  const swept = resultWith([step('few', 100, 100), step('some', 900, 200), step('many', 800, 5_000)])
  const thresholds = ['p50<1ms', 'throughput>500', 'p50<6ms'].map((text) => parseThreshold(text))
  expect(judgeSteps(thresholds, swept)).toMatchObject([
    { isKept: false, phase: 'many' },
    { isKept: false, phase: 'few' },
    { isKept: true },
  ])
})
