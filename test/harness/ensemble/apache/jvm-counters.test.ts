import { expect, test } from 'vitest'
import { readJvmCounters } from '../../../../src/harness/ensemble/apache/jvm-counters.ts'

/** A file as HotSpot writes it: a prologue, then entries with the offsets of name and value. */
function counterFile(entries: readonly (readonly [name: string, value: bigint | string])[], isLittle: boolean): Buffer {
  const parts = entries.map(([name, value]) => {
    const nameBytes = Math.ceil((name.length + 1) / 8) * 8
    const entry = Buffer.alloc(24 + nameBytes + 8)
    const int = (number: number, at: number): unknown =>
      isLittle ? entry.writeInt32LE(number, at) : entry.writeInt32BE(number, at)
    int(entry.length, 0)
    int(24, 4)
    int(typeof value === 'string' ? value.length : 0, 8)
    entry.write(typeof value === 'string' ? 'B' : 'J', 12)
    int(24 + nameBytes, 16)
    entry.write(name, 24)
    if (typeof value === 'string') entry.write(value, 24 + nameBytes)
    else if (isLittle) entry.writeBigInt64LE(value, 24 + nameBytes)
    else entry.writeBigInt64BE(value, 24 + nameBytes)
    return entry
  })
  const prologue = Buffer.alloc(32)
  prologue.writeUInt32BE(0xcafec0c0, 0)
  prologue.writeUInt8(isLittle ? 1 : 0, 4)
  if (isLittle) {
    prologue.writeInt32LE(32, 24)
    prologue.writeInt32LE(entries.length, 28)
  } else {
    prologue.writeInt32BE(32, 24)
    prologue.writeInt32BE(entries.length, 28)
  }
  return Buffer.concat([prologue, ...parts])
}

test.each([true, false])('reads the integer counters of a JVM (little endian: %s)', (isLittle) => {
  const file = counterFile(
    [
      ['java.ci.totalTime', 123_456_789_012n],
      ['java.rt.vmArgs', '-Xmx1m'],
      ['sun.os.hrt.frequency', 1_000_000_000n],
    ],
    isLittle,
  )
  expect([...readJvmCounters(file)]).toEqual([
    ['java.ci.totalTime', 123_456_789_012],
    ['sun.os.hrt.frequency', 1_000_000_000],
  ])
})

test('a damaged or unknown file has no counters after the damage', () => {
  const file = counterFile(
    [
      ['one', 1n],
      ['two', 2n],
    ],
    true,
  )
  expect(readJvmCounters(file.subarray(0, 80)).size).toBe(1)
  expect(readJvmCounters(Buffer.alloc(100)).size).toBe(0)
  expect(readJvmCounters(Buffer.alloc(3)).size).toBe(0)
})
