import { expect, test } from 'vitest'
import { checkMachine, type MachineRoom } from '../../../src/harness/measure/machine/machine-check.ts'
import type { RunPlan, Workload } from '../../../src/plan/model/plan.ts'
import { plainShape } from '../../../src/plan/workload/workload-shape.ts'
import { settingFrom } from '../../plan/saved-plan.ts'

const GIB = 2 ** 30
const ROOM: MachineRoom = {
  memoryBytes: 8 * GIB,
  heapBytes: 2 * GIB,
  openFiles: 1_024,
  dataBytes: 300 * 2 ** 20,
  logBytes: 300 * 2 ** 20,
}

function check(workload: Partial<Workload>, valueBytes = 100, more: Partial<RunPlan> = {}): void {
  const plan = {
    remote: null,
    voters: 3,
    observers: 0,
    generators: 1,
    apache: null,
    settings: [],
    gaps: [],
    load: { kind: 'closed' },
    warmupMs: 0,
    durationMs: 600_000,
    origins: {
      load: '--rate',
      'workload.inFlight': '--in-flight',
      'workload.sessions': '--sessions',
      'workload.keyCount': 'profile big',
    },
    workload: {
      name: 'test',
      mix: { get: 1 },
      sessions: 1,
      inFlight: 1,
      valueSizeBytes: valueBytes,
      keyCount: 1,
      shape: plainShape(valueBytes),
      ...workload,
    },
  }
  checkMachine({ ...plan, ...more } as unknown as RunPlan, ROOM)
}

test('accepts a plan that fits', () => {
  check({ sessions: 900, inFlight: 100, keyCount: 100_000 })
})

test('refuses more requests in flight than the load generators have memory for', () => {
  expect(() => check({ sessions: 10_000, inFlight: 10_000 })).toThrow(
    /--in-flight: .*100000000 requests, which need at least 47 GiB of memory; the load generators can use 2 GiB/,
  )
})

test('refuses more sessions than a process may open files', () => {
  expect(() => check({ sessions: 1_000 })).toThrow(/--sessions: 1000 sessions need 1064 open files .* limit is 1024/)
})

test('refuses znodes that do not fit into the memory or on the disk', () => {
  expect(() => check({ keyCount: 3_000_000 }, 1_000_000)).toThrow(
    /profile big: 3000000 znodes .* need at least 8\.2 TiB of memory/,
  )
  expect(() => check({ keyCount: 1_000 }, 1_000_000)).toThrow(/need at least 2\.8 GiB of disk space; 300 MiB are free/)
})

test('refuses more sessions than a server can open, although the generators can', () => {
  check({ sessions: 1_500 }, 100, { generators: 4 })
  expect(() => check({ sessions: 1_500 }, 100, { generators: 4, voters: 1 })).toThrow(
    /a server with 1500 sessions.*ulimit -n/,
  )
})

test('refuses a rate only if the log between two snapshots cannot fit', () => {
  const load = { kind: 'open', ratePerSecond: 100, arrivals: 'constant' } as const
  const settings = [settingFrom('snapCount', '100', '--set')]
  expect(() => check({ mix: { set: 1 } }, 100_000, { load })).toThrow(/logs need up to .* GiB.*300 MiB are free/)
  check({ mix: { set: 1 } }, 100_000, { load, settings })
  check({ mix: { get: 1 } }, 100_000, { load })
})
