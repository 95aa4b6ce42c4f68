import { expect, test } from 'vitest'
import { fileSystemType, mountIn } from '../../../src/base/io/file-system-type.ts'
import { has } from '../../support/machine.ts'

const TABLE = [
  '22 28 0:20 / /proc rw,nosuid shared:12 - proc proc rw',
  '28 1 254:0 / / rw,relatime shared:1 - ext4 /dev/vda rw',
  '40 28 0:35 / /data rw - xfs /dev/vdb rw',
  '41 40 0:36 / /data/with\\040space rw shared:7 master:2 - btrfs /dev/vdc rw',
  '42 28 0:37 / /mnt rw - xfs /dev/vdd rw',
  '43 42 0:38 / /mnt rw - tmpfs tmpfs rw',
  '',
].join('\n')

test('returns the file system of the longest matching mount point', () => {
  expect(mountIn(TABLE, '/home/user')?.type ?? null).toBe('ext4')
  expect(mountIn(TABLE, '/data')?.type ?? null).toBe('xfs')
  expect(mountIn(TABLE, '/data/zookeeper')?.type ?? null).toBe('xfs')
  expect(mountIn(TABLE, '/database')?.type ?? null).toBe('ext4')
  expect(mountIn(TABLE, '/data/with space/x')?.type ?? null).toBe('btrfs')
})

test('prefers the later of two mounts on the same mount point', () => {
  expect(mountIn(TABLE, '/mnt/x')?.type ?? null).toBe('tmpfs')
})

test('returns null for an empty mount table', () => {
  expect(mountIn('', '/x')?.type ?? null).toBeNull()
})

test.runIf(has('Linux'))('finds the file system of /proc and of a path that does not exist yet', () => {
  expect(fileSystemType('/proc/self')).toBe('proc')
  expect(fileSystemType('/proc/no/such/folder')).toBe('proc')
})
