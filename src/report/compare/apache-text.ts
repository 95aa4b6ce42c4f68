/** Where the built-in engine cannot speak for Apache ZooKeeper. The sentences have no full stop. */
import { OPERATION_KINDS, type RunPlan } from '../../plan/model/plan.ts'
import { isRead } from '../../plan/model/read-or-write.ts'
import { listed } from '../../base/kernel/list-text.ts'
import { isBlind, settingsOnlyApacheHas, type ArmDifference } from '../../tools/compare/arm.ts'
import type { ArmComparison } from '../../tools/compare/compare-result.ts'
import { findKnob } from '../../config/catalogue/catalogue.ts'

/** One sentence for each way in which the effect of these differences is another one on Apache ZooKeeper. */
export function apacheSentences(differences: readonly ArmDifference[]): readonly string[] {
  const clauses = differences.flatMap(({ onApache }) => (onApache?.kind === 'differs' ? onApache.how : []))
  return [...new Set(clauses)].map((how) => `On Apache ZooKeeper, ${how}`)
}

/** Null if the sides differ in something that the engine can show, or in nothing. */
export function blindSentence(comparison: Pick<ArmComparison, 'differences' | 'unheeded'>): string | null {
  if (!isBlind(comparison)) return null
  const keys = listed(settingsOnlyApacheHas(comparison), 'and')
  return `The built-in engine cannot show the effect of ${keys}, so its results say nothing about that change`
}

/** For a difference beside others that the engine does show; null without one. */
export function omissionSentence(comparison: Pick<ArmComparison, 'differences' | 'unheeded'>): string | null {
  const keys = settingsOnlyApacheHas(comparison)
  if (keys.length === 0 || isBlind(comparison)) return null
  return `The results leave out the effect of ${listed(keys, 'and')}, which only Apache ZooKeeper has`
}

/** For the list of differences, with its full stop. Empty unless the built-in engine has measured. */
export function apacheEffectText({ key, onApache }: ArmDifference): string {
  switch (onApache?.kind) {
    case 'similar':
      return 'The effect is similar on Apache ZooKeeper.'
    case 'differs':
      return `On Apache ZooKeeper, ${onApache.how}.`
    case 'unknown':
      return findKnob(key)?.isSpeedNeutral ? '' : 'Its effect on the speed of Apache ZooKeeper is not measured.'
    case 'only-apache':
    case undefined:
      return ''
  }
}

/** For sides of the built-in engine that differ in their share of reads. */
export function readCostSentences(sides: readonly { readonly plan: RunPlan }[]): readonly string[] {
  const shares = sides.map(({ plan: { workload } }) => {
    const weightOf = (kinds: typeof OPERATION_KINDS): number =>
      kinds.reduce((sum, kind) => sum + (workload.mix[kind] ?? 0), 0)
    return (weightOf(OPERATION_KINDS.filter(isRead)) / weightOf(OPERATION_KINDS)).toFixed(2)
  })
  return sides[0]?.plan.engine === 'builtin' && new Set(shares).size > 1
    ? ['Reads cost more on Apache ZooKeeper than on the built-in engine, so this curve does not apply to Apache']
    : []
}
