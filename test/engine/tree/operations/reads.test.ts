import { expect, test } from 'vitest'
import type { ByteReader } from '../../../../src/base/kernel/bytes.ts'
import { CreateMode } from '../../../../src/protocol/wire/create-mode.ts'
import {
  readGetAllChildrenNumberResponse,
  writeGetAllChildrenNumberRequest,
} from '../../../../src/protocol/wire/get-all-children-number.ts'
import {
  readGetChildren2Response,
  readGetChildrenResponse,
  writeGetChildrenRequest,
} from '../../../../src/protocol/wire/get-children.ts'
import { readGetDataResponse, writeGetDataRequest } from '../../../../src/protocol/wire/get-data.ts'
import { readGetEphemeralsResponse, writeGetEphemeralsRequest } from '../../../../src/protocol/wire/get-ephemerals.ts'
import { readMultiResult, type MultiResult } from '../../../../src/protocol/wire/multi-result.ts'
import { writeMultiEnd, writeMultiHeader } from '../../../../src/protocol/wire/multi.ts'
import { OpCode } from '../../../../src/protocol/wire/op-code.ts'
import { readWhoAmIResponse } from '../../../../src/protocol/wire/who-am-i.ts'
import { WireError } from '../../../../src/protocol/wire/wire-error.ts'
import { DataTree } from '../../../../src/engine/tree/data-tree.ts'
import { TestClient } from '../test-client.ts'
import { writeMultiReadRequest } from '../../../protocol/wire/counterparts.ts'

function freshClient(): TestClient {
  return new TestClient(new DataTree())
}

/** Throws when the answer is an error. */
function answerOf(answer: ByteReader | number): ByteReader {
  if (typeof answer === 'number') throw new Error(`unexpected error ${answer}`)
  return answer
}

test('returns data and Stat from getData, with the empty path as the root', () => {
  const client = freshClient()
  client.setData('/', Buffer.from('root'))
  for (const path of ['/', '']) {
    const answer = client.read(OpCode.getData, (out) => writeGetDataRequest(out, { path, watch: false }))
    const { data, stat } = readGetDataResponse(answerOf(answer))
    expect(data?.toString()).toBe('root')
    expect(stat).toEqual(client.stat('/'))
  }
})

test('does not validate paths in reads; only exists rejects NUL', () => {
  const client = freshClient()
  for (const path of ['a', '/a/', '//', '/.', '/a\0']) {
    expect(client.read(OpCode.getData, (out) => writeGetDataRequest(out, { path, watch: false }))).toBe(
      WireError.noNode,
    )
  }
  expect(client.exists('a')).toBe(WireError.noNode)
  expect(client.exists('/a\0')).toBe(WireError.badArguments)
})

test('returns names from getChildren, and also the Stat from getChildren2', () => {
  const client = freshClient()
  client.create('/a')
  for (const name of ['x', 'y', 'z']) client.create(`/a/${name}`)
  client.delete('/a/y')
  const request = { path: '/a', watch: false }
  const one = client.read(OpCode.getChildren, (out) => writeGetChildrenRequest(out, request))
  expect(readGetChildrenResponse(answerOf(one)).sort()).toEqual(['x', 'z'])
  const two = client.read(OpCode.getChildren2, (out) => writeGetChildrenRequest(out, request))
  const { children, stat } = readGetChildren2Response(answerOf(two))
  expect([[...children].sort(), stat]).toEqual([['x', 'z'], client.stat('/a')])
})

test('counts all descendants in getAllChildrenNumber, except the root itself', () => {
  const client = freshClient()
  const count = (path: string): number =>
    readGetAllChildrenNumberResponse(
      answerOf(client.read(OpCode.getAllChildrenNumber, (out) => writeGetAllChildrenNumberRequest(out, { path }))),
    )
  for (const path of ['/a', '/a/b', '/a/b/c', '/a/d', '/ab']) client.create(path)
  expect([count('/a'), count('/a/b'), count('/ab'), count('/')]).toEqual([3, 1, 0, 8])
})

