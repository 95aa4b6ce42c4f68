/**
 * Writes report.png and sweep.png from the pages of the runs whose output the manual shows, so that text and pictures agree.
 * Needs Debian's chromium: `node docs/images/make.mjs BENCH.html SWEEP.html`, with the pages of `--export`.
 */
import { execFileSync } from 'node:child_process'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { chromium } from 'playwright-core'

const [benchPage, sweepPage] = process.argv.slice(2)
if (sweepPage === undefined) throw new Error('usage: node docs/images/make.mjs BENCH.html SWEEP.html')

const executablePath = execFileSync('which', ['chromium'], { encoding: 'utf8' }).trim()
const browser = await chromium.launch({ executablePath })
try {
  const tab = await browser.newPage({ viewport: { width: 960, height: 1060 }, colorScheme: 'light' })
  await tab.goto(pathToFileURL(benchPage).href)
  await tab.screenshot({ path: fileURLToPath(new URL('report.png', import.meta.url)) })
  await tab.goto(pathToFileURL(sweepPage).href)
  const chart = tab.locator('figure').first()
  // The longest label of an axis can reach beyond the figure.
  await chart.evaluate(({ style }) => (style.padding = '12px 24px'))
  await chart.screenshot({ path: fileURLToPath(new URL('sweep.png', import.meta.url)) })
} finally {
  await browser.close()
}
