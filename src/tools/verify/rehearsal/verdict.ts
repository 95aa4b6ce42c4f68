/** `passed` needs evidence: all steps, all promises, and no difference that is neither tested nor accepted. */
import { verdictOf, type AuditResult, type PromiseName } from '../audit/audit-history.ts'
import type { Rehearsal } from './rehearsal.ts'
import type { ReleaseBugs } from './release-bugs.ts'
import { ignoreName } from './request-names.ts'
import { failureText } from '../../../config/catalogue/failures.ts'

const NAMES_SHOWN = 4

export interface Observed extends Pick<
  Rehearsal,
  'steps' | 'changes' | 'notRehearsed' | 'errors' | 'accepted' | 'failures'
> {
  /** The time or the user has ended the failures. */
  readonly wasCutShort?: boolean
  /** Whether every action of the plan and of its rollback has run. */
  readonly isComplete: boolean
  readonly promises: AuditResult['promises']
  readonly ignored: readonly PromiseName[]
  /** A sentence; null: the rehearsal ran to its end. */
  readonly whyEarly: string | null
  readonly releaseBugs: ReleaseBugs | null
  /** See `repeatsText`. */
  readonly repeats?: string
}

export function rehearsalVerdict(observed: Observed): Pick<Rehearsal, 'verdict' | 'reason' | 'hasOnlyGaps'> {
  const { steps, errors, accepted, promises, ignored } = observed
  const isOpen = ({ name }: { readonly name: string }): boolean => !accepted.includes(name)
  for (const { direction, problem } of steps)
    if (problem !== null) return { verdict: 'failed', reason: `In the ${direction}, ${problem.what}.` }
  const error = errors.find(isOpen)
  if (error !== undefined) return { verdict: 'failed', reason: `The new deployment has an error: ${error.what}.` }
  const audit = verdictOf(promises, ignored)
  const found = promises.find(({ promise, verdict }) => verdict === audit && !ignored.includes(promise))
  if (audit === 'violated')
    return {
      verdict: 'failed',
      reason: `The ensemble broke the guarantee ${found?.promise}.${observed.repeats ?? ''}${bugsText(observed)}`,
    }
  const worse = observed.failures?.find(({ verdict }) => verdict === 'worse')
  if (worse !== undefined) return { verdict: 'failed', reason: failureText(worse) }
  if (observed.whyEarly !== null) return { verdict: 'undecided', reason: observed.whyEarly }
  if (!observed.isComplete) return { verdict: 'undecided', reason: 'Not every server was changed and rolled back.' }
  if (audit !== 'held') return { verdict: 'undecided', reason: `The audit is undecided: ${found?.reason}.` }
  const open = observed.notRehearsed.filter(isOpen).map(({ name }) => name)
  if (observed.wasCutShort === true) {
    const settings = (observed.failures ?? []).flatMap((each) => (each.verdict === 'not-run' ? each.settings : []))
    return { verdict: 'undecided', reason: `No step failed. Not rehearsed in failures: ${namesText(settings)}.` }
  }
  if (open.length > 0)
    return {
      verdict: 'undecided',
      reason: `No step failed, but the rehearsal did not test ${namesText(open)}.`,
      hasOnlyGaps: true,
    }
  const isChange = observed.changes.length + observed.notRehearsed.length > 0
  const back = steps.some(({ direction }) => direction === 'rollback') ? ' and the rollback' : ''
  const subject = isChange ? `the change${back}` : 'a rolling restart without any change'
  const rest = accepted.length === 0 ? '' : ` Accepted without evidence: ${namesText(accepted)}.`
  return { verdict: 'passed', reason: `The ensemble kept its data and its clients through ${subject}.${rest}` }
}

/** An error of the files is not offered, and nothing is offered after a failure that no name accepts. */
export function acceptableOf(
  facts: Pick<Rehearsal, 'steps' | 'notRehearsed' | 'errors' | 'accepted' | 'failures'>,
): readonly string[] {
  const { steps, notRehearsed, errors, accepted } = facts
  const problem = steps.find((step) => step.problem !== null)?.problem ?? null
  if (errors.some(({ name }) => !accepted.includes(name)) || (problem !== null && problem.losses === undefined))
    return []
  if (facts.failures?.some(({ verdict }) => verdict === 'worse') === true) return []
  const names = [...(problem?.losses ?? []), ...notRehearsed.map(({ name }) => name)]
  return [...new Set(names.filter((name) => !accepted.includes(name)).map(ignoreName))]
}

function bugsText({ releaseBugs }: Observed): string {
  if (releaseBugs === null) return ''
  const { version, ids } = releaseBugs
  return ` The cause can be the release: ${version} can lose writes in any rolling restart (${namesText(ids)}). See zktune explain ${version}.`
}

function namesText(all: readonly string[]): string {
  const names = [...new Set(all)]
  const more = names.length - NAMES_SHOWN
  return names.slice(0, NAMES_SHOWN).join(', ') + (more > 0 ? ` and ${more} more` : '')
}