test('requires READ only on the top znode in getAllChildrenNumber', () => {
  const client = freshClient()
  const count = (path: string) =>
    client.read(OpCode.getAllChildrenNumber, (out) => writeGetAllChildrenNumberRequest(out, { path }))
  const closed = [{ perms: 4, scheme: 'world', id: 'anyone' }]
  client.create('/a')
  client.create('/a/closed', { acl: closed })
  client.create('/a/closed/x')
  expect(count('/a/closed')).toBe(WireError.noAuth)
  expect(count('/none')).toBe(WireError.noNode)
  expect(readGetAllChildrenNumberResponse(answerOf(count('/a')))).toBe(2)
})

test('returns the ephemerals of the own session from getEphemerals, by string prefix', () => {
  const client = freshClient()
  const other = new TestClient(client.tree, 2)
  for (const path of ['/a1', '/a2', '/b']) client.create(path, { flags: CreateMode.ephemeral })
  other.create('/a3', { flags: CreateMode.ephemeral })
  const find = (prefixPath: string | null): string[] =>
    readGetEphemeralsResponse(
      answerOf(client.read(OpCode.getEphemerals, (out) => writeGetEphemeralsRequest(out, { prefixPath }))),
    ).sort()
  expect(find('/a')).toEqual(['/a1', '/a2'])
  for (const all of [null, '', ' ', '/']) expect(find(all)).toEqual(['/a1', '/a2', '/b'])
})

test('returns independent results from multiRead', () => {
  const client = freshClient()
  client.create('/a', { data: Buffer.from('x') })
  client.create('/closed', { acl: [{ perms: 2, scheme: 'world', id: 'anyone' }] })
  const answer = answerOf(
    client.read(OpCode.multiRead, (out) =>
      writeMultiReadRequest(out, [
        { kind: 'getData', request: { path: '/none', watch: true } },
        { kind: 'getData', request: { path: '/closed', watch: true } },
        { kind: 'getData', request: { path: '/a', watch: true } },
        { kind: 'getChildren', request: { path: '/a', watch: true } },
      ]),
    ),
  )
  const results: MultiResult[] = []
  for (let result = readMultiResult(answer); result !== null; result = readMultiResult(answer)) results.push(result)
  expect(results).toMatchObject([
    { kind: 'error', error: WireError.noNode },
    { kind: 'error', error: WireError.noAuth },
    { kind: 'getData', data: Buffer.from('x') },
    { kind: 'getChildren', children: [] },
  ])
  expect(client.tree.watches.count).toBe(0)
})

test('returns MARSHALLINGERROR and no partial answer for other operations in a multiRead', () => {
  const client = freshClient()
  const answer = client.read(OpCode.multiRead, (out) => {
    writeMultiHeader(out, OpCode.getData, -1)
    writeGetDataRequest(out, { path: '/', watch: false })
    writeMultiHeader(out, OpCode.exists, -1)
    writeGetDataRequest(out, { path: '/', watch: false })
    writeMultiEnd(out)
  })
  expect(answer).toBe(WireError.marshallingError)
})

test('returns the ids from whoAmI, with only the user name of a digest', () => {
  const client = freshClient()
  client.ids = [...client.ids, { scheme: 'digest', id: 'bob:hash' }]
  const answer = client.read(OpCode.whoAmI, () => undefined)
  expect(readWhoAmIResponse(answerOf(answer))).toEqual([
    { scheme: 'ip', user: '127.0.0.1' },
    { scheme: 'digest', user: 'bob' },
  ])
})

test('uses no zxid for a read and returns an error for a malformed one', () => {
  const client = freshClient()
  const { lastZxid, digest } = client.tree
  expect(client.read(OpCode.getData, (out) => void out.int32(50))).toBe(WireError.marshallingError)
  expect(client.read(OpCode.getData, (out) => void out.int32(-1))).toBe(WireError.marshallingError)
  expect(client.read(OpCode.setData, () => undefined)).toBe(WireError.unimplemented)
  expect(client.tree).toMatchObject({ lastZxid, digest })
})
