import { expect, test } from 'vitest'
import { AgreementChecker } from './agreement.ts'

function checker() {
  const violations: string[] = []
  return { checker: new AgreementChecker((violation) => violations.push(violation)), violations }
}

test('accepts replicas that apply the same values in order', () => {
  const { checker: agreement, violations } = checker()
  agreement.onApplied('r1', 1, 'a')
  agreement.onApplied('r1', 2, null)
  agreement.onApplied('r2', 1, 'a')
  agreement.onApplied('r2', 2, null)
  agreement.onRestored('r2', 1)
  agreement.onApplied('r2', 2, null)
  expect(violations).toEqual([])
  expect(agreement.values).toEqual(['a', null])
})

test('reports two values for one slot', () => {
  const { checker: agreement, violations } = checker()
  agreement.onApplied('r1', 1, 'a')
  agreement.onApplied('r2', 1, 'b')
  expect(violations).toEqual(['slot 1 was a, and r2 applied b'])
})

test('reports a skipped slot', () => {
  const { checker: agreement, violations } = checker()
  agreement.onApplied('r1', 2, 'a')
  expect(violations).toEqual(['r1 applied slot 2 after slot 0'])
})

test('reports a command in two slots', () => {
  const { checker: agreement, violations } = checker()
  agreement.onApplied('r1', 1, 'a')
  agreement.onApplied('r1', 2, 'a')
  expect(violations).toEqual(['a is in slot 1 and again in slot 2'])
})

test('reports a restored state that no replica has applied', () => {
  const { checker: agreement, violations } = checker()
  agreement.onRestored('r1', 3)
  expect(violations).toEqual(['r1 has a state of slot 3, which no replica has applied'])
})
