import { expect, test } from 'vitest'
import { securityCostsTable } from '../../../src/report/compare/security-costs-table.ts'

test('shows each cost with its ratio to the baseline, and a dash for what was not measured', () => {
  const securityCosts = [
    { arm: 'A', opensPerSecond: 400, returnMs: 30, cpuUsPerOperation: 100 },
    { arm: 'B', opensPerSecond: 100, returnMs: null, cpuUsPerOperation: 150 },
  ]
  expect(securityCostsTable({ securityCosts })).toMatchObject({
    columns: ['cost of security', 'A', 'B', 'B / A'].map((title) => ({ title })),
    rows: [
      ['new sessions per second', '400', '100', '0.25'],
      ['25 sessions reconnect, ms', '30', '-', '-'],
      ['server CPU per operation, µs', '100', '150', '1.5'],
    ],
  })
  expect(securityCostsTable({})).toBeNull()
})
