import { expect, test } from 'vitest'
import { ByteReader, ByteWriter } from '../../../src/base/kernel/bytes.ts'
import { readGetDataResponse } from '../../../src/protocol/wire/get-data.ts'
import { OpCode } from '../../../src/protocol/wire/op-code.ts'
import { type ReconfigRequest } from '../../../src/protocol/wire/reconfig.ts'
import { WireError } from '../../../src/protocol/wire/wire-error.ts'
import { COMMAND_FLAG } from '../../../src/engine/tree/command.ts'
import { DataTree } from '../../../src/engine/tree/data-tree.ts'
import { writeOutcome } from '../../../src/engine/tree/outcome.ts'
import { TestClient } from './test-client.ts'
import { writeReconfigRequest } from '../../protocol/wire/counterparts.ts'

const CONFIG = '/zookeeper/config'
const MEMBERS = 'server.1=a:2888:3888:participant\nserver.2=b:2888:3888:participant;0.0.0.0:2181'
const NO_CHANGE: ReconfigRequest = { joiningServers: null, leavingServers: null, newMembers: null, curConfigId: -1 }

/** A tree of epoch 1 configured by the first leader of an ensemble, and a client with all rights. */
function configured(): TestClient {
  const tree = new DataTree()
  tree.openEpoch()
  const leader = new TestClient(tree, 0, true)
  leader.timeMs = 77
  leader.command(OpCode.configure, new ByteWriter().string(MEMBERS).take())
  const client = new TestClient(tree)
  client.flags = COMMAND_FLAG.reconfig | COMMAND_FLAG.super
  return client
}

function config(client: TestClient): string {
  return Buffer.from(client.tree.getNode(CONFIG)?.dataBytes ?? []).toString()
}

function reconfig(client: TestClient, request: Partial<ReconfigRequest> = {}) {
  const record = new ByteWriter()
  writeReconfigRequest(record, { ...NO_CHANGE, ...request })
  const outcome = client.tree.apply(client.encode(OpCode.reconfig, record.take()))
  const out = new ByteWriter()
  writeOutcome(out, outcome)
  return { zxid: outcome.zxid, error: outcome.error, reply: out.take() }
}

test('lists the members and the zxid that opened the epoch as the version', () => {
  const client = configured()
  expect(config(client)).toBe(`${MEMBERS}\nversion=100000000`)
  expect(client.stat(CONFIG)).toMatchObject({
    czxid: 0,
    mzxid: 0x100000000,
    mtime: 77,
    version: -1,
    aversion: -1,
    dataLength: config(client).length,
  })
})

test('uses no zxid, so that the first transaction of the epoch stays the first', () => {
  expect(configured().tree.lastZxid).toBe(0x100000001) // the client's session
})

test('notifies watchers of the config when the members change', () => {
  const client = configured()
  client.exists(CONFIG, true)
  client.command(OpCode.configure, new ByteWriter().string('server.1=a:2888:3888:participant').take())
  expect(client.watcher.events).toEqual([{ type: 3, path: CONFIG, zxid: client.tree.lastZxid }])
})

test('lets everyone read the config but only super write it', () => {
  const client = configured()
  client.flags = 0
  expect(client.exists(CONFIG)).toMatchObject({ czxid: 0 })
  expect(client.setData(CONFIG, Buffer.from('x')).error).toBe(WireError.noAuth)
})

test('updates only the version for a reconfig without changes, and returns the config like getData', () => {
  const client = configured()
  client.exists(CONFIG, true)
  const { zxid, error, reply } = reconfig(client, { curConfigId: 0x100000000 })
  expect(error).toBe(WireError.ok)
  const text = `${MEMBERS}\nversion=${zxid.toString(16)}`
  expect(config(client)).toBe(text)
  const { data, stat } = readGetDataResponse(new ByteReader(reply))
  expect(data?.toString()).toBe(text)
  expect(stat).toMatchObject({ mzxid: zxid, version: -1 })
  expect(client.watcher.events).toEqual([{ type: 3, path: CONFIG, zxid }])
})

