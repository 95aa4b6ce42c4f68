import { disturbanceWarnings, endWarning } from '../../base/kernel/disturbance.ts'
import { findingWarnings } from '../../harness/measure/machine-finding.ts'
import type { CompareResult } from '../../tools/compare/compare-result.ts'

/** The events and the state of the machine during a comparison or a sweep. */
export function runWarnings({
  command,
  partial,
  notes,
  disturbances,
  machineFindings,
}: CompareResult): readonly string[] {
  const isSweep = command === 'sweep'
  const isExplained = isSweep && notes.some(({ kind }) => kind === 'lost-host')
  return [
    ...(partial && !isExplained
      ? [endWarning(disturbances, isSweep ? 'the finished points' : 'the completed pairs')]
      : []),
    ...disturbanceWarnings(disturbances, isSweep ? 'round' : 'pair'),
    ...findingWarnings(machineFindings),
  ]
}
