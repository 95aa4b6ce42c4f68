import { expect, test } from 'vitest'
import { readServerArguments, writeServerArguments } from '../../../src/engine/process/server-arguments.ts'
import { readPeerRelays, withPeerRelays } from '../../../src/engine/process/peer-relays.ts'
import { serverSettings } from '../server/fake-world.ts'

const MEMBERS = [1, 2, 3].map((id) => ({ id, host: '127.0.0.1', peerPort: 1000 + id, isObserver: false }))

test('passes relay ports and folders to remove to a server process', () => {
  const told = {
    config: 'x/zoo.cfg',
    orphanRemoves: ['a', 'b'],
    reaches: new Map([
      [2, 4002],
      [3, 4003],
    ]),
  }
  expect(readServerArguments(writeServerArguments(told))).toEqual(told)
})

test('adds the relay port next to the configured address of the peer', () => {
  const { members } = withPeerRelays(serverSettings({}, MEMBERS), readPeerRelays(['2=4002']))
  expect(members[1]).toEqual({ ...MEMBERS[1], reachedAt: { host: '127.0.0.1', peerPort: 4002 } })
  expect(members[2]).toEqual(MEMBERS[2])
})

test.each(['2', '2=', '=4002', '2=host:4002', '0=4002', '2=400200'])('rejects %s', (word) => {
  expect(() => readPeerRelays([word])).toThrow(/--reaches/)
})

// These are the settings of server 3.
test.each(['3=4003', '4=4004'])('rejects %s, which does not refer to another server', (word) => {
  expect(() => withPeerRelays(serverSettings({}, MEMBERS), readPeerRelays([word]))).toThrow(
    /does not refer to another server/,
  )
})
