import { expect, test } from 'vitest'
import { blockSteps } from '../../../src/tools/recommend/trial-block.ts'
import type { Configuration } from '../../../src/tools/recommend/space/configuration-space.ts'

/** Configurations `a1`, `a2`, `b1`: the letter stands for settings that need new servers. */
const configurationOf = (name: string): Configuration => new Map([['fixed', name.charAt(0)]])
const canShare = (one: Configuration, other: Configuration): boolean => one.get('fixed') === other.get('fixed')
const stepsOf = (names: readonly string[], share: typeof canShare | undefined = canShare): readonly string[] =>
  blockSteps(names, configurationOf, share).map(({ item, isFresh }) => (isFresh ? `new ${item}` : item))

test('trials of a block that can share servers follow each other, in the given order', () => {
  expect(stepsOf(['a2', 'b1', 'a1', 'a3'])).toEqual(['new a2', 'a1', 'a3', 'b1'])
})

test('a block uses the servers of the previous one only if all its trials do', () => {
  expect(stepsOf(['a2', 'a1'])).toEqual(['a2', 'a1'])
  expect(stepsOf(['a2', 'b1'])).toEqual(['new a2', 'b1'])
})

test('without shared servers, the order stays and every trial has new ones', () => {
  expect(blockSteps(['a2', 'b1', 'a1'], configurationOf, undefined)).toEqual(
    ['a2', 'b1', 'a1'].map((item) => ({ item, isFresh: true })),
  )
})
