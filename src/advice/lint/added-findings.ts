import type { Release } from '../../config/catalogue/release.ts'
import type { Deployment } from '../../config/deployment/deployment.ts'
import { ensemblesOf } from './ensembles.ts'
import { rulesInComments } from './ignore-comments.ts'
import type { LintFinding } from './lint-rule.ts'
import { lintConclusions, ONLY_ERRORS, RELEASE_DEFAULT, withoutMachine, type LintScope } from './lint.ts'

export interface LintedSide {
  readonly deployment: Deployment
  /** Counts unless an image states one; null: unknown. */
  readonly release: Release | null
}

/** The findings that only the new deployment has, and that no comment in it ignores. */
export function addedFindings(before: LintedSide, after: LintedSide, scope?: LintScope): readonly LintFinding[] {
  const found = findingsOf(after, scope)
  const old = found.length === 0 ? [] : [...findingsOf(before, scope)]
  const ignored = rulesInComments(after.deployment)
  return found.filter(({ rule, key, severity }) => {
    const same = old.findIndex((each) => each.rule === rule && each.key === key && each.severity === severity)
    // A further container repeats the findings of the others.
    if (same >= 0 && after.deployment.servers.length <= before.deployment.servers.length) old.splice(same, 1)
    return same < 0 && !ignored.includes(rule)
  })
}

/** The errors of the new deployment that the old one has with any severity, and that no comment in the new one ignores. */
export function keptErrors(before: LintedSide, after: LintedSide): readonly LintFinding[] {
  const errors = findingsOf(after, ONLY_ERRORS).filter(({ severity }) => severity === 'error')
  const old = errors.length === 0 ? [] : findingsOf(before)
  const ignored = rulesInComments(after.deployment)
  return errors.filter(
    ({ rule, key }) => !ignored.includes(rule) && old.some((each) => each.rule === rule && each.key === key),
  )
}

export function certainErrors(side: LintedSide): readonly LintFinding[] {
  return certainFindings(side).filter(({ severity }) => severity === 'error')
}

/** The certain findings of a deployment on any machine, unless a comment ignores them. */
export function certainFindings({ deployment, release }: LintedSide): readonly LintFinding[] {
  const ignored = rulesInComments(deployment)
  return findingsOf({ deployment: onAnyMachine(deployment), release }).filter(
    ({ rule, assumption }) => assumption === undefined && !ignored.includes(rule),
  )
}

export function onAnyMachine(deployment: Deployment): Deployment {
  return { ...deployment, servers: deployment.servers.map(withoutMachine) }
}

function findingsOf({ deployment, release: given }: LintedSide, scope?: LintScope): readonly LintFinding[] {
  const release = deployment.servers.find((each) => each.release !== undefined)?.release ?? given ?? RELEASE_DEFAULT
  return ensemblesOf(deployment.servers, release).flatMap(
    (ensemble, index, all) => lintConclusions(ensemble, release, all.slice(0, index).flat(), scope).findings,
  )
}
