/**
 * A recommendation among the saved runs: `<parent>/2026-11-22T20-45-12-recommend-42/` has copies of the result, the two pages and
 * the journal. None of them has a secret, and they stay when the user deletes the output folder.
 */
import { existsSync, readFileSync, statSync, rmSync } from 'node:fs'
import { dirname, join, resolve, basename } from 'node:path'

import { makeFolders } from '../../base/io/make-folders.ts'
import { writeOutputFile } from '../../base/io/output-file.ts'
import { commandLine } from '../../base/text/command-line.ts'
import { onDisk } from '../../harness/measure/result/run-record.ts'
import type { Document } from '../../report/document/document.ts'
import { htmlText } from '../../report/document/html.ts'
import { markdownText } from '../../report/document/markdown.ts'
import type { PublishedRecommendation } from '../../report/recommend/published/published-result.ts'
import { restoredRecommendation } from '../../report/recommend/published/restore.ts'
import { savedRecommendationDocument } from '../../report/recommend/recommendation-document.ts'
import { PAGE_FILE, REPORT_FILE, RESULT_FILE } from '../../report/recommend/recommendation-files.ts'
import { JOURNAL_FILE } from '../../tools/recommend/trials/journal.ts'
import type { LoggedTrial } from '../../tools/recommend/trials/logged-trial.ts'
import { earlierTrialsIn, inOrder, trialsIn } from '../../tools/recommend/trials/saved-rounds.ts'
import { pageAssets } from '../call/page-assets.ts'
import { resultText } from '../../harness/measure/result/read-run.ts'
import { upgradeResult } from '../../harness/measure/result/upgrade-result.ts'
import { upgradeRecommendation } from '../../report/recommend/published/upgrade/upgrade-recommendation.ts'
import type { SavedVersion1 } from '../../report/recommend/published/upgrade/version-1.ts'
import { upgradeJournal } from './upgrade-journal.ts'
import { orNull } from '../../base/kernel/or-null.ts'

export const RECOMMENDATION_ENDINGS = ['.json', '.md', '.html'] as const

/** Ends the name of a saved run that has only trials. */
export const UNFINISHED = '-unfinished'

export interface SavedRecommendation {
  /** Has the pages and the journal, if they still exist. */
  readonly folder: string
  readonly result: PublishedRecommendation
}

/**
 * @param path a saved run, an output folder, or a file with the output of `--json`
 * @returns null when `path` holds no recommendation
 */
export function readRecommendation(path: string): SavedRecommendation | null {
  try {
    const file = resolve(statSync(path).isDirectory() ? join(path, RESULT_FILE) : path)
    const saved = JSON.parse(resultText(file)) as Partial<PublishedRecommendation | SavedVersion1> | null
    if (saved?.command !== 'recommend' || ![1, 2].includes(saved.schemaVersion ?? 0) || saved.line === undefined)
      return null
    const folder = basename(file) === RESULT_FILE ? dirname(file) : (saved.folder ?? dirname(file))
    return { folder, result: { folder, ...upgraded(upgradeResult(saved as PublishedRecommendation), folder) } }
  } catch {
    return null
  }
}

/** A damaged result stays as it is, so that the check against the schema can report the damaged field. */
function upgraded(saved: PublishedRecommendation, folder: string): PublishedRecommendation {
  return orNull(() => upgradeRecommendation(saved, trialsBehind(saved, folder))) ?? { ...saved, schemaVersion: 2 }
}

/** A search that a later release has resumed can have new trials, and still its earlier result. */
function trialsBehind({ startedAt }: PublishedRecommendation, folder: string): readonly LoggedTrial[] {
  const entries = journalEntries(folder)
  const earlier = inOrder(earlierTrialsIn(entries))
  return earlier.some((trial) => trial.startedAt >= startedAt) ? earlier : trialsIn(entries)
}

/** @returns the folder of the saved run. @throws ZktuneError DiskFailed */
export function saveRecommendation({ folder, result }: SavedRecommendation, parent: string): string {
  const run = runFolder(parent, result)
  onDisk(parent, 'the recommendation', () => {
    makeFolders(run)
    for (const name of [PAGE_FILE, REPORT_FILE, JOURNAL_FILE]) {
      const source = join(folder, name)
      if (existsSync(source)) writeOutputFile(join(run, name), readFileSync(source), { sources: [source] })
    }
    writeOutputFile(join(run, RESULT_FILE), `${JSON.stringify(result, null, 2)}\n`)
    rmSync(run + UNFINISHED, { recursive: true, force: true })
  })
  return run
}

export function runFolder(
  parent: string,
  { startedAt, seed }: { readonly startedAt: string; readonly seed?: number },
): string {
  return join(parent, `${startedAt.slice(0, 19).replaceAll(':', '-')}-recommend${seed === undefined ? '' : `-${seed}`}`)
}

/** The text by file extension. The pages are those that the search wrote, because they show the user's files of that time. */
export function recommendationForms(
  saved: SavedRecommendation,
): Readonly<Record<(typeof RECOMMENDATION_ENDINGS)[number], () => string>> {
  return {
    '.json': () => `${JSON.stringify(saved.result, null, 2)}\n`,
    '.md': () => textIn(saved, PAGE_FILE) ?? markdownText(savedDocument(saved, true)),
    '.html': () => textIn(saved, REPORT_FILE) ?? htmlText(savedDocument(saved, true), pageAssets()),
  }
}

export function savedDocument(saved: SavedRecommendation, isPage = false): Document {
  const { result } = saved
  const files = result.folder !== undefined && existsSync(result.folder) ? result.folder : null
  const details = commandLine('zktune report', [saved.folder], { '--format': 'markdown' })
  return savedRecommendationDocument(
    restoredRecommendation(result, trialsBehind(result, saved.folder)),
    files,
    details,
    isPage,
  )
}

export function journalEntries(folder: string): readonly unknown[] {
  // The last line is empty, or a full disk has cut it.
  const lines = textIn({ folder }, JOURNAL_FILE)?.split('\n').slice(0, -1) ?? []
  return upgradeJournal(lines.filter((line) => line.endsWith('}')).map((line): unknown => JSON.parse(line)))
}

function textIn({ folder }: Pick<SavedRecommendation, 'folder'>, name: string): string | null {
  return existsSync(join(folder, name)) ? readFileSync(join(folder, name), 'utf8') : null
}
