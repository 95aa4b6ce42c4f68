/** The list of the ways in which a run differs from the user's input. */
import { errorText } from '../../base/kernel/errors.ts'
import type { GapKind, PlanGap, RunPlan } from '../model/plan.ts'
import { scaleGap } from '../model/state-text.ts'
import { shownValue } from '../../config/zoocfg/secrets.ts'
import { findKnob } from '../../config/catalogue/catalogue.ts'

/** These gaps are expected in a single run, so only the details list them. */
const QUIET: readonly GapKind[] = ['replaced', 'shared-cores']

/** The share of the state can change until the servers start, so its gap is not stored. */
export function gapsOf(plan: RunPlan): readonly PlanGap[] {
  return [scaleGap(plan) ?? [], plan.gaps].flat()
}

export function ignoredGap(setting: Pick<PlanGap, 'key' | 'value' | 'where'>, reason: string): PlanGap {
  return { kind: 'ignored', ...setting, what: `the run ignores ${setting.key}: ${reason}`, mend: '' }
}

/** For a gap that programs also read from `remarks`. */
export function withRemarkedGap(
  plan: RunPlan,
  about: Pick<PlanGap, 'kind' | 'key' | 'value'>,
  remark: RunPlan['remarks'][number],
): RunPlan {
  const { where, what, mend } = remark
  return withGaps({ ...plan, remarks: [...plan.remarks, remark] }, [{ ...about, where, what, mend }])
}

export function withGaps(plan: RunPlan, gaps: readonly PlanGap[]): RunPlan {
  return gaps.length === 0 ? plan : { ...plan, gaps: [...plan.gaps, ...gaps] }
}

export function isSameGap(one: PlanGap, other: PlanGap): boolean {
  return one.kind === other.kind && one.key === other.key && one.value === other.value
}

export function isQuiet({ kind }: PlanGap): boolean {
  return QUIET.includes(kind)
}

export function gapText(gap: PlanGap): string {
  return gap.mend === '' ? `${gap.where}: ${gap.what}.` : errorText(gap)
}

/** The notes before a run starts, each once. The result sums up the ignored settings, and the state has its note when it is fitted. */
export function startNotes(...plans: readonly RunPlan[]): readonly string[] {
  const gaps = plans
    .flatMap(gapsOf)
    .filter((gap) => !isQuiet(gap) && gap.kind !== 'ignored' && gap.kind !== 'scaled-state')
  return [...new Set([...plans.flatMap(({ remarks }) => remarks.map(errorText)), ...gaps.map(gapText)])]
}

export function isUnused(plan: RunPlan, key: string): boolean {
  return gapsOf(plan).some((gap) => gap.kind === 'unused' && gap.key === key)
}

/** The `value` of a gap. In zoo.cfg, a comment behind a value is a part of it, and can hold a secret. */
export function gapValue(key: string, value: string): string {
  return shownValue(key, findKnob(key) === null ? value : value.trim().replace(/\s*(#|;|\s\/\/).*|(?<!,)\s.*/s, ''))
}
