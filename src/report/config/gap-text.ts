/** The ways in which a run differs from the user's input, as every result prints them. */
import { needsApache } from '../../config/catalogue/apache-support.ts'
import { findKnob } from '../../config/catalogue/catalogue.ts'
import { gapsOf, gapText, isQuiet } from '../../plan/gaps/plan-gaps.ts'
import { runsOnApache } from '../../plan/model/plan-traits.ts'
import type { RunPlan, GapKind } from '../../plan/model/plan.ts'
import { indented, list, titled, type Document } from '../document/document.ts'
import { commandLine } from '../../base/text/command-line.ts'

const KEYS_SHOWN = 3

/** A short screen has room only for the first warnings. Almost every container has JVM options. */
const RANKS: Partial<Record<GapKind, number>> = {
  'scaled-state': -3,
  'hidden-error': -2,
  overridden: -1,
  'jvm-options': 1,
}

/** The most serious first. The same gap of several files gives one warning. */
export function gapWarnings(...plans: readonly RunPlan[]): readonly string[] {
  const gaps = plans.flatMap(gapsOf).filter((gap) => !isQuiet(gap))
  const ignored = [...new Set(gaps.flatMap(({ kind, key }) => (kind === 'ignored' ? key : [])))]
  const texts = gaps
    .filter(({ kind }) => kind !== 'ignored')
    .toSorted((one, other) => (RANKS[one.kind] ?? 0) - (RANKS[other.kind] ?? 0))
    .map((gap) => {
      const places = gaps.flatMap(({ what, mend, where }) => (what === gap.what && mend === gap.mend ? where : []))
      return gapText({ ...gap, where: [...new Set(places)].join(', ') })
    })
  return [...new Set(texts), ...ignoredTexts(ignored, plans)]
}

/** The whole list, with the reasons. */
export function gapList(...plans: readonly RunPlan[]): Document {
  const texts = [...new Set(plans.flatMap(gapsOf).map(gapText))]
  return titled('The run differs from your input:', indented(2, list(texts, 2)))
}

function ignoredTexts(keys: readonly string[], plans: readonly RunPlan[]): readonly string[] {
  const canMove = plans.every((plan) => plan.engine === 'builtin' && runsOnApache(plan))
  const unknown = keys.filter((key) => findKnob(key) === null)
  const forApache = canMove ? keys.filter(needsApache) : []
  const others = keys.filter((key) => !unknown.includes(key) && !forApache.includes(key))
  // The right name can move data or replace another line, and only lint knows the steps.
  const files = plans.flatMap((plan) =>
    gapsOf(plan).some(({ key }) => unknown.includes(key)) ? (plan.named?.config ?? []) : [],
  )
  const lints = [...new Set(files)].map((file) => commandLine('zktune lint', [file]))
  return [
    unknown.length > 0 &&
      `ZooKeeper has no setting ${keysText(unknown)}. Fix: run ${lints.join(' and ') || 'zktune lint'}.`,
    forApache.length > 0 && `the built-in engine ignores ${keysText(forApache)}. Fix: measure with --engine apache.`,
    others.length > 0 && `this run ignores ${keysText(others)}; the details give the reasons.`,
  ].filter((text) => text !== false)
}

export function keysText(keys: readonly string[]): string {
  const more = keys.length > KEYS_SHOWN ? ` and ${keys.length - KEYS_SHOWN} more` : ''
  return `${keys.slice(0, KEYS_SHOWN).join(', ')}${more}`
}
