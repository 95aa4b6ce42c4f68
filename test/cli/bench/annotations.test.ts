import { expect, test } from 'vitest'
import { annotationsOf } from '../../../src/cli/bench/annotations.ts'
import { annotation, isOnGitHub } from '../../../src/cli/shell/github.ts'
import { judge, parseThreshold } from '../../../src/harness/measure/result/threshold.ts'
import { CAPACITY, OPEN, RESULT, resultWith } from '../../report/bench/bench-example.ts'

test('an annotation is a workflow command on one line, with special characters escaped', () => {
  // actions/toolkit, packages/core/src/command.ts: data escapes % CR LF, properties : and , as well.
  expect(annotation('error', 'a: b, c', '70 % of\r\nit')).toBe('::error title=a%3A b%2C c::70 %25 of%0D%0Ait')
})

test('failed thresholds become errors, and a good run has no annotation', () => {
  expect(annotationsOf(RESULT)).toEqual([])
  const thresholds = judge([parseThreshold('set.p99<1ms'), parseThreshold('errors==0')], RESULT)
  expect(annotationsOf(resultWith([CAPACITY, OPEN], { thresholds }))).toEqual([
    '::error title=zktune%3A threshold failed::set.p99<1ms: 12.4 ms (at 86,400 ops/s)',
  ])
})

test('a cause that weakens several phases is one warning', () => {
  const phases = [CAPACITY, OPEN].map((phase) => ({ ...phase, steady: false, unsteadyBecause: 'it fell by 12 %' }))
  const annotations = annotationsOf(resultWith(phases, { partial: true }))
  expect(annotations).toHaveLength(2)
  expect(annotations[0]).toMatch(/^::warning title=zktune bench::interrupted/)
  expect(annotations[1]).toMatch(/^::warning title=zktune bench::throughput or latency was unstable in all 2 phases/)
})

test('annotations are printed only in GitHub Actions', () => {
  expect([isOnGitHub({ GITHUB_ACTIONS: 'true' }), isOnGitHub({ CI: 'true' })]).toEqual([true, false])
})
