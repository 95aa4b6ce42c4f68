import { closeSync, fsyncSync, mkdtempSync, openSync, rmSync, writeSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { cpuSecondsIn, cpuSecondsOf, memoryBytesOf, processTotals } from '../../../src/base/io/process-totals.ts'
import { has } from '../../support/machine.ts'

test('reads the CPU time after a process name with spaces and parentheses', () => {
  // proc(5): pid (comm) state ppid pgrp session tty tpgid flags minflt cminflt majflt cmajflt utime stime …
  const stat = '4711 (node) (x) 3) S 1 4711 4711 0 -1 4194304 100 200 0 0 1234 66 0 0 20 0 11 0 5000 1 2 3'
  expect(cpuSecondsIn(stat)).toBe(13)
  expect(cpuSecondsIn('4711 (node) S 1')).toBeNull()
})

test('returns null for a process that does not exist', () => {
  expect(cpuSecondsOf(2 ** 30)).toBeNull()
})

test.runIf(has('Linux'))('reports the same CPU time of this process as Node', () => {
  const { user, system } = process.cpuUsage()
  expect(Math.abs((cpuSecondsOf(process.pid) ?? 0) - (user + system) / 1e6)).toBeLessThan(1)
})

test.runIf(has('Linux'))('reports the same memory use of this process as Node', () => {
  expect((memoryBytesOf(process.pid) ?? 0) / process.memoryUsage.rss()).toBeCloseTo(1, 0)
  expect(memoryBytesOf(2 ** 30)).toBeNull()
})

test.runIf(has('Linux'))('counts the bytes that this process has written to disk', () => {
  const folder = mkdtempSync(join(process.cwd(), 'node_modules', '.written-'))
  const before = processTotals(process.pid).bytesWritten
  const file = openSync(join(folder, 'file'), 'w')
  writeSync(file, Buffer.alloc(1_000_000, 1))
  fsyncSync(file)
  closeSync(file)
  const written = (processTotals(process.pid).bytesWritten ?? 0) - (before ?? 0)
  rmSync(folder, { recursive: true })
  expect(written).toBeGreaterThanOrEqual(before === null ? 0 : 1_000_000)
  expect(processTotals(2 ** 30)).toEqual({ cpuSeconds: null, bytesWritten: null })
})
