import { tmpdir } from 'node:os'
import { expect, test } from 'vitest'
import { durabilityOf, environmentOf } from '../../../src/harness/measure/result/environment.ts'

test('durability depends on forceSync, file system and platform', () => {
  expect(durabilityOf({ isUnsafe: false, engine: 'builtin' }, 'ext4', 'linux')).toBe('synced')
  expect(durabilityOf({ isUnsafe: true, engine: 'builtin' }, 'ext4', 'linux')).toBe('unsynced')
  expect(durabilityOf({ isUnsafe: false, engine: 'builtin' }, 'tmpfs', 'linux')).toBe('unsynced')
  expect(durabilityOf({ isUnsafe: false, engine: 'builtin' }, null, 'linux')).toBe('unknown')
  expect(durabilityOf({ isUnsafe: false, engine: 'builtin' }, null, 'darwin')).toBe('synced')
  expect(durabilityOf({ isUnsafe: false, engine: 'apache' }, null, 'darwin')).toBe('unknown')
  expect(durabilityOf({ isUnsafe: false, engine: 'builtin' }, null, 'win32')).toBe('unknown')
  expect(durabilityOf({ isUnsafe: true, engine: 'builtin' }, null, 'darwin')).toBe('unsynced')
})

test('the environment has versions, hardware and file systems', () => {
  const environment = environmentOf({ dataFolder: tmpdir(), logFolder: tmpdir() })
  expect(environment.zktune).toMatch(/^\d+\.\d+\.\d+/)
  expect(environment.node).toBe(process.version)
  expect(environment.cores).toBeGreaterThan(0)
  expect(environment.memoryBytes).toBeGreaterThan(1e8)
  // Node's clock counts nanoseconds; one of a millisecond would make latencies of less than that meaningless.
  expect(environment.clockResolutionUs).toBeGreaterThan(0)
  expect(environment.clockResolutionUs).toBeLessThan(1_000)
  expect(environment.platform.startsWith(process.platform)).toBe(true)
})

test('compares the devices of log and data only for separate folders', () => {
  expect(environmentOf({ dataFolder: tmpdir(), logFolder: tmpdir() }).isLogApart).toBe(false)
  expect(environmentOf({ dataFolder: tmpdir(), logFolder: null }).isLogApart).toBeNull()
  expect(environmentOf({ dataFolder: tmpdir(), logFolder: '/proc' }).isLogApart).toBe(
    process.platform === 'linux' ? true : null,
  )
})
