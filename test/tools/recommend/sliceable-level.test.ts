import { expect, test } from 'vitest'
import { GIB } from '../../../src/base/kernel/units.ts'
import type { RunPlan } from '../../../src/plan/model/plan.ts'
import { thisMachine } from '../../../src/harness/measure/machine/machine-check.ts'
import { sliceableLevel } from '../../../src/tools/recommend/trials/sliceable-level.ts'
import { armsOf } from '../compare/simulated-machine.ts'

const machine = { ...thisMachine(), platform: 'linux', memoryBytes: 16 * GIB } as const

test.each([
  ['a long queue without a plateau gets shorter', 'small-cluster', 'bound', 220, 16],
  ['a short queue stays', 'small-cluster', 'bound', 50, 64],
  ['a plateau keeps its load', 'small-cluster', 'plateau', 220, 64],
  ['the load stays if even that of the workload is too slow for slices', 'small-cluster', 'bound', 2_000, 64],
  ['servers that cannot pause keep their load', 'wan-regional', 'bound', 220, 64],
] as const)('%s', (_, profile, end, waitMs, inFlight) => {
  const plan = armsOf([profile, profile], { workload: 'large-znodes', closed: true })[0]?.plan as RunPlan
  expect(sliceableLevel({ inFlight: 64, generators: 1, waitMs, end }, plan, machine)).toEqual({
    inFlight,
    generators: 1,
    waitMs: (waitMs * inFlight) / 64,
    end,
  })
})
