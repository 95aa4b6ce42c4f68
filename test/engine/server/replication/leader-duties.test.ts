import { expect, test } from 'vitest'
import { OpCode } from '../../../../src/protocol/wire/op-code.ts'
import { WireError } from '../../../../src/protocol/wire/wire-error.ts'
import { ByteWriter } from '../../../../src/base/kernel/bytes.ts'
import { COMMAND_FLAG } from '../../../../src/engine/tree/command.ts'
import { LeadingWorld } from './leading-world.ts'
import { writeReconfigRequest } from '../../../protocol/wire/counterparts.ts'

const MEMBERS = 'server.1=a:2888:3888:participant\nserver.2=b:2888:3888:participant'

function configOf(world: LeadingWorld): string {
  return Buffer.from(world.tree.getNode('/zookeeper/config')?.data ?? []).toString()
}

test('a new leader writes its members to /zookeeper/config before any other command', () => {
  const world = new LeadingWorld({}, MEMBERS)
  expect(world.proposedTypes).toEqual([OpCode.configure])
  expect(configOf(world)).toBe(`${MEMBERS}\nversion=1`)
})

test('a leader writes nothing if /zookeeper/config has its members already', () => {
  const world = new LeadingWorld({}, MEMBERS)
  world.reopen(MEMBERS)
  expect(world.proposedTypes).toEqual([OpCode.configure])
  world.reopen(`${MEMBERS}\nserver.3=c:2888:3888:participant`)
  expect(world.proposedTypes).toEqual([OpCode.configure, OpCode.configure])
})

test('a standalone server keeps /zookeeper/config empty, and clears it if it was a member of an ensemble', () => {
  expect(new LeadingWorld().proposedTypes).toEqual([])
  const world = new LeadingWorld({}, MEMBERS)
  world.reopen('')
  expect(configOf(world)).toBe('')
})

test('logs a reconfig request that would change the members', () => {
  const world = new LeadingWorld({}, MEMBERS)
  const record = new ByteWriter()
  const joiningServers = 'server.4=d:2888:3888;2181'
  writeReconfigRequest(record, { joiningServers, leavingServers: null, newMembers: null, curConfigId: -1 })
  world.client.flags = COMMAND_FLAG.reconfig | COMMAND_FLAG.super
  const command = world.client.encode(OpCode.reconfig, record.take())
  const outcome = world.tree.apply(command)
  world.duties.onApplied(outcome)
  expect(outcome.error).toBe(WireError.unimplemented)
  expect(world.notes).toEqual([
    'rejected a reconfig request: the built-in engine cannot change the members of a running ensemble',
  ])
})
