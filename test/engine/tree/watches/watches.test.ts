import { expect, test } from 'vitest'
import { OPEN_ACL } from '../../../../src/protocol/wire/acl.ts'
import { AddWatchMode, writeAddWatchRequest } from '../../../../src/protocol/wire/add-watch.ts'
import { CreateMode } from '../../../../src/protocol/wire/create-mode.ts'
import { writeGetChildrenRequest } from '../../../../src/protocol/wire/get-children.ts'
import { writeGetDataRequest } from '../../../../src/protocol/wire/get-data.ts'
import { OpCode } from '../../../../src/protocol/wire/op-code.ts'
import { WatcherType, writeRemoveWatchesRequest } from '../../../../src/protocol/wire/remove-watches.ts'
import {
  writeSetWatches2Request,
  writeSetWatchesRequest,
  type SetWatches2Request,
} from '../../../../src/protocol/wire/set-watches.ts'
import { WireError } from '../../../../src/protocol/wire/wire-error.ts'
import { DataTree } from '../../../../src/engine/tree/data-tree.ts'
import { TestClient } from '../test-client.ts'

const CREATED = 1
const DELETED = 2
const DATA_CHANGED = 3
const CHILDREN_CHANGED = 4

class WatchClient extends TestClient {
  getData(path: string): number {
    return this.#error(OpCode.getData, (out) => writeGetDataRequest(out, { path, watch: true }))
  }

  getChildren(path: string): number {
    return this.#error(OpCode.getChildren2, (out) => writeGetChildrenRequest(out, { path, watch: true }))
  }

  addWatch(path: string, mode: number): number {
    return this.#error(OpCode.addWatch, (out) => writeAddWatchRequest(out, { path, mode }))
  }

  removeWatches(path: string, type: number): number {
    return this.#error(OpCode.removeWatches, (out) => writeRemoveWatchesRequest(out, { path, type }))
  }

  checkWatches(path: string, type: number): number {
    return this.#error(OpCode.checkWatches, (out) => writeRemoveWatchesRequest(out, { path, type }))
  }

  setWatches(relativeZxid: number, lists: Partial<SetWatches2Request>): number {
    const none = { dataWatches: [], existWatches: [], childWatches: [] }
    return this.#error(OpCode.setWatches2, (out) =>
      writeSetWatches2Request(out, {
        ...none,
        persistentWatches: [],
        persistentRecursiveWatches: [],
        ...lists,
        relativeZxid,
      }),
    )
  }

  #error(type: number, write: Parameters<TestClient['read']>[1]): number {
    const answer = this.read(type, write)
    return typeof answer === 'number' ? answer : 0
  }
}

function freshClient(): WatchClient {
  return new WatchClient(new DataTree())
}

test('fires a data watch of getData or exists once, when the data changes', () => {
  const client = freshClient()
  client.create('/a')
  client.getData('/a')
  client.exists('/a', true)
  client.setData('/a', null)
  client.setData('/a', null)
  expect(client.watcher.take()).toEqual([`${DATA_CHANGED} /a`])
  expect(client.tree.watches.count).toBe(0)
})

test('sets a watch for a missing znode only in exists', () => {
  const client = freshClient()
  expect(client.getData('/a')).toBe(WireError.noNode)
  expect(client.getChildren('/a')).toBe(WireError.noNode)
  expect(client.tree.watches.count).toBe(0)
  expect(client.exists('/a', true)).toBe(WireError.noNode)
  client.create('/a')
  expect(client.watcher.take()).toEqual([`${CREATED} /a`])
})

test('requires no permission for exists and its watch', () => {
  const client = freshClient()
  client.create('/a', { acl: [{ perms: 2, scheme: 'world', id: 'anyone' }] })
  expect(client.exists('/a', true)).toMatchObject({ version: 0 })
  expect(client.tree.watches.count).toBe(1)
  expect(client.getData('/a')).toBe(WireError.noAuth)
})

test('fires a child watch when children are created or deleted, not for data', () => {
  const client = freshClient()
  client.create('/a')
  client.getChildren('/a')
  client.setData('/a', null)
  client.create('/a/b')
  client.delete('/a/b')
  expect(client.watcher.take()).toEqual([`${CHILDREN_CHANGED} /a`])
})

test('fires no watch for setACL and failed writes', () => {
  const client = freshClient()
  client.create('/a')
  client.getData('/a')
  client.getChildren('/a')
  client.addWatch('/', AddWatchMode.persistentRecursive)
  client.setAcl('/a', OPEN_ACL)
  client.setData('/a', null, 9)
  client.create('/a')
  expect(client.watcher.take()).toEqual([])
})

