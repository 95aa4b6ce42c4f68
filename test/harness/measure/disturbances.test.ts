import { expect, test } from 'vitest'
import { Disturbed } from '../../../src/base/kernel/disturbance.ts'
import type { RunPlan } from '../../../src/plan/model/plan.ts'
import { EndedEarly } from '../../../src/harness/ensemble/local-process.ts'
import { onHost } from '../../../src/harness/hosts/hosts-ensemble.ts'
import { DisturbanceLog } from '../../../src/harness/measure/machine/disturbance-log.ts'
import { DisturbanceWatch } from '../../../src/harness/measure/machine/disturbance-watch.ts'
import { isCrowded, usualShare } from '../../../src/harness/measure/machine/machine-finding.ts'

test.each([
  ['builtin', 0, null, 'killed-server'],
  ['builtin', 1, null, 'crashed-server'],
  ['builtin', null, 'SIGABRT', 'crashed-server'],
  ['apache', null, 'SIGKILL', 'killed-server'],
  ['apache', 143, null, 'killed-server'],
  // Out of heap, and a standalone server after the failure of a critical thread.
  ['apache', 3, null, 'crashed-server'],
  ['apache', 0, null, 'crashed-server'],
] as const)('takes the end of a %s server with %s or %s for %s', (engine, code, signal, kind) => {
  using watch = new DisturbanceWatch({ engine, remote: null, dataParent: null, logParent: null } as RunPlan)
  expect(watch.endingOf(1, { code, signal }).kind).toBe(kind)
})

test('ends a measurement that is disturbed again and again', async () => {
  const log = new DisturbanceLog()
  const error = new Disturbed({ kind: 'killed-server', server: 1, signal: 'SIGKILL' })
  await expect(log.undisturbed(() => Promise.reject(error))).rejects.toBe(error)
  expect(log.fields().disturbances?.map(({ effect }) => effect)).toEqual(['repeated', 'repeated', 'repeated', 'ended'])
})

test('names other programs only if they take needed cores in more than a few trials', () => {
  expect([isCrowded(0.86, 1), isCrowded(0.1, 1), isCrowded(0.3, 0.45)]).toEqual([true, false, false])
  expect(usualShare([0.5, null, null, null])).toBeNull()
  expect(usualShare([0.5, 0.5, null, null])).toBe(0.5)
})

test.each([
  [false, 'killed-server'],
  [true, undefined],
])('SIGKILL during a start on a host that lacked memory (%s) is the event %s', (hasMemoryKill, kind) => {
  using watch = new DisturbanceWatch({ hosts: {}, remote: null, dataParent: null, logParent: null } as RunPlan)
  const facts = { where: 'server 1', what: 'it ended', mend: '' }
  const error = new EndedEarly(1, { code: null, signal: 'SIGKILL', hasMemoryKill }, facts)
  expect(watch.found(onHost('zk1', error))?.event.kind).toBe(kind)
})
