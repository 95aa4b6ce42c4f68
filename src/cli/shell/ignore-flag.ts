/** `--ignore` names rules for `lint` and promises for `verify`. A variable or zktune.ini can hold the names of both. */
import { didYouMean } from '../../base/kernel/did-you-mean.ts'
import { ZktuneError } from '../../base/kernel/errors.ts'
import { RULE_IDS } from '../../config/lint/ignore-comments.ts'
import { PROMISES, type PromiseName } from '../../tools/verify/audit/audit-history.ts'
import type { Shell } from './shell.ts'

/** @throws ZktuneError UnknownName */
export function ignoredPromises(names: readonly string[] | undefined, shell: Shell): readonly PromiseName[] {
  return ownNames(names, shell, (name) => RULE_IDS.includes(name)).map((name) => {
    const promise = promiseNamed(name)
    if (promise !== null) return promise
    throw new ZktuneError('UnknownName', {
      where: '--ignore',
      what: `there is no promise "${name}"`,
      mend: `Use one of ${PROMISES.join(', ')}.`,
    })
  })
}

/** @throws ZktuneError UnknownName */
export function ignoredRules(names: readonly string[] | undefined, shell: Shell): readonly string[] {
  return ownNames(names, shell, (name) => promiseNamed(name) !== null).map((name) => knownRule(name, '--ignore'))
}

/** @throws ZktuneError UnknownName */
export function knownRule(name: string, where: string): string {
  if (RULE_IDS.includes(name)) return name
  throw new ZktuneError('UnknownName', {
    where,
    what: name === '' ? 'the comment names no rule' : `there is no rule "${name}"`,
    mend: `Use the id that a finding has in brackets.${didYouMean(name, RULE_IDS)}`,
  })
}

function ownNames(
  names: readonly string[] | undefined,
  { settings }: Shell,
  isOfOtherCommand: (name: string) => boolean,
): readonly string[] {
  const isShared = settings.some(({ flag }) => flag === '--ignore')
  const all = (names ?? []).flatMap((list) => list.split(/[\s,]+/))
  return all.filter((name) => name !== '' && !(isShared && isOfOtherCommand(name)))
}

/** Short names are enough: `synced-reads` for `synced-reads-linearizable`. */
function promiseNamed(text: string): PromiseName | null {
  const [name = null, ...others] = PROMISES.filter((each) => each === text || each.startsWith(`${text}-`))
  return others.length === 0 ? name : null
}