test('sends one NodeDeleted to a connection with several matching watches', () => {
  const client = freshClient()
  client.create('/a')
  client.getData('/a')
  client.getChildren('/a')
  client.addWatch('/a', AddWatchMode.persistent)
  client.addWatch('/', AddWatchMode.persistentRecursive)
  client.delete('/a')
  expect(client.watcher.take()).toEqual([`${DELETED} /a`])
})

test('fires the event of the znode before that of its parent', () => {
  const client = freshClient()
  client.getChildren('/')
  client.exists('/a', true)
  const created = client.create('/a')
  expect(client.watcher.events.map((event) => event.zxid)).toEqual([created.zxid, created.zxid])
  expect(client.watcher.take()).toEqual([`${CREATED} /a`, `${CHILDREN_CHANGED} /`])
  client.getData('/a')
  client.getChildren('/')
  client.delete('/a')
  expect(client.watcher.take()).toEqual([`${DELETED} /a`, `${CHILDREN_CHANGED} /`])
})

test('fires events for each operation of a multi in order, after the whole multi succeeded', () => {
  const client = freshClient()
  client.exists('/a', true)
  const request = { path: '/a', data: null, acl: OPEN_ACL, flags: CreateMode.persistent }
  const operations = [
    { kind: 'create', request } as const,
    { kind: 'setData', request: { path: '/a', data: null, version: -1 } } as const,
    { kind: 'delete', request: { path: '/a', version: -1 } } as const,
  ]
  client.multi([...operations, { kind: 'check', request: { path: '/none', version: -1 } }])
  expect(client.watcher.take()).toEqual([])
  client.multi(operations)
  expect(client.watcher.take()).toEqual([`${CREATED} /a`])
  client.addWatch('/a', AddWatchMode.persistent)
  client.multi(operations)
  expect(client.watcher.take()).toEqual([`${CREATED} /a`, `${DATA_CHANGED} /a`, `${DELETED} /a`])
})

test('keeps a persistent watch after a deletion and notifies only of direct children', () => {
  const client = freshClient()
  client.addWatch('/a', AddWatchMode.persistent)
  client.create('/a')
  client.create('/a/b')
  client.setData('/a/b', null)
  client.create('/a/b/c')
  client.delete('/a/b/c')
  client.delete('/a/b')
  client.setData('/a', null)
  client.delete('/a')
  client.create('/a')
  expect(client.watcher.take()).toEqual([
    `${CREATED} /a`,
    `${CHILDREN_CHANGED} /a`,
    `${CHILDREN_CHANGED} /a`,
    `${DATA_CHANGED} /a`,
    `${DELETED} /a`,
    `${CREATED} /a`,
  ])
})

test('notifies a recursive watch of all descendants but never of NodeChildrenChanged', () => {
  const client = freshClient()
  client.addWatch('/a', AddWatchMode.persistentRecursive)
  client.create('/ab')
  client.create('/a')
  client.create('/a/b')
  client.create('/a/b/c')
  client.setData('/a/b', null)
  client.delete('/a/b/c')
  expect(client.watcher.take()).toEqual([
    `${CREATED} /a`,
    `${CREATED} /a/b`,
    `${CREATED} /a/b/c`,
    `${DATA_CHANGED} /a/b`,
    `${DELETED} /a/b/c`,
  ])
})

test("notifies a recursive watch on the root of every change, including the root's own", () => {
  const client = freshClient()
  client.addWatch('/', AddWatchMode.persistentRecursive)
  client.create('/a')
  client.setData('/', null)
  expect(client.watcher.take()).toEqual([`${CREATED} /a`, `${DATA_CHANGED} /`])
})

test('does not affect a persistent watch by a one-shot watch on the same path', () => {
  const client = freshClient()
  client.create('/a')
  client.addWatch('/a', AddWatchMode.persistent)
  client.getData('/a')
  client.setData('/a', null)
  client.setData('/a', null)
  expect(client.watcher.take()).toEqual([`${DATA_CHANGED} /a`, `${DATA_CHANGED} /a`])
})

test('accepts only the modes 0 and 1 in addWatch, and checks neither the znode nor its ACL', () => {
  const client = freshClient()
  client.create('/closed', { acl: [{ perms: 0, scheme: 'world', id: 'anyone' }] })
  expect(client.addWatch('/closed', 0)).toBe(0)
  expect(client.addWatch('not a path', 1)).toBe(0)
  expect(client.addWatch('/a', 2)).toBe(WireError.marshallingError)
})

