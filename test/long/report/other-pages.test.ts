import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { changeText } from '../../../src/base/text/numbers.ts'
import type { BenchResult } from '../../../src/harness/measure/result/bench-result.ts'
import { pageAssets } from '../../../src/library/call/page-assets.ts'
import { benchDocument } from '../../../src/report/bench/bench-document.ts'
import { compareDocument } from '../../../src/report/compare/compare-document.ts'
import { htmlText } from '../../../src/report/document/html.ts'
import { historyDocument, runsDocument } from '../../../src/report/runs/runs-document.ts'
import { openBrowser, type Browser } from '../../integration/report/browser.ts'
import { drawnCharts, overflowOf, pointTexts, WIDTHS, withPage } from '../../integration/report/opened-page.ts'
import { RESULT } from '../../report/bench/bench-example.ts'
import { comparisonExample } from '../../report/compare/compare-example.ts'
import { describedRecommendation, recommendationWith } from '../../report/recommend/recommendation-example.ts'
import { has } from '../../support/machine.ts'

const HOSTILE = `<img src=x onerror=alert(1)>"'`

const HERE = { folder: HOSTILE, config: null }

const comparison = comparisonExample()
const recommendation = { ...recommendationWith(), startFile: `${HOSTILE}.cfg` }
const estimate = (value: number) => ({ value, low: 0.9 * value, high: 1.1 * value })
const THRESHOLD = {
  text: 'all.p99<20ms',
  subject: 'all',
  figure: 'p99',
  comparison: '<',
  limit: 20_000,
  unit: 'us',
} as const
const swept: BenchResult = {
  ...RESULT,
  scalability: {
    over: 'sessions',
    points: [1, 2, 4, 8, 16, 32].map((concurrency) => ({ concurrency, opsPerSecond: 1_000 * concurrency ** 0.8 })),
    law: {
      single: estimate(1_000),
      contention: estimate(0.03),
      coherency: estimate(0.0004),
      knee: estimate(49),
      peakPerSecond: 14_600,
      rSquared: 0.99,
      worstResidual: 0.05,
    },
    refused: null,
  },
  rateSearch: {
    objective: THRESHOLD,
    ratePerSecond: 4_000,
    low: null,
    high: null,
    boots: [
      {
        ratePerSecond: 4_000,
        tries: [4_000, 8_000].map((ratePerSecond) => ({
          ratePerSecond,
          purpose: 'bracket',
          seconds: 2,
          value: 4 * ratePerSecond,
          opsPerSecond: ratePerSecond,
          isKept: ratePerSecond < 5_000,
          clientLimited: null,
        })),
      },
    ],
  },
}
const runs = [RESULT, { ...RESULT, startedAt: '2026-11-23T20:00:00.000Z' }].map((result) => ({ path: HOSTILE, result }))

interface Page {
  readonly name: string
  readonly html: () => string
  /** Must be among the drawn charts. */
  readonly charts: readonly string[]
  /** A chart with one of its texts, from the JSON. */
  readonly shows: readonly [chart: string, text: string]
}

const figure = comparison.comparisons[0]?.figures[0]
const firstPair = ['A', 'B'].map(
  (arm) =>
    comparison.trials.find((trial) => trial.block === 1 && trial.arm === arm)?.metrics[figure?.metric ?? ''] ?? 0,
)

const PAGES: readonly Page[] = [
  {
    name: 'comparison',
    html: () =>
      htmlText(
        compareDocument({
          ...comparison,
          arms: comparison.arms.map((arm) => ({ ...arm, name: `${arm.name}${HOSTILE}` })),
        }),
        pageAssets(),
      ),
    charts: ['ratios-B'],
    shows: ['ratios-B', `throughput, pair 1: ${changeText((firstPair[1] ?? 0) / (firstPair[0] ?? 1))}`],
  },
  {
    name: 'recommendation',
    html: () => htmlText(describedRecommendation(recommendation, null, HERE, true), pageAssets()),
    charts: ['pairs-search-result'],
    shows: ['pairs-search-result', 'throughput: 4 pairs'],
  },
  {
    name: 'sweep and rate search',
    html: () =>
      htmlText(
        benchDocument({ ...swept, plan: { ...swept.plan, profiles: { ...swept.plan.profiles, cluster: HOSTILE } } }),
        pageAssets(),
      ),
    charts: ['rates', 'scaling'],
    shows: ['scaling', '32 sessions: 16,000 ops/s'],
  },
  {
    name: 'several runs',
    html: () => htmlText(runsDocument(runs), pageAssets()),
    charts: ['throughput', 'p99'],
    shows: ['throughput', '123,000 ops/s at full load'],
  },
  {
    name: 'history',
    html: () => htmlText(historyDocument(HOSTILE, runs), pageAssets()),
    charts: ['history-1-throughput', 'history-1-p99'],
    shows: ['history-1-throughput', '2026-11-23 20:00:00: 123,000 ops/s'],
  },
]

describe.runIf(has('chromium'))('report pages in Chromium', () => {
  let browser: Browser

  beforeAll(async () => {
    browser = await openBrowser()
  })

  afterAll(async () => {
    await browser.close()
  })

  test.each(PAGES)('the page of a $name fits every screen and shows the numbers of the JSON', async (each) => {
    for (const width of WIDTHS) {
      await withPage(browser, each.html(), { width, colorScheme: width === 1_024 ? 'dark' : 'light' }, async (page) => {
        expect(await drawnCharts(page)).toEqual(expect.arrayContaining([...each.charts]))
        expect(await overflowOf(page)).toBe(0)
        const [chart, text] = each.shows
        expect((await pointTexts(page, chart)).join('\n')).toContain(text)
        expect(await page.evaluate(`document.querySelectorAll('img').length`)).toBe(0)
        expect(await page.evaluate(`document.body.textContent`)).toContain(HOSTILE)
      })
    }
  })

  test('a page is printed on white when the screen is dark', async () => {
    await withPage(
      browser,
      htmlText(compareDocument(comparison), pageAssets()),
      { width: 1_024, colorScheme: 'dark' },
      async (page) => {
        const background = `getComputedStyle(document.body).backgroundColor`
        expect(await page.evaluate(background)).not.toBe('rgb(255, 255, 255)')
        await page.emulateMedia({ media: 'print' })
        expect(await page.evaluate(background)).toBe('rgb(255, 255, 255)')
      },
    )
  })
})
