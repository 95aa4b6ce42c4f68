/**
 * `--ignore` names rules for `lint`, promises for `verify`, and also requests and settings for a rehearsal. A variable or
 * zktune.ini can hold the names of all three.
 */
import { didYouMean } from '../../base/kernel/did-you-mean.ts'
import { ZktuneError } from '../../base/kernel/errors.ts'
import { findKnob } from '../../config/catalogue/catalogue.ts'
import { RULE_IDS } from '../../advice/lint/ignore-comments.ts'
import { ALL_PROMISES, type PromiseName } from '../../tools/verify/audit/audit-history.ts'
import { ignoreName, REHEARSAL_PARTS } from '../../tools/verify/rehearsal/request-names.ts'
import type { Caller } from './caller.ts'

/** @throws ZktuneError UnknownName */
export function ignoredPromises(names: readonly string[] | undefined, caller: Caller): readonly PromiseName[] {
  return ownNames(names, caller, isOfAnyRehearsal).map((name) => {
    const promise = promiseNamed(name)
    if (promise !== null) return promise
    throw new ZktuneError('UnknownName', {
      where: '--ignore',
      what: `there is no guarantee "${name}"`,
      mend: `Use one of ${ALL_PROMISES.join(', ')}.`,
    })
  })
}

/**
 * @param untested the names of the things that this rehearsal does not test
 * @throws ZktuneError UnknownName
 */
export function ignoredInRehearsal(
  names: readonly string[] | undefined,
  untested: readonly string[],
  caller: Caller,
): { readonly ignored: readonly PromiseName[]; readonly accepted: readonly string[] } {
  const all = ownNames(names, caller, () => false)
  const accepted = all.filter((name) => promiseNamed(name) === null).map(ignoreName)
  const own = untested.map(ignoreName)
  const unknown = accepted.find((name) => !isOfAnyRehearsal(name) && !own.includes(name))
  if (unknown === undefined) return { ignored: all.flatMap((name) => promiseNamed(name) ?? []), accepted }
  throw new ZktuneError('UnknownName', {
    where: '--ignore',
    what: `"${unknown}" is not a guarantee, request, rule, setting or difference of this rehearsal`,
    mend: `Use a name that the result shows.${didYouMean(unknown, [...own, ...REHEARSAL_PARTS, ...ALL_PROMISES])}`,
  })
}

/** @throws ZktuneError UnknownName */
export function ignoredRules(names: readonly string[] | undefined, caller: Caller): readonly string[] {
  const isOfVerify = (name: string): boolean =>
    promiseNamed(name) !== null || (isOfAnyRehearsal(name) && !RULE_IDS.includes(name))
  return ownNames(names, caller, isOfVerify).map((name) => knownRule(name, '--ignore'))
}

/** @throws ZktuneError UnknownName */
export function knownRule(name: string, where: string): string {
  if (RULE_IDS.includes(name)) return name
  throw new ZktuneError('UnknownName', {
    where,
    what: name === '' ? 'the comment does not specify a rule' : `there is no rule "${name}"`,
    mend: `Use the id that a finding has in brackets.${didYouMean(name, RULE_IDS)}`,
  })
}

function ownNames(
  names: readonly string[] | undefined,
  { settings }: Caller,
  isOfOtherCommand: (name: string) => boolean,
): readonly string[] {
  const isShared = settings.some(({ flag }) => flag === '--ignore')
  const all = (names ?? []).flatMap((list) => list.split(/[\s,]+/))
  return all.filter((name) => name !== '' && !(isShared && isOfOtherCommand(name)))
}

/** A pipeline can then keep one list for all its changes. */
function isOfAnyRehearsal(name: string): boolean {
  return RULE_IDS.includes(name) || REHEARSAL_PARTS.includes(name) || findKnob(name) !== null
}

/** Short names are enough: `synced-reads` for `synced-reads-linearizable`. */
function promiseNamed(text: string): PromiseName | null {
  const [name = null, ...others] = ALL_PROMISES.filter((each) => each === text || each.startsWith(`${text}-`))
  return others.length === 0 ? name : null
}
