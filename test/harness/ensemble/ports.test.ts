import { connect } from 'node:net'
import { expect, test } from 'vitest'
import { holdFreePorts, holdPortsFrom } from '../../../src/harness/ensemble/ports.ts'

test('reserves distinct ports below the range of outgoing connections', async () => {
  await using held = await holdFreePorts(20)
  expect(new Set(held.ports).size).toBe(20)
  for (const port of held.ports) {
    expect(port).toBeGreaterThanOrEqual(15_000)
    expect(port).toBeLessThan(32_768)
    await expect(holdPortsFrom(port, 1)).rejects.toMatchObject({ code: 'PortInUse', where: `127.0.0.1:${port}` })
  }
})

test('releases ports for reuse, also when release is called twice', async () => {
  const held = await holdFreePorts(1)
  const port = held.ports[0] as number
  await held.release()
  await held.release()
  await using again = await holdPortsFrom(port, 1)
  expect(again.ports).toEqual([port])
})

test('reserves no port of a range in which one is taken', async () => {
  const first = await rowOfTwo()
  await using taken = await holdPortsFrom(first + 1, 1)
  await expect(holdPortsFrom(first, 2)).rejects.toMatchObject({ code: 'PortInUse', where: `127.0.0.1:${first + 1}` })
  await using left = await holdPortsFrom(first, 1)
  expect([...left.ports, ...taken.ports]).toEqual([first, first + 1])
})

test('rejects a range beyond port 65535', async () => {
  await expect(holdPortsFrom(65_535, 2)).rejects.toMatchObject({ code: 'PortInUse' })
})

test('disconnects clients of a reserved port', async () => {
  await using held = await holdFreePorts(1)
  const socket = connect({ host: '127.0.0.1', port: held.ports[0] as number })
  socket.on('error', () => undefined)
  await new Promise((resolve) => socket.once('close', resolve))
})

/** @returns the first of two consecutive free ports */
async function rowOfTwo(): Promise<number> {
  for (;;) {
    const held = await holdFreePorts(1)
    const first = held.ports[0] as number
    await held.release()
    try {
      const row = await holdPortsFrom(first, 2)
      await row.release()
      return first
    } catch {
      // The next port is taken: try another one.
    }
  }
}
