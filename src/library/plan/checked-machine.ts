import type { RunPlan } from '../../plan/model/plan.ts'
import { machineFindings } from '../../harness/measure/machine/machine-check.ts'
import { findingNote, type MachineFinding } from '../../harness/measure/machine/machine-finding.ts'
import type { Caller } from '../call/caller.ts'

/** Checks this machine, and names the findings before the first trial. @throws InvalidInput if no plan can finish */
export async function checkedMachine(
  plans: readonly RunPlan[],
  { progress }: Pick<Caller, 'progress'>,
): Promise<readonly MachineFinding[]> {
  const findings = await machineFindings(plans)
  for (const finding of findings) progress.note(findingNote(finding))
  return findings
}

/** @returns takes the share of other programs in each trial, and names them once if they came after the check; it then returns true */
export function lateProgramsNote(
  before: readonly MachineFinding[],
  { progress }: Pick<Caller, 'progress'>,
): (share?: number) => boolean {
  let isNamed = before.some(({ kind }) => kind === 'other-programs')
  return (share) => {
    if (isNamed || share === undefined) return false
    isNamed = true
    progress.note(findingNote({ kind: 'other-programs', share }))
    return true
  }
}
