import { expect, test } from 'vitest'
import { startNotes } from '../../src/plan/gaps/plan-gaps.ts'
import { armsOf } from '../tools/compare/simulated-machine.ts'
import { readPlan } from '../../src/library/plan/planner.ts'

const planWith = (...profile: string[]) => readPlan({ profile })

test.each([
  ['tls-client', 'sasl-client', { clients: { tls: 'server', auth: 'sasl' } }],
  ['mtls-client', 'tls-quorum', { clients: { tls: 'mutual' } }],
  ['volatile', 'compressed-snapshots', { isUnsafe: true }],
])('applies %s and %s in both orders, without a note', (one, other, expected) => {
  for (const plan of [planWith(one, other), planWith(other, one)]) {
    expect(plan).toMatchObject(expected)
    expect(startNotes(plan)).toEqual([])
  }
})

test.each([
  ['digest-acl', 'sasl-client', 'clientAuth=digest'],
  ['mtls-client', 'tls-client', 'ssl.clientAuth=need'],
  ['volatile', 'durable', 'forceSync=no'],
  ['observers', 'medium-cluster', 'observers=2'],
])('names the value of %s that loses against %s', (one, other, value) => {
  expect(startNotes(planWith(one, other)).join()).toContain(
    `profile ${one}: ${value} does not apply, because profile ${other}`,
  )
})

test('is safe with durable after volatile', () => {
  expect(planWith('volatile', 'durable').isUnsafe).toBe(false)
})

test.each(['digest-acl', 'open'])('refuses %s after sasl-client with both names', (name) => {
  expect(() => planWith('sasl-client', name)).toThrow(new RegExp(`${name}.*sasl-client`))
})

test('logs in if --set requires it', () => {
  expect(readPlan({ set: ['enforce.auth.enabled=true', 'enforce.auth.schemes=digest'] }).clients.auth).toBe('digest')
})

test('keeps the common profile on the side open', () => {
  expect(armsOf(['open', 'tls-client'], { profile: ['sasl-client'] }).map(({ plan }) => plan.clients)).toEqual([
    { tls: 'none', auth: 'sasl' },
    { tls: 'server', auth: 'sasl' },
  ])
})
