import { freeBytesAt, openFilesLimit, usableMemoryBytes } from '../../base/io/machine-room.ts'
import type { RunPlan } from '../../plan/model/plan.ts'
import { hasUserData, hasClosedCopy } from '../../plan/model/plan-traits.ts'
import { fittedState, roomOfOne } from '../../plan/steps/state-fit.ts'
import { gapText } from '../../plan/gaps/plan-gaps.ts'
import { scaleGap } from '../../plan/model/state-text.ts'
import type { Caller } from '../call/caller.ts'
import { scratchFolder } from '../../base/io/own-folders.ts'
import { settingsOf } from '../../plan/model/plan-settings.ts'

/**
 * Scales the state down to what this machine can hold. Hosts do that when they are connected.
 *
 * @param servers the most that run at the same time
 */
export function fittedHere(plan: RunPlan, servers = plan.voters + plan.observers): RunPlan {
  if (plan.state === undefined || plan.hosts !== undefined || plan.remote !== null) return plan
  const room = {
    memoryBytes: usableMemoryBytes(),
    diskBytes: freeBytesAt([plan.dataParent ?? scratchFolder()]),
    openFiles: openFilesLimit(),
  }
  return fittedState(plan, roomOfOne(room, servers))
}

/** Says, before any server starts, how much of the state the servers get and where copies of the user's data stay. */
export function noteState(plan: RunPlan, isKept: boolean, { progress }: Pick<Caller, 'progress'>): void {
  const scale = scaleGap(plan)
  if (scale !== null) progress.note(`Warning: ${gapText(scale)}`)
  noteOpenCopy(plan, { progress })
  if (isKept && hasUserData(plan)) {
    progress.note(
      'The kept folders contain a copy of your data. Only you can read them; delete them when you are done.',
    )
  }
}

/** Warns if the login of the run cannot protect the user's znodes. */
export function noteOpenCopy(plan: RunPlan, { progress }: Pick<Caller, 'progress'>): void {
  const skipsAcl = settingsOf(plan).written('skipACL') === 'yes'
  if (!hasUserData(plan) || (hasClosedCopy(plan) && !skipsAcl)) return
  const cause = skipsAcl ? 'skipACL=yes' : 'a workload for the REST gateway'
  progress.note(`Warning: with ${cause}, every client that reaches the test servers can read your znodes.`)
}