test('removes watches of the given type without an event, and returns NOWATCHER if there are none', () => {
  const client = freshClient()
  client.create('/a')
  client.getData('/a')
  client.getChildren('/a')
  client.addWatch('/a', AddWatchMode.persistent)
  client.addWatch('/a', AddWatchMode.persistentRecursive)
  for (const type of Object.values(WatcherType)) expect(client.checkWatches('/a', type)).toBe(0)
  expect(client.removeWatches('/a', WatcherType.children)).toBe(0)
  expect(client.removeWatches('/a', WatcherType.children)).toBe(WireError.noWatcher)
  expect(client.removeWatches('/a', WatcherType.persistent)).toBe(0)
  expect(client.removeWatches('/a', WatcherType.any)).toBe(0)
  expect(client.removeWatches('/a', WatcherType.any)).toBe(WireError.noWatcher)
  expect(client.checkWatches('/a', WatcherType.data)).toBe(WireError.noWatcher)
  expect(client.removeWatches('/a', 0)).toBe(WireError.marshallingError)
  expect(client.removeWatches('/a', 6)).toBe(WireError.marshallingError)
  client.delete('/a')
  expect(client.watcher.take()).toEqual([])
})

test('removes the watches of a closed connection and keeps those of others', () => {
  const client = freshClient()
  const other = new WatchClient(client.tree, 2)
  client.create('/a')
  for (const each of [client, other]) {
    each.getData('/a')
    each.getChildren('/a')
    each.addWatch('/a', AddWatchMode.persistent)
    each.addWatch('/', AddWatchMode.persistentRecursive)
  }
  client.tree.watches.removeWatcher(client.watcher)
  expect(client.tree.watches.count).toBe(4)
  client.delete('/a')
  expect(client.watcher.take()).toEqual([])
  expect(other.watcher.take()).toEqual([`${DELETED} /a`])
})

test('reports missed changes and sets the remaining watches in setWatches', () => {
  const client = freshClient()
  client.create('/same')
  client.create('/changed')
  client.create('/children')
  const seen = client.tree.lastZxid
  client.setData('/changed', null)
  client.create('/children/x')
  client.create('/there')
  const paths = ['/gone', '/changed', '/same', '/children']
  expect(
    client.setWatches(seen, { dataWatches: paths, existWatches: ['/there', '/absent'], childWatches: paths }),
  ).toBe(0)
  expect(client.watcher.events.every((event) => event.zxid === -1)).toBe(true)
  expect(client.watcher.take()).toEqual([
    `${DELETED} /gone`,
    `${DATA_CHANGED} /changed`,
    `${CREATED} /there`,
    `${DELETED} /gone`,
    `${CHILDREN_CHANGED} /children`,
  ])
  client.create('/absent')
  client.delete('/same')
  client.setData('/children', null)
  client.create('/changed/x')
  expect(client.watcher.take()).toEqual([
    `${CREATED} /absent`,
    `${DELETED} /same`,
    `${DATA_CHANGED} /children`,
    `${CHILDREN_CHANGED} /changed`,
  ])
})

test('sets persistent watches in setWatches2 without missed events', () => {
  const client = freshClient()
  client.create('/a')
  client.setWatches(0, { persistentWatches: ['/a'], persistentRecursiveWatches: ['/b'] })
  expect(client.watcher.take()).toEqual([])
  client.setData('/a', null)
  client.create('/b')
  expect(client.watcher.take()).toEqual([`${DATA_CHANGED} /a`, `${CREATED} /b`])
})

test('returns MARSHALLINGERROR for a null vector in setWatches and sets nothing', () => {
  const client = freshClient()
  const request = { relativeZxid: 0, dataWatches: ['/a'], existWatches: ['/a'], childWatches: [] }
  const answer = client.read(OpCode.setWatches, (out) => {
    writeSetWatchesRequest(out, request)
    out.truncate(out.size - 4)
    out.int32(-1)
  })
  expect(answer).toBe(WireError.marshallingError)
  expect(client.tree.watches.count).toBe(0)
  expect(client.read(OpCode.setWatches, (out) => writeSetWatchesRequest(out, request))).not.toBe(
    WireError.marshallingError,
  )
})

test('passes the ACL of the changed znode with an event, so that a server can hide it', () => {
  const client = freshClient()
  const acl = [{ perms: 2, scheme: 'world', id: 'anyone' }]
  const perms: number[] = []
  const watcher = {
    onWatchEvent: (...event: [number, string, number, { worldPerms: number }]) => perms.push(event[3].worldPerms),
  }
  client.tree.watches.recursive.add('/', watcher)
  client.tree.watches.child.add('/', watcher)
  client.create('/a', { acl })
  client.setData('/a', null)
  expect(perms).toEqual([2, 31, 2])
})
