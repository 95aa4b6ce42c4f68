import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'

import { cgroupCores, cgroupMemoryBytes } from '../../src/base/io/cgroup.ts'

let root: string

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'cgroup-test-'))
})

afterEach(() => {
  rmSync(root, { recursive: true })
})

function files(texts: Readonly<Record<string, string>>): void {
  for (const [name, text] of Object.entries(texts)) {
    mkdirSync(dirname(join(root, name)), { recursive: true })
    writeFileSync(join(root, name), text)
  }
}

test('version 2: the quota is converted to cores, and max means no limit', () => {
  files({ 'cpu.max': '150000 100000\n', 'memory.max': '536870912\n' })
  expect([cgroupCores(root), cgroupMemoryBytes(root)]).toEqual([1.5, 2 ** 29])
  files({ 'cpu.max': 'max 100000\n', 'memory.max': 'max\n' })
  expect([cgroupCores(root), cgroupMemoryBytes(root)]).toEqual([null, null])
})

test('version 1: a quota of -1 and the largest byte count mean no limit', () => {
  files({
    'cpu/cpu.cfs_quota_us': '50000\n',
    'cpu/cpu.cfs_period_us': '100000\n',
    'memory/memory.limit_in_bytes': '1048576\n',
  })
  expect([cgroupCores(root), cgroupMemoryBytes(root)]).toEqual([0.5, 2 ** 20])
  files({ 'cpu/cpu.cfs_quota_us': '-1\n', 'memory/memory.limit_in_bytes': '9223372036854771712\n' })
  expect([cgroupCores(root), cgroupMemoryBytes(root)]).toEqual([null, null])
})

test('without cgroup files there is no limit', () => {
  expect([cgroupCores(root), cgroupMemoryBytes(root)]).toEqual([null, null])
})
