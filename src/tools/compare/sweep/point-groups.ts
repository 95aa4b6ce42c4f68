/** Only a few ensembles can take turns, because the others wait frozen. So a large sweep has groups of points that share their slices. */
import type { SweepPlan } from './sweep-result.ts'
import { groupsOf } from '../../../base/kernel/groups.ts'

/** With more, the pauses would outlast a quarter of a session timeout. */
const GROUP_MAX = 5

/** The lines of a grid are often close, so their points at one value of the first key take turns. */
export function isByColumn({ kind, axes }: SweepPlan): boolean {
  const lines = axes[1]?.values.length ?? 1
  return kind === 'curve' && lines > 1 && lines <= GROUP_MAX
}

export function groupSizeOf(sweep: SweepPlan, sides: number): number {
  if (sides <= GROUP_MAX) return sides
  return isByColumn(sweep) ? (sweep.axes[1]?.values.length ?? 1) : Math.ceil(sides / Math.ceil(sides / GROUP_MAX))
}

/** @param shuffled the sides of a block, in its random order @param all in the order of the points */
export function pointGroups<Side>(
  sweep: SweepPlan,
  shuffled: readonly Side[],
  all: readonly Side[],
): readonly (readonly Side[])[] {
  const size = groupSizeOf(sweep, all.length)
  const groupOf = (side: Side): number => Math.floor((isByColumn(sweep) ? all : shuffled).indexOf(side) / size)
  return groupsOf(shuffled, groupOf)
}

/** The points that calibrate the shares of CPU: for a grid, its corners. */
export function cornerPoints<Side>({ kind, axes: [, second] }: SweepPlan, all: readonly Side[]): readonly Side[] {
  const lines = second?.values.length
  if (kind !== 'curve' || lines === undefined) return all
  return all.filter((_, at) => [0, lines - 1, all.length - lines, all.length - 1].includes(at))
}
