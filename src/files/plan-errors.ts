/** The errors of lint that concern a plan, as sentences. See `WrittenPlan`. */
import type { Deployment } from '../config/deployment/deployment.ts'
import { addedFindings, keptErrors, type LintedSide } from '../advice/lint/added-findings.ts'
import { judge } from '../advice/judgement/judge.ts'
import { stopsServer } from '../advice/lint/harm.ts'
import type { ChangePlan } from '../advice/rollout/change-plan.ts'
import type { Deployments } from './installed-names.ts'
import { leadsToEarlierStage } from './stage-folder.ts'
import { ONLY_ERRORS } from '../advice/lint/lint.ts'

export function planErrorsOf(plan: ChangePlan, deployments: Deployments): readonly string[] {
  return [...obstaclesOf(plan, deployments), ...addedErrorsOf(plan, deployments)]
}

export function addedErrorsOf(plan: ChangePlan, { before, after }: Deployments): readonly string[] {
  const errors = addedFindings(...sidesOf(plan, withoutMachine(before), withoutMachine(after)), ONLY_ERRORS)
    .filter(({ severity }) => severity === 'error')
    .map(
      ({ message, rule, effect, mend }) => `The new files add an error: ${message} (${rule}). ${effect} Fix: ${mend}`,
    )
  return [...new Set(errors)]
}

/** The problems that the new files add, apart from the errors. The worst first. */
export function addedWarningsOf(plan: ChangePlan, { before, after }: Deployments): readonly string[] {
  const findings = addedFindings(...sidesOf(plan, withoutMachine(before), withoutMachine(after)))
  return judge({ servers: after.servers, findings, ignored: [] })
    .problems.filter(
      ({ source, severity, assumption }) => source === 'files' && severity !== 'error' && assumption === undefined,
    )
    .map(({ message, rule }) => `The new files add a warning: ${message} (${rule}).`)
}

/** @param byHand the keys that the user changes outside of the files */
export function obstaclesOf(
  plan: ChangePlan,
  { before, after }: Deployments,
  byHand: readonly string[] = [],
): readonly string[] {
  if (plan.kind !== 'stages' || plan.stages.length === 0 || leadsToEarlierStage(before.name, after.name)) return []
  // This machine need not be a server. But only a server has a link between the two data folders.
  const linked = after.servers.some(({ host }) => host)
    ? keptErrors(...sidesOf(plan, before, after)).filter(({ rule }) => rule === 'one-folder-two-paths')
    : []
  const errors = [...linked, ...keptErrors(...sidesOf(plan, withoutMachine(before), withoutMachine(after)))]
    .filter((finding) => stopsServer(finding) && !byHand.includes(finding.key ?? ''))
    .map(({ message, rule, mend }) => `A stopped server would not start again: ${message} (${rule}). Fix: ${mend}`)
  return [...new Set(errors)]
}

function sidesOf(plan: ChangePlan, before: Deployment, after: Deployment): readonly [LintedSide, LintedSide] {
  const [old, next] = plan.kind === 'stages' ? [plan.servers[0], (plan.stages.at(-1) ?? plan).servers[0]] : []
  return [
    { deployment: before, release: old?.release ?? null },
    { deployment: after, release: next?.release ?? null },
  ]
}

/** The folders and the myid on this machine are those of today, and the plan changes them. */
function withoutMachine(deployment: Deployment): Deployment {
  const servers = deployment.servers.map((server) => {
    if (server.container !== undefined || !server.host) return server
    const copy = { ...server, host: null }
    delete copy.myid
    return copy
  })
  return { ...deployment, servers }
}
