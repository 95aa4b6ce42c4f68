import { expect, test } from 'vitest'
import { ZktuneError } from '../../../src/base/kernel/errors.ts'
import { FaultyInput, gather, throwFaults } from '../../../src/base/kernel/faults.ts'
import type { Fault } from '../../../src/base/kernel/faults.ts'

const first: Fault = { code: 'BadConfigValue', where: 'zoo.cfg:3', what: 'a is wrong', mend: 'Correct a.' }
const second: Fault = { code: 'UnknownName', where: 'zoo.cfg:7', what: 'b is wrong', mend: 'Correct b.' }

test('prints one line per fault and has the fields of the first', () => {
  const error = new FaultyInput([first, second])
  expect(error).toMatchObject({ code: 'BadConfigValue', where: 'zoo.cfg:3', faults: [first, second] })
  expect(error).toBeInstanceOf(ZktuneError)
  expect(error.message).toBe('zoo.cfg:3: a is wrong. Fix: Correct a.\nzoo.cfg:7: b is wrong. Fix: Correct b.')
})

test('throws only when there is a fault', () => {
  expect(() => throwFaults([])).not.toThrow()
  expect(() => throwFaults([first])).toThrow(FaultyInput)
})

test('collects the faults of failed steps and returns the results of the others', () => {
  const faults: Fault[] = []
  expect(gather(faults, () => 5)).toBe(5)
  expect(
    gather(faults, () => {
      throw new FaultyInput([first, second])
    }),
  ).toBeNull()
  expect(
    gather(faults, () => {
      throw new ZktuneError('UnknownName', second)
    }),
  ).toBeNull()
  expect(faults.map(({ where }) => where)).toEqual(['zoo.cfg:3', 'zoo.cfg:7', 'zoo.cfg:7'])
})

test('rethrows an error that is not about the input', () => {
  const step = (): never => {
    throw new RangeError('a bug')
  }
  expect(() => gather([], step)).toThrow(RangeError)
})
