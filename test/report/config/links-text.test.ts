import { expect, test } from 'vitest'
import { linkRows, linksText } from '../../../src/report/config/links-text.ts'

const link = (a: number, b: number, delayMs: number): Parameters<typeof linksText>[0][number] => {
  return { a, b, delayMs, jitterMs: 0, lossPercent: 0 }
}

test('shows one row for links with the same delay, else one for each link', () => {
  const alike = [link(1, 2, 20), link(1, 3, 20)].map((each) => ({ ...each, jitterMs: 5, lossPercent: 0.1 }))
  expect(linkRows(alike)).toEqual([['links', '20 ms each way, up to 5 ms jitter, 0.1 % loss']])
  expect(linkRows([link(1, 2, 6), link(1, 3, 10)])).toEqual([
    ['link 1-2', '6 ms each way'],
    ['link 1-3', '10 ms each way'],
  ])
  expect(linkRows([])).toEqual([])
})

test('shows different delays as a range', () => {
  expect(linksText([link(1, 2, 6), link(1, 3, 10)])).toBe('6 to 10 ms each way')
  expect(linksText([])).toBeNull()
})
