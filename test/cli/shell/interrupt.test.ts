import { EventEmitter } from 'node:events'

import { expect, test } from 'vitest'

import { Interrupt, onlyReads } from '../../../src/cli/shell/interrupt.ts'
import { ZktuneError } from '../../../src/base/kernel/errors.ts'

function interruptWithLog(): { interrupt: Interrupt; log: string[] } {
  const log: string[] = []
  const interrupt = new Interrupt({
    onFirst: (cause) => log.push(`first ${cause}`),
    onSecond: () => log.push('second'),
  })
  return { interrupt, log }
}

test.each(['SIGINT', 'SIGTERM', 'SIGHUP'])('%s aborts the signal', (name) => {
  const { interrupt, log } = interruptWithLog()
  const source = new EventEmitter()
  interrupt.listenTo(source)
  source.emit(name)
  expect(interrupt.signal.aborted).toBe(true)
  expect(log).toEqual([`first ${name === 'SIGHUP' ? 'the terminal was closed' : name}`])
  const reason: unknown = interrupt.signal.reason
  expect(reason instanceof ZktuneError && reason.code).toBe('Interrupted')
})

test('Ctrl-C exits immediately if the program is already stopping', () => {
  const { interrupt, log } = interruptWithLog()
  const source = new EventEmitter()
  interrupt.listenTo(source)
  interrupt.end({ kind: 'ended-parent' })
  source.emit('SIGINT')
  expect(log).toEqual(['first npm, the parent process, has ended', 'second'])
})

test('SIGHUP and internal reasons never cause an immediate exit', () => {
  const { interrupt, log } = interruptWithLog()
  const source = new EventEmitter()
  interrupt.listenTo(source)
  source.emit('SIGINT')
  source.emit('SIGHUP')
  interrupt.end({ kind: 'closed-pipe' })
  expect(log).toEqual(['first SIGINT'])
})

test('takes the two SIGTERM of timeout for one request, and ignores SIGHUP under nohup', () => {
  const { interrupt, log } = interruptWithLog()
  const source = new EventEmitter()
  interrupt.listenTo(source, true)
  for (const signal of ['SIGHUP', 'SIGTERM', 'SIGTERM']) source.emit(signal)
  expect(log).toEqual(['first SIGTERM'])
})

test.each([
  ['recommend zoo.cfg --quick', true],
  ['diff old.cfg new.cfg', true],
  ['recommend zoo.cfg', false],
  ['lint --fix zoo.cfg', false],
])('whether a signal ends "%s" without a handler: %s', (line, expected) => {
  expect(onlyReads(line.split(' '))).toBe(expected)
})
