/** `zktune recommend` with the flags that are no part of a search: formats, exports and the saved run. */
import { resolve } from 'node:path'

import { errorText } from '../../base/kernel/errors.ts'
import { gather, throwProblems, type Problem } from '../../base/kernel/problems.ts'
import { commandLine } from '../../base/text/command-line.ts'
import { withoutDefaults } from '../../library/call/caller.ts'
import { checkExports, writeExports } from '../shell/export-files.ts'
import { EXIT, type ExitCode } from '../shell/failure.ts'
import type { RecommendFlags, RecommendRunFlags } from '../../library/call/options.ts'
import { extensionOf } from '../shell/output-form.ts'
import { resultsParent } from '../../library/call/results-place.ts'
import type { Shell } from '../shell/shell.ts'
import { recommendQuickly } from './quick-command.ts'
import { calculationFlags } from '../../library/recommend/quick-flags.ts'
import { recommend } from './recommend-command.ts'
import { OUTPUT_DEFAULT } from '../../library/recommend/recommendation-folder.ts'
import {
  readRecommendation,
  RECOMMENDATION_ENDINGS,
  recommendationForms,
  saveRecommendation,
  type SavedRecommendation,
} from '../../library/recommend/saved-recommendation.ts'

interface RecommendRun {
  readonly code: ExitCode
  /** Null with `--print-config`. */
  readonly saved: SavedRecommendation | null
}

export async function recommendRun(given: RecommendRunFlags, shell: Shell): Promise<RecommendRun> {
  const problems: Problem[] = []
  const isQuick = given.quick === true
  const {
    markdown,
    html,
    results,
    export: exports = [],
    ...rest
  } = isQuick ? calculationFlags(given, shell, problems) : given
  // A resumed search has its own flags.
  const flags: RecommendFlags = rest.resume === undefined ? rest : withoutDefaults(rest, shell.settings)
  checkExports(exports, RECOMMENDATION_ENDINGS, problems)
  // A calculation is no run, so it is not saved among them.
  const parent = results === false || isQuick ? null : gather(problems, () => resultsParent(results, shell.environment))
  throwProblems(problems)
  if (flags.printConfig === true) return { code: await recommend(flags, shell), saved: null }
  const isPage = markdown === true || html === true
  const printing = isPage ? { ...shell, print: () => undefined } : shell
  const folder = isQuick ? await recommendQuickly(flags, printing) : (flags.resume ?? flags.output ?? OUTPUT_DEFAULT)
  const code = isQuick ? EXIT.done : await recommend(flags, printing)
  const saved = readRecommendation(resolve(folder))
  if (saved === null) return { code, saved }
  const forms = recommendationForms(saved)
  if (isPage) shell.print(forms[extensionOf(given) === '.md' ? '.md' : '.html']())
  writeExports(exports, forms)
  // The output folder has everything, so a failure here is only a warning.
  const run = parent === null ? null : gather(problems, () => saveRecommendation(saved, parent))
  for (const problem of problems) shell.progress.note(`Warning: ${errorText(problem)}`)
  if (run !== null && (isPage || flags.json === true))
    shell.progress.note(`Saved run: ${commandLine('zktune report', [run])}`)
  return { code, saved }
}
