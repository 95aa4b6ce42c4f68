import { monitorEventLoopDelay, performance } from 'node:perf_hooks'
import type { CostMeter } from './generate.ts'
import type { RecordedCosts } from './generator-message.ts'

const SAMPLING_MS = 10

/** Measures CPU time and event loop delay of this process. */
export class ProcessCosts implements CostMeter {
  readonly #delay = monitorEventLoopDelay({ resolution: SAMPLING_MS })
  #before: NodeJS.CpuUsage = process.cpuUsage()
  #loopBefore = performance.eventLoopUtilization()

  start(): void {
    this.#before = process.cpuUsage()
    this.#loopBefore = performance.eventLoopUtilization()
    this.#delay.reset()
    this.#delay.enable()
  }

  stop(): RecordedCosts {
    this.#delay.disable()
    const { user, system } = process.cpuUsage(this.#before)
    // Node records the time between samples, so the sampling interval is subtracted.
    const lateMs = (nanoseconds: number): number => Math.max(0, nanoseconds / 1e6 - SAMPLING_MS)
    return {
      pid: process.pid,
      cpuSeconds: (user + system) / 1e6,
      loopSeconds: performance.eventLoopUtilization(this.#loopBefore).active / 1_000,
      eventLoopDelayMs: {
        p50: lateMs(this.#delay.percentile(50)),
        p99: lateMs(this.#delay.percentile(99)),
        max: lateMs(this.#delay.max),
      },
    }
  }
}
