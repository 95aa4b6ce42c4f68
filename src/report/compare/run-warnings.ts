import { disturbanceWarnings, endWarning } from '../../base/kernel/disturbance.ts'
import { findingWarnings } from '../../harness/measure/machine/machine-finding.ts'
import type { CompareResult } from '../../tools/compare/compare-result.ts'
import { staleSideOf } from '../../tools/compare/side-answers.ts'
import { staleAnswersText } from '../../tools/experiment/stale-text.ts'

/** The events and the state of the machine during a comparison or a sweep. */
export function runWarnings({
  command,
  partial,
  notes,
  disturbances,
  machineFindings,
  arms,
  trials,
}: CompareResult): readonly string[] {
  const isSweep = command === 'sweep'
  const isExplained = isSweep && notes.some(({ kind }) => kind === 'lost-host')
  return [
    ...(isSweep ? stalePoints({ arms, trials }) : []),
    ...(partial && !isExplained
      ? [endWarning(disturbances, isSweep ? 'the finished points' : 'the completed pairs')]
      : []),
    ...disturbanceWarnings(disturbances, isSweep ? 'round' : 'pair'),
    ...findingWarnings(machineFindings),
  ]
}

/** A curve has no verdicts, so a warning names each point with clearly more stale answers than another one. */
function stalePoints({ arms, trials }: Pick<CompareResult, 'arms' | 'trials'>): readonly string[] {
  return arms.flatMap(({ label, name }) => {
    const stale = arms
      .map((other) => staleSideOf(trials, other.label, label))
      .find((each) => each?.side === 'other' && each.verdict === 'clearly-more')
    return stale ? `at ${name}, ${staleAnswersText(stale)}.` : []
  })
}
