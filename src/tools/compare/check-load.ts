/** The load of a pair that only shows that its sides work. It needs no capacity, and so no calibration. */
import { atLevel, needsCalibration } from '../../plan/workload/full-load.ts'
import { atRate } from '../experiment/pair-method.ts'
import type { Arm } from './arm.ts'

/** A light load for plain requests of this size, which still gives a p99 its samples. */
const LIGHT = { ratePerSecond: 500, valueBytesMax: 4_096 }

export function withCheckLoad(arm: Arm): Arm {
  const { workload, hardware, links } = arm.plan
  const isPlain =
    needsCalibration(arm.plan) &&
    workload.valueSizeBytes <= LIGHT.valueBytesMax &&
    hardware === undefined &&
    links.length === 0
  const plan = atLevel(arm.plan, null)
  return { ...arm, plan: isPlain ? atRate(plan, LIGHT.ratePerSecond) : plan }
}
