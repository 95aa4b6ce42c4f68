import { expect, test } from 'vitest'
import type { Ensemble } from '../../../src/harness/ensemble/ensemble.ts'
import { LostServers } from '../../../src/harness/measure/run/lost-servers.ts'

test('a run continues without a server that was killed from outside, as long as a majority is left', () => {
  const lost = new LostServers({ voters: 3 })
  expect(lost.add(1, null, 'SIGKILL')).toBe(true)
  expect(lost.signal.aborted).toBe(false)
  expect(lost.add(2, null, 'SIGKILL')).toBe(false)
  expect(lost.signal.aborted).toBe(true)
})

test('a run fails and names the disk if a server ended because its disk is full', async () => {
  const log = 'log.0: cannot write to the file: no space left on the device (ENOSPC).\n'
  const ensemble = {
    servers: () => Promise.resolve([{ id: 1, dataDir: '/full/data' }]),
    logs: () => Promise.resolve(new Map([[1, log]])),
  } as unknown as Ensemble
  const lost = new LostServers({ voters: 1 })
  expect(await lost.error(ensemble)).toBeNull()
  expect(lost.add(1, 1, null)).toBe(false)
  expect(await lost.error(ensemble)).toMatchObject({ code: 'DiskFailed', where: '/full/data' })
})