test.each<[string, number, Partial<ReconfigRequest>, number]>([
  ['is disabled without reconfigEnabled', COMMAND_FLAG.super, { curConfigId: 5 }, WireError.reconfigDisabled],
  ['checks the version first', COMMAND_FLAG.reconfig, { curConfigId: 5, leavingServers: 'x' }, WireError.badVersion],
  [
    'checks the format before the permission',
    COMMAND_FLAG.reconfig,
    { joiningServers: 'some thing' },
    WireError.badArguments,
  ],
  ['requires write permission on the config', COMMAND_FLAG.reconfig, { leavingServers: '3' }, WireError.noAuth],
  ['requires the permission even without changes', COMMAND_FLAG.reconfig, {}, WireError.noAuth],
  [
    'does not support removing members',
    COMMAND_FLAG.reconfig | COMMAND_FLAG.super,
    { leavingServers: '3' },
    WireError.unimplemented,
  ],
  [
    'does not support adding members',
    COMMAND_FLAG.reconfig | COMMAND_FLAG.super,
    { joiningServers: 'server.3=c:2888:3888;2181' },
    WireError.unimplemented,
  ],
  [
    'does not support replacing members',
    COMMAND_FLAG.reconfig | COMMAND_FLAG.skipAcl,
    { newMembers: 'server.3=c:2888:3888\nserver.4=d:2888:3888' },
    WireError.unimplemented,
  ],
])('handles a reconfig correctly: it %s', (_what, flags, request, error) => {
  const client = configured()
  client.flags = flags
  const before = client.tree.lastZxid
  expect(reconfig(client, request)).toMatchObject({ error, zxid: before + 1, reply: Buffer.alloc(0) })
  expect(config(client)).toBe(`${MEMBERS}\nversion=100000000`)
})

test('does not support reconfig on a standalone server', () => {
  const client = new TestClient(new DataTree())
  client.flags = COMMAND_FLAG.reconfig | COMMAND_FLAG.super
  expect(reconfig(client).error).toBe(WireError.unimplemented)
})

test('treats config data written by super as having no version', () => {
  const client = configured()
  client.setData(CONFIG, Buffer.from('server.1=x:1:2:participant'))
  expect(reconfig(client, { curConfigId: 0x100000000 }).error).toBe(WireError.badVersion)
})

// Results of Apache 3.8.0 for a client without write permission. Apache returns -13 for the last one, because server 5
// is not connected.
test.each<[Partial<ReconfigRequest>, number]>([
  [{ joiningServers: 'some thing' }, WireError.badArguments],
  [{ joiningServers: 'server.3=c:2888:3888' }, WireError.badArguments],
  [{ joiningServers: 'server.3=c:2888;2181' }, WireError.badArguments],
  [{ joiningServers: 'server.x=c:2888:3888;2181' }, WireError.marshallingError],
  [{ joiningServers: 'server.3=c:2888:3888:observer;0.0.0.0:2181' }, WireError.noAuth],
  [{ joiningServers: 'server.3=[::1]:2888:3888;2181, server.4=d:1:2|e:1:2;[::]:2181' }, WireError.noAuth],
  [{ joiningServers: 'server.2=b:2888:3888:observer;2181' }, WireError.badArguments],
  [{ leavingServers: 'x' }, WireError.marshallingError],
  [{ leavingServers: '1' }, WireError.badArguments],
  [{ leavingServers: '1', joiningServers: 'server.3=c:2888:3888;2181' }, WireError.noAuth],
  [{ newMembers: 'nonsense' }, WireError.badArguments],
  [{ newMembers: '' }, WireError.marshallingError],
  [{ newMembers: 'server.1=a:2888:3888' }, WireError.badArguments],
  [{ newMembers: 'server.1=a:2888:3888,server.5=e:2888:3888,group.1=1:5' }, WireError.noAuth],
])('validates the format of a reconfig with %o', (request, error) => {
  const client = configured()
  client.flags = COMMAND_FLAG.reconfig
  expect(reconfig(client, request).error).toBe(error)
})
