import { expect, test } from 'vitest'
import type { ServerUse } from '../../../src/harness/ensemble/ensemble.ts'
import { warmCpuSeconds } from '../../../src/harness/measure/run/phase-use.ts'

function usage(cpuSeconds: number | null, threadMs: Readonly<Record<string, number>>): Map<number, ServerUse> {
  const threads = Object.entries(threadMs).map(([name, cpuMs], id) => ({ id, name, cpuMs, waitMs: 0, runs: 1 }))
  return new Map([[1, { pid: 7, cpuSeconds, bytesWritten: 0, memoryBytes: 0, compilationMs: null, threads }]])
}

test('the CPU time of the copy has the collector, but not the JIT compilers', () => {
  const before = usage(10, { 'GC Thread#0': 500, 'C2 CompilerThre': 4_000 })
  const after = usage(16, { 'GC Thread#0': 1_500, 'C2 CompilerThre': 6_000, 'C1 CompilerThre': 500 })
  expect(warmCpuSeconds(before, after)).toBe(3.5)
  expect(warmCpuSeconds(before, usage(null, {}))).toBeNaN()
})
