import { describe, expect, test } from 'vitest'
import { ElectionGreeting } from '../../../../src/harness/ensemble/apache/election-greeting.ts'

/** First message of server 2 with version -65536, as written by QuorumCnxManager 3.8.0. */
const GREETING = Buffer.from(`ffffffffffff0000${'0000000000000002'}${'0000000f'}`, 'hex')
const ADDRESS = '127.0.0.1:38459'

describe('the first message of an election connection', () => {
  test('gets the new address, and later data stays unchanged', () => {
    const greeting = new ElectionGreeting('127.0.0.1:7')
    const changed = greeting.next(Buffer.concat([GREETING, Buffer.from(`${ADDRESS}more`)]))
    expect(changed.toString('hex')).toBe(
      `ffffffffffff000000000000000000020000000b${Buffer.from('127.0.0.1:7more').toString('hex')}`,
    )
    expect(greeting.next(Buffer.from('and on')).toString()).toBe('and on')
  })

  test('is changed even if it arrives byte by byte', () => {
    const greeting = new ElectionGreeting('127.0.0.1:7')
    const all = [...Buffer.concat([GREETING, Buffer.from(`${ADDRESS}!`)])].map((byte) => greeting.next(Buffer.of(byte)))
    expect(Buffer.concat(all).subarray(20).toString()).toBe('127.0.0.1:7!')
  })

  test.each([
    ['another version', Buffer.from('0000000000000002ffff', 'hex')],
    ['an empty address', Buffer.concat([GREETING.subarray(0, 16), Buffer.alloc(8)])],
    ['TLS', Buffer.from('16030100f8010000f40303', 'hex')],
  ])('stays unchanged with %s', (_, bytes) => {
    expect(new ElectionGreeting('127.0.0.1:7').next(bytes)).toEqual(bytes)
  })

  test('is forwarded unchanged when it remains incomplete', () => {
    const greeting = new ElectionGreeting('127.0.0.1:7')
    expect(greeting.next(GREETING).length).toBe(0)
    expect(greeting.rest()).toEqual(GREETING)
    expect(greeting.rest().length).toBe(0)
  })
})
