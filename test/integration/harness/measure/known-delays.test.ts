import { setTimeout } from 'node:timers/promises'
import { describe, expect, test } from 'vitest'
import type { PoolPhase } from '../../../../src/harness/measure/generators/generator-pool.ts'
import { GeneratorPool } from '../../../../src/harness/measure/generators/generator-pool.ts'
import { PhaseFigures } from '../../../../src/harness/measure/result/phase-figures.ts'
import type { BootPhase } from '../../../../src/harness/measure/result/bench-result.ts'
import { plainShape } from '../../../../src/plan/workload/workload-shape.ts'
import { disagreements } from './stalling-server/agreement.ts'
import { RunningServer } from './stalling-server/running-server.ts'
import type { ConstantLoad, Delays } from './stalling-server/script.ts'

const SESSIONS = 16
const BIMODAL: Delays = { slowOneIn: SESSIONS, fastMs: 20, slowMs: 120, stall: null }

const workload = {
  name: 'get',
  mix: { get: 1 },
  sessions: SESSIONS,
  inFlight: 1,
  valueSizeBytes: 100,
  keyCount: 10,
  shape: plainShape(100),
}

describe('with real sockets and a server with known delays', () => {
  // test/long/harness/measure runs the same check for 10 s with the complete command.
  test('percentiles match known delays, including a stall that a closed loop hides', async () => {
    await using server = await RunningServer.start()
    await using pool = GeneratorPool.start(
      {
        hosts: server.hosts,
        chroot: '',
        workload,
        seed: 1,
        sessionTimeoutMs: 10_000,
        tls: null,
        digest: null,
        urls: [],
      },
      1,
    )
    await pool.open()

    const phase = async (delays: Delays, load: PoolPhase['load'], seconds: number): Promise<BootPhase> => {
      await server.play(delays)
      return PhaseFigures.ofBoot(await pool.run({ name: 'test', load, durationMs: seconds * 1_000 })).boot
    }
    const disagreementsOf = async (delays: Delays, load: ConstantLoad): Promise<readonly string[]> => {
      const { ratePerSecond, seconds } = load
      const measured = await phase(delays, { kind: 'open', ratePerSecond, arrivals: 'constant' }, seconds)
      expect(measured.errors).toEqual({})
      return disagreements({ load, delays, phase: measured, serverLateMs: await server.lateMsMax() })
    }

    expect(await disagreementsOf(BIMODAL, { ratePerSecond: 500, seconds: 1 })).toEqual([])
    const stall = { fromMs: 800, toMs: 1_100 }
    expect(await disagreementsOf({ ...BIMODAL, stall }, { ratePerSecond: 500, seconds: 2 })).toEqual([])

    // A stall of 0.3 s in a run of 1 s would affect 30 % of the requests of an open loop.
    const closed = await phase({ ...BIMODAL, slowMs: 20, stall: { fromMs: 300, toMs: 600 } }, { kind: 'closed' }, 1)
    expect(closed.latencyUs.max).toBeGreaterThanOrEqual(300_000)
    expect(closed.latencyUs.p90).toBeLessThan(150_000)

    // The check itself: a generator that stands still for a second reports its lateness, and still fails.
    const pid = closed.generators[0]?.pid
    if (pid === undefined) throw new Error('the phase has no generator')
    const late = disagreementsOf(BIMODAL, { ratePerSecond: 500, seconds: 3 })
    await setTimeout(1_000)
    process.kill(pid, 'SIGSTOP')
    await setTimeout(1_000)
    process.kill(pid, 'SIGCONT')
    expect(await late).toContainEqual(expect.stringMatching(/^p99 is /))
    await pool.close()
  })
})
