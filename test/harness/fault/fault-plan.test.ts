import { expect, test } from 'vitest'
import { checkFaults, FAULT_NAMES, parseFault } from '../../../src/harness/fault/fault-plan.ts'

const THREE = { engine: 'builtin', voters: 3, observers: 0 } as const

test.each([
  ['kill-leader@10s', { kind: 'kill', target: 'leader', atMs: 10_000, durationMs: 2_000 }],
  ['kill@500ms', { kind: 'kill', target: 'leader', atMs: 500, durationMs: 2_000 }],
  ['pause-leader=5s@1m', { kind: 'pause', target: 'leader', atMs: 60_000, durationMs: 5_000 }],
  ['kill-2=0@0', { kind: 'kill', target: 2, atMs: 0, durationMs: 0 }],
  ['kill-all@1s', { kind: 'kill', target: 'all', atMs: 1_000, durationMs: 2_000 }],
  ['pause-all@1s-4s', { kind: 'pause', target: 'all', atMs: 1_000, durationMs: 3_000 }],
  ['partition=3s@1s', { kind: 'partition', target: 'leader', atMs: 1_000, durationMs: 3_000 }],
  ['slow-link@1s', { kind: 'slow-link', target: 'leader', atMs: 1_000, durationMs: 5_000, delayMs: 100 }],
  ['slow-link-3=20ms@1s-9s', { kind: 'slow-link', target: 3, atMs: 1_000, durationMs: 8_000, delayMs: 20 }],
  ['restart-rolling@1s', { kind: 'restart-rolling', target: 'all', atMs: 1_000, durationMs: 0 }],
])('reads %s', (text, expected) => {
  expect(parseFault(text)).toEqual({ text, delayMs: null, ...expected })
})

test('reads every listed name', () => {
  for (const name of FAULT_NAMES) expect(parseFault(`${name}@1s`).text).toBe(`${name}@1s`)
})

test.each([
  ['kill-leader', 'is not a fault with a time'],
  ['kill-leader@', 'is not a fault with a time'],
  ['kill-leader@10', '"10" is not a duration'],
  ['pause-leader=5@10s', '"5" is not a duration'],
  ['kil-leader@10s', 'Did you mean "kill-leader"?'],
  ['kill-0@10s', 'there is no fault "kill-0"'],
  ['restart-rolling-leader@10s', 'there is no fault'],
  ['kill-leader@2h', 'out of range'],
  ['kill-leader@5s-5s', 'ends before it starts. Fix: Write kill-leader@5s-10s.'],
  ['kill-leader=1s@5s-9s', 'has a duration and an end'],
  ['slow-link=1m@5s', 'out of range'],
])('rejects %s', (text, message) => {
  expect(() => parseFault(text)).toThrow(message)
})

test('refuses faults that the ensemble cannot have', () => {
  const check = (text: string, plan: Parameters<typeof checkFaults>[1]) => (): void =>
    checkFaults([parseFault(text)], plan)
  expect(check('kill-3@1s', THREE)).not.toThrow()
  expect(check('kill-4@1s', THREE)).toThrow('the ensemble has no server 4')
  expect(check('kill-4@1s', { ...THREE, observers: 1 })).not.toThrow()
  expect(check('kill-follower@1s', { ...THREE, voters: 1 })).toThrow('has no follower')
  expect(check('kill-leader@1s', { ...THREE, voters: 1 })).not.toThrow()
  expect(check('partition@1s', { ...THREE, voters: 1 })).toThrow('there is no network between servers')
  expect(check('kill-leader@1s', { ...THREE, engine: 'remote' })).toThrow('only in servers that it has started itself')
})
