/** Failed trials, failed requests and stale answers, for the start of an answer. The sentences have no last full stop. */
import { counted } from '../../base/text/numbers.ts'
import { armName } from '../../tools/compare/arm-name.ts'
import type { ArmComparison, CompareResult } from '../../tools/compare/compare-result.ts'
import { errorsOf, failingOf, sideErrorsText } from '../../tools/compare/side-errors.ts'
import { baselineName } from './compare-figures.ts'
import { staleAnswersText } from '../../tools/experiment/stale-text.ts'

/** Null if no trial of the side or of the baseline has failed. */
export function failedTrialsSentence({ arms, trials }: CompareResult, { arm }: ArmComparison): string | null {
  const [own, base] = [arm, arms[0]?.label ?? ''].map((label) => {
    const all = trials.filter((trial) => trial.arm === label)
    const failed = all.filter(({ kind }) => kind === 'failed')
    const [first] = failed
    const verb = first?.why === 'too-short' ? 'had no results' : 'failed'
    const cause = first?.what?.split(/; last output|\n/)[0] ?? ''
    return (
      first && { name: armName(arms, label), verb, cause, count: `${failed.length} of ${counted(all.length, 'trial')}` }
    )
  })
  if (own && base?.cause === own.cause) return `Both ${base.name} and ${own.name} ${own.verb}: ${own.cause}`
  const sentences = [own, base].flatMap((side) =>
    side ? `${side === base ? 'The baseline ' : ''}${side.name} ${side.verb} in ${side.count}: ${side.cause}` : [],
  )
  return sentences.length === 0 ? null : sentences.join('. ')
}

/** Null if neither side has failed requests. */
export function failedRequestsSentence(result: CompareResult, { arm }: ArmComparison): string | null {
  const { arms, trials } = result
  const [base] = arms
  const side = arms.find(({ label }) => label === arm)
  if (base === undefined || side === undefined) return null
  const name = armName(arms, arm)
  const rest = (label: string): string => {
    const count = errorsOf(trials, { label })
    return `${armName(arms, label)} had ${count === 0 ? 'no failed request' : counted(count, 'failed request')}`
  }
  const failing = failingOf(trials, base, side)
  const own = sideErrorsText(trials, side)
  const ofBase = sideErrorsText(trials, base)
  if (ofBase !== null && (failing === 'baseline' || own === null))
    return `With ${baselineName(result)}, ${ofBase}. ${rest(arm)}`
  const start = failing === 'other' ? `${name} is worse:` : `With ${name},`
  return own === null ? null : `${start} ${own}. ${rest(base.label)}`
}

/** Whether failed requests have decided the verdict. */
export function isDecidedByErrors({ arms, trials }: CompareResult, { arm, verdict }: ArmComparison): boolean {
  const [base] = arms
  const side = arms.find(({ label }) => label === arm)
  if (base === undefined || side === undefined || verdict === 'failed') return false
  return failingOf(trials, base, side) !== null
}

/** The side with clearly more stale answers; null: neither. */
export function staleName(result: CompareResult, { arm, staleAnswers }: ArmComparison): string | null {
  if (staleAnswers?.verdict !== 'clearly-more') return null
  return staleAnswers.side === 'other' ? armName(result.arms, arm) : baselineName(result)
}

/** Also for a suspicion against the candidate, because it withholds a good verdict. */
export function staleSentence(result: CompareResult, comparison: ArmComparison): string | null {
  const { arm, staleAnswers } = comparison
  const name = staleAnswers?.side === 'other' ? armName(result.arms, arm) : staleName(result, comparison)
  return staleAnswers === undefined || name === null ? null : `With ${name}, ${staleAnswersText(staleAnswers)}`
}

/** For a curve: the first point with a failure, and the number of the others. */
export function failedPointSentences({ arms, trials, sweep }: CompareResult): readonly string[] {
  const [first, ...others] = arms.flatMap((arm) => {
    const text = sweep?.points.find((point) => point.arm === arm.label)?.problem ?? sideErrorsText(trials, arm)
    return text === null ? [] : `At ${arm.name}, ${text}`
  })
  if (first === undefined) return []
  return [first, `${others.length + 1} of ${counted(arms.length, 'point')} failed`]
}
