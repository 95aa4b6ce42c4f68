import { expect, test } from 'vitest'
import { wrapped } from '../../../src/base/text/wrap.ts'

test('breaks lines at spaces, but not between a number and its unit', () => {
  expect(wrapped('writes 39 % of 120 MiB in 5 s of all', 10)).toEqual(['writes', '39 % of', '120 MiB in', '5 s of all'])
  expect(wrapped('a s', 2)).toEqual(['a', 's'])
})
