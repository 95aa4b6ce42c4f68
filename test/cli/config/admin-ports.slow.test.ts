import { once } from 'node:events'
import { createServer as createHttpServer } from 'node:http'
import { createServer, type AddressInfo, type Server } from 'node:net'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { connectFlags } from '../../../src/plan/profiles/command-flags.ts'
import { readAccessFlags } from '../../../src/plan/profiles/remote-flags.ts'
import { NUMBERS } from '../../../src/library/package/option-kinds.ts'
import { zktune } from '../zktune.ts'

const SRVR = 'Zookeeper version: 3.9.6-x, built on 2026\nMode: follower\nNode count: 5\n'
const REFUSAL = 'x is not executed because it is not in the whitelist.\n'
const listeners: Server[] = []
const clientPorts: number[] = []
const adminPorts: number[] = []

async function portOf(server: Server): Promise<number> {
  listeners.push(server)
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return (server.address() as AddressInfo).port
}

// The servers allow only srvr, so each id must come from the AdminServer of that server.
beforeAll(async () => {
  for (const id of [1, 2, 3]) {
    const client = createServer((socket) => {
      socket.on('error', () => undefined)
      socket.once('data', (word) => socket.end(word.toString() === 'srvr' ? SRVR : REFUSAL))
    })
    const admin = createHttpServer((_, response) => {
      const page = { server_id: id, tick_time: 2000, command: 'configuration', error: null }
      response.setHeader('connection', 'close').end(JSON.stringify(page, null, 2))
    })
    clientPorts.push(await portOf(client))
    adminPorts.push(await portOf(admin))
  }
})

afterAll(() => listeners.forEach((each) => each.close()))

function inspect(ports: readonly number[]): ReturnType<typeof zktune> {
  const from = clientPorts.map((port) => `127.0.0.1:${port}`).join()
  return zktune('inspect', '--from', from, '--admin-port', ports.join(), '--metrics-port', `${ports[0]}`, '--json')
}

test('asks each server at its own AdminServer port', async () => {
  expect(JSON.parse((await inspect(adminPorts)).stdout)).toMatchObject({ servers: [{ id: 1 }, { id: 2 }, { id: 3 }] })
})

test('refuses a list with another number of ports', async () => {
  const { code, stdout, stderr } = await inspect(adminPorts.slice(1))
  expect(code).toBe(2)
  expect(stdout + stderr).toContain('got 2 ports for 3 servers')
})

test('keeps the list in the command that repeats a run', () => {
  const access = readAccessFlags({ adminPort: '8080,8081' }, [])
  expect(connectFlags({ connect: 'a:1,a:2', chroot: null, access })['--admin-port']).toBe('8080,8081')
})

test('reads 8,080 as one port', () => {
  expect(readAccessFlags({ adminPort: '8,080' }, [])).toEqual(readAccessFlags({}, []))
})

test('the library takes a number or an array', () => {
  expect([8080, [8080, 8081], [], '8080'].map(NUMBERS.toFlag)).toEqual(['8080', '8080,8081', null, null])
})
