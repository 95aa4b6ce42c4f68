import { expect, test } from 'vitest'
import { ZktuneError } from '../../../src/base/kernel/errors.ts'
import { InvalidInput, gather, throwProblems } from '../../../src/base/kernel/problems.ts'
import type { Problem } from '../../../src/base/kernel/problems.ts'

const first: Problem = { code: 'BadConfigValue', where: 'zoo.cfg:3', what: 'a is wrong', mend: 'Correct a.' }
const second: Problem = { code: 'UnknownName', where: 'zoo.cfg:7', what: 'b is wrong', mend: 'Correct b.' }

test('prints one line per problem and has the fields of the first', () => {
  const error = new InvalidInput([first, second])
  expect(error).toMatchObject({ code: 'BadConfigValue', where: 'zoo.cfg:3', problems: [first, second] })
  expect(error).toBeInstanceOf(ZktuneError)
  expect(error.message).toBe('zoo.cfg:3: a is wrong. Fix: Correct a.\nzoo.cfg:7: b is wrong. Fix: Correct b.')
})

test('throws only when there is a problem', () => {
  expect(() => throwProblems([])).not.toThrow()
  expect(() => throwProblems([first])).toThrow(InvalidInput)
})

test('collects the problems of failed steps and returns the results of the others', () => {
  const problems: Problem[] = []
  expect(gather(problems, () => 5)).toBe(5)
  expect(
    gather(problems, () => {
      throw new InvalidInput([first, second])
    }),
  ).toBeNull()
  expect(
    gather(problems, () => {
      throw new ZktuneError('UnknownName', second)
    }),
  ).toBeNull()
  expect(problems.map(({ where }) => where)).toEqual(['zoo.cfg:3', 'zoo.cfg:7', 'zoo.cfg:7'])
})

test('rethrows an error that is not about the input', () => {
  const step = (): never => {
    throw new RangeError('a bug')
  }
  expect(() => gather([], step)).toThrow(RangeError)
})
