import { expect, test } from 'vitest'
import { COPY_PARTS, type CopyCheck } from '../../../src/plan/workload/load/copy-check.ts'
import { copyTable } from '../../../src/report/bench/copy-text.ts'
import { terminalText } from '../../../src/report/document/terminal.ts'

test.each([
  [0.96, 192, /reads +200\/s +192\/s +-4 %/],
  [3, 660, /reads +200\/s +600\/s +660\/s +\+10 %/],
])('at %d times the rate of production, the difference is that of the two columns before it', (speed, copy, row) => {
  const names = [...COPY_PARTS, 'readLatencyMs', 'writeLatencyMs', 'cpuUsPerRequest']
  const figure = { production: 200, copy, verdict: 'matches', helps: null }
  const figures = Object.fromEntries(names.map((name) => [name, figure])) as CopyCheck['figures']
  const table = copyTable({ verdict: 'matches', speed, figures })
  expect(terminalText(table, { hasColour: false, hasUnicode: false, columns: 80 })).toMatch(row)
})
