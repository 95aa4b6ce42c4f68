/** Writes a recommendation into its folder. */
import { rmSync } from 'node:fs'
import { join } from 'node:path'

import { gather, type Problem } from '../../base/kernel/problems.ts'
import { readDeployment } from '../../config/files/server-files.ts'
import type { Document } from '../../report/document/document.ts'
import { htmlText } from '../../report/document/html.ts'
import { markdownText } from '../../report/document/markdown.ts'
import type { RecommendedDeployment } from '../../report/recommend/files/recommended-deployment.ts'
import { afterSearch } from '../../report/recommend/recommendation-document.ts'
import {
  configurationFiles,
  describedRecommendation,
  PAGE_FILE,
  recommendationJson,
  REPORT_FILE,
  RESULT_FILE,
} from '../../report/recommend/recommendation-files.ts'
import { unlistedDifferences } from '../../tools/recommend/read-back.ts'
import type { Recommendation } from '../../tools/recommend/recommendation.ts'
import { changedDeployment, type GivenFiles } from './changed-deployment.ts'
import { withReadBack } from './container-read-back.ts'
import { writeRecommendation } from './recommendation-folder.ts'

interface OutputOptions {
  readonly folder: string
  readonly assets: Parameters<typeof htmlText>[1]
  /** The same search on Apache ZooKeeper; null if it cannot run here. */
  readonly onApache: string | null
  /** Receives the files that could not be written, so that the result is still printed. */
  readonly unsaved: Problem[]
}

/**
 * @param given null without --config
 * @returns the summary for the terminal
 */
export function writeOutput(
  recommendation: Recommendation,
  given: GivenFiles | null,
  { folder, assets, onApache, unsaved }: OutputOptions,
): Document {
  const works = recommendation.tuning.verdict.kind !== 'nothing-works'
  const changed = given === null || !works ? null : changedDeployment(recommendation, given)
  // An earlier release may have written one without the user's options.
  rmSync(join(folder, 'java.env'), { force: true })
  const files = configurationFiles(recommendation, changed, withReadBack)
  gather(unsaved, () => writeRecommendation(folder, files))
  const destination = { folder, config: changed === null ? null : configIn(folder, changed) }
  const document = describedRecommendation(recommendation, changed, destination)
  const pages = [
    { name: RESULT_FILE, text: `${JSON.stringify(recommendationJson(recommendation), null, 2)}\n` },
    { name: PAGE_FILE, text: markdownText(document) },
    { name: REPORT_FILE, text: htmlText(document, assets) },
  ]
  if (unsaved.length === 0) gather(unsaved, () => writeRecommendation(folder, pages))
  return [document, afterSearch(recommendation, changed, destination, onApache)]
}

/** The copy of the file of `--config`. If it refers to files outside the folder, which are unchanged, zoo.cfg stands for it. */
export function configIn(folder: string, { before, after, files: [main] }: RecommendedDeployment): string {
  const selection = before.name.startsWith(`${main?.source}#`) ? before.name.slice(main?.source.length) : ''
  const copy = join(folder, main?.name ?? '') + selection
  const read = gather([], () => readDeployment(copy))
  const isSame = read !== null && unlistedDifferences(after.servers, read.servers, []).length === 0
  return isSame ? copy : join(folder, 'zoo.cfg')
}
