/** The answers that `verify` has checked under full load. */
import { grouped, percent } from '../../base/text/numbers.ts'
import { costsOfChange } from '../../config/catalogue/change-costs.ts'
import { ANSWER_CHECKS, countsOf, staleShare, summedCount } from '../../plan/workload/load/answer-counts.ts'
import type { VerifyResult } from '../../tools/verify/verify-result.ts'
import { group, list, right, table, warnings, type Document } from '../document/document.ts'
import { CHECK_WORDS, staleCountText } from '../../plan/workload/load/answer-text.ts'

/** Without the full stop; null unless a check has failed. */
export function staleSentence(result: VerifyResult): string | null {
  const [check] = result.staleChecks ?? []
  if (check === undefined) return null
  return `Under full load, ${staleCountText(check, summedCount(countsOf(result.fullLoad?.periods ?? [], check)))}`
}

export function fullLoadPart(result: VerifyResult): Document {
  const { fullLoad, promises, settings } = result
  if (fullLoad === undefined) return null
  const verdict = promises.find(({ promise }) => promise === 'fresh-under-load')?.verdict
  if (verdict === undefined)
    return warnings([`the answers under full load have no verdict: ${fullLoad.problem ?? 'too few were checked'}.`])
  const rates = ANSWER_CHECKS.map((check) => ({ check, ...summedCount(countsOf(fullLoad.periods, check)) })).filter(
    ({ checked }) => checked > 0,
  )
  const fixes = settings
    .filter(({ key, value }) => costsOfChange(key, null, value).some(({ kind }) => kind === 'freshness'))
    .map(({ key, value }) => `${key}=${value} can cause this. Fix: remove it.`)
  const hasRare = verdict === 'held' && rates.some(({ stale }) => stale > 0)
  return group(
    table(
      ['under full load', ...right('checked', 'stale', 'rate')],
      rates.map(({ check, checked, stale }) => [
        CHECK_WORDS[check].subject,
        grouped(checked),
        grouped(stale),
        percent(staleShare({ checked, stale }), 2),
      ]),
    ),
    list([
      ...(verdict === 'violated' ? fixes : []),
      hasRare && "Rare stale reads also occur with Apache's defaults, so they do not count.",
      fullLoad.problem !== null && `The load ended early: ${fullLoad.problem}.`,
    ]),
  )
}
