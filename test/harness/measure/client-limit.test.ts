import { describe, expect, test } from 'vitest'

import { clientLimit } from '../../../src/harness/measure/generators/client-limit.ts'
import { LatencyHistogram } from '../../../src/base/stats/latency-histogram.ts'

const latency = (p50Us: number, p99Us = p50Us) => {
  const histogram = new LatencyHistogram()
  for (let count = 0; count < 1_000; count++) histogram.record(count < 950 ? p50Us : p99Us)
  return histogram.summary()
}

const generator = ({ cpuShare = 0.3, delayMs = 0 }) => ({
  pid: 1,
  cpuSeconds: cpuShare,
  cpuShare,
  eventLoopDelayMs: { p50: 0, p99: delayMs, max: delayMs },
})

const quiet = { responseUs: latency(500, 1_200), serviceUs: latency(480, 1_150), lateness: latency(20, 50) }

describe('the load generator counts as overloaded', () => {
  test('when one of its processes uses a whole core', () => {
    const generators = [generator({}), generator({ cpuShare: 0.95 })]
    expect(clientLimit({ ...quiet, generators })).toBe('a process used 95 % of a core')
  })

  test('when a large part of the latency is late sending', () => {
    const late = { responseUs: latency(1_000), serviceUs: latency(500), lateness: latency(500) }
    expect(clientLimit({ ...late, generators: [generator({})] })).toMatch(/^late sending added 0\.50? ms to the p50/)
  })

  test('when its event loop is delayed for as long as requests take', () => {
    expect(clientLimit({ ...quiet, generators: [generator({ delayMs: 3 })] })).toContain('delayed by 3 ms')
  })

  test('but not because the timers that measure the delay have a precision of 1 ms', () => {
    expect(clientLimit({ ...quiet, generators: [generator({ delayMs: 0.9 })] })).toBeNull()
  })
})
