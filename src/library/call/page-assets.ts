import { createHash } from 'node:crypto'
import { existsSync, readFileSync } from 'node:fs'

import { ZktuneError } from '../../base/kernel/errors.ts'
import type { PageAssets } from '../../report/document/html.ts'

/** Made by build.mjs. The second folder is for a run from the sources. */
const FOLDERS = ['../../report/document/html/browser/', '../../../dist/report/document/html/browser/'] as const

/**
 * Reads the script and the styles of report pages.
 *
 * @throws ZktuneError DiskFailed when they are missing
 */
export function pageAssets(): PageAssets {
  const folder = FOLDERS.map((each) => new URL(each, import.meta.url)).find((each) =>
    existsSync(new URL('page.js', each)),
  )
  if (folder === undefined) {
    throw new ZktuneError('DiskFailed', {
      where: 'HTML report',
      what: 'the script of the page is not built',
      mend: 'Run `npm ci` in the folder of zktune.',
    })
  }
  const [script, style] = ['page.js', 'page.css'].map((name) => readFileSync(new URL(name, folder), 'utf8'))
  return { script: script ?? '', style: style ?? '', scriptHash: hashOf(script ?? ''), styleHash: hashOf(style ?? '') }
}

/** As a content security policy names it. */
function hashOf(text: string): string {
  return `sha256-${createHash('sha256').update(text).digest('base64')}`
}
