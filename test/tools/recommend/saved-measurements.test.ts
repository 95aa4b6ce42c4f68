import { expect, test, vi } from 'vitest'

import { ZktuneError } from '../../../src/base/kernel/errors.ts'
import { measurementsOf } from './journal-in-memory.ts'

const { signal } = new AbortController()

test('takes finished measurements from the journal when a tuning is resumed', async () => {
  const journal: object[] = []
  const measure = vi.fn(() => Promise.resolve(7))
  const first = await measurementsOf(journal).once('calibration', signal, measure)
  expect(first).toEqual({ kind: 'measured', value: 7 })
  expect(await measurementsOf(journal).once('calibration', signal, measure)).toEqual(first)
  expect(measure).toHaveBeenCalledOnce()
})

test('records the reason when a measurement fails', async () => {
  const failure = new ZktuneError('Timeout', { where: 'server 2', what: 'not serving after 9 ms', mend: 'Wait.' })
  const outcome = await measurementsOf([]).once('calibration', signal, () => Promise.reject(failure))
  expect(outcome).toEqual({ kind: 'not-measured', why: 'server 2: not serving after 9 ms' })
})

test('does not save an interrupted measurement', async () => {
  const journal: object[] = []
  const controller = new AbortController()
  const work = measurementsOf(journal).once('calibration', controller.signal, () => {
    controller.abort(new Error('enough'))
    return Promise.reject(new ZktuneError('Interrupted', { where: 'here', what: 'interrupted', mend: 'Again.' }))
  })
  await expect(work).rejects.toThrow('interrupted')
  expect(journal).toEqual([])
})

test('rejects on a bug instead of recording a failed measurement', async () => {
  const work = measurementsOf([]).once('calibration', signal, () => Promise.reject(new TypeError('a bug')))
  await expect(work).rejects.toThrow('a bug')
})
