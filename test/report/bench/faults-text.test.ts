import { expect, test } from 'vitest'
import { benchRecords } from '../../../src/cli/shell/plain-records.ts'
import type { FaultResult } from '../../../src/harness/measure/result/bench-result.ts'
import { benchSummary } from '../../../src/report/bench/bench-summary.ts'
import { faultTable } from '../../../src/report/bench/faults-text.ts'
import { timeRuns } from '../../../src/report/bench/charts/time-chart.ts'
import { bootOf, CAPACITY, RESULT, resultWith } from './bench-example.ts'
import { benchDocument } from '../../../src/report/bench/bench-document.ts'
import { markdownText } from '../../../src/report/document/markdown.ts'
import { terminalText } from '../../../src/report/document/terminal.ts'

const STYLE = { hasColour: false, hasUnicode: false, columns: 100 }
const KILL: FaultResult = {
  fault: 'kill-leader@10s',
  servers: [2],
  startMs: 12_000,
  durationMs: 2_000,
  catchUpMs: 850.4,
  withoutWritesMs: 1_240.2,
  waitMs: 2_410,
  withoutReadsMs: 35,
  errors: { CONNECTIONLOSS: 1_204, SESSIONEXPIRED: 3 },
  sessionsLost: 1,
  problem: null,
}
const boots = [{ ...bootOf([CAPACITY]), faults: [KILL] }]

test('lists what each fault did', () => {
  const lines = terminalText(faultTable({ boots }, true), STYLE).trimEnd().split('\n')
  expect(lines).toEqual([
    'Faults',
    'fault            server   wait  no writes  no reads  caught up  errors  expired',
    expect.stringMatching(/^-+$/),
    'kill-leader@10s       2  2.4 s   1,240 ms     35 ms     850 ms   1,207        1',
    'kill-leader@10s: CONNECTIONLOSS 1,204, SESSIONEXPIRED 3',
  ])
  expect(faultTable(RESULT, true)).toBeNull()
})

test('marks each fault in the chart over time', () => {
  expect(timeRuns({ boots })[0]?.events).toContainEqual({
    at: 11,
    kind: 'fault',
    label: 'kill-leader@10s',
    text: 'fault kill-leader@10s',
  })
})

test('exports the effect of each fault as Markdown and as plain lines', () => {
  const result = { ...RESULT, boots }
  const text = markdownText(benchDocument(result))
  expect(text).toContain('| kill-leader@10s | 2 | 2.4 s | 1,240 ms | 35 ms | 850 ms | 1,207 | 1 |')
  expect(text).toContain('- kill-leader@10s: CONNECTIONLOSS 1,204')
  expect(benchRecords(result)).toContainEqual(['fault.withoutWritesMs', '1240.2', 'ms', 'kill-leader@10s', null, null])
})

test('warns about the problem of a fault, but not about the errors that it causes', () => {
  const failed = { ...CAPACITY, errors: { CONNECTIONLOSS: 1_204 } }
  const faults = [{ ...KILL, catchUpMs: null, problem: 'fault kill-leader@10s: not back' }]
  const plan = { ...RESULT.plan, faults: ['kill-leader@10s'] }
  const text = benchSummary(resultWith([failed], { plan, boots: [{ ...bootOf([failed]), faults }] }), null, STYLE)
  expect(text).toContain('Warning: fault kill-leader@10s: not back')
  expect(text).toContain('never')
  expect(text).toContain('--fault kill-leader@10s')
  expect(text).not.toMatch(/Warning: [\d,]+ requests failed/)
})
