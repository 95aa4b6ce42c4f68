import { expect, test } from 'vitest'
import { withCalibration } from '../../../../src/plan/workload/full-load.ts'
import { withGatedLoad } from '../../../../src/harness/measure/calibration/gated-load.ts'
import { runBench } from '../../../../src/harness/measure/run/run-bench.ts'
import { parseThreshold } from '../../../../src/harness/measure/result/threshold.ts'
import { readPlan } from '../../../../src/library/plan/planner.ts'

test('a slow disk gets more open requests, and a threshold keeps the rate of the workload', async () => {
  const thresholds = [parseThreshold('write.p50<1s')]
  const plan = withGatedLoad(
    withCalibration(readPlan({ servers: '1', duration: '3s', set: ['sync=100ms', 'reads=0%'] }, [])),
    thresholds,
  )
  const result = await runBench(plan, { thresholds })
  // By Little's law, 256 open writes of at least 100 ms give at most 2,560 a second.
  expect(result.headline[0]?.value).toBeGreaterThan(3_000)
  expect(result.thresholds[0]?.ratePerSecond).toBeLessThan(0.7 * 2_560)
})
