/** The ways in which a run differs from the user's input, as every result prints them. */
import { needsApache } from '../../config/catalogue/apache-support.ts'
import { findKnob } from '../../config/catalogue/catalogue.ts'
import { gapsOf, gapText, isQuiet } from '../../plan/gaps/plan-gaps.ts'
import { runsOnApache } from '../../plan/model/plan-traits.ts'
import type { GapKind, PlanGap, RunPlan } from '../../plan/model/plan.ts'
import { indented, list, titled, type Document } from '../document/document.ts'
import { commandLine } from '../../base/text/command-line.ts'
import { RELEASE_KEY } from '../../plan/gaps/server-gaps.ts'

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
  return namedWarnings(plans).map(({ text }) => text)
}

/** A few words for each fact that a short screen would otherwise hide; empty if there is none. @param hidden the warnings without room */
export function unappliedText(plan: RunPlan, hidden: readonly string[]): string {
  const names = namedWarnings([plan]).flatMap(({ text, name }) => (hidden.includes(text) ? (name ?? []) : []))
  return names.length === 0 ? '' : `Not applied: ${[...new Set(names)].join(', ')}`
}

interface GapWarning {
  readonly text: string
  /** The fact that the test servers lack; null if the warning is about something else. */
  readonly name: string | null
}

function namedWarnings(plans: readonly RunPlan[]): readonly GapWarning[] {
  const gaps = plans.flatMap(gapsOf).filter((gap) => !isQuiet(gap))
  const ignored = [...new Set(gaps.flatMap(({ kind, key }) => (kind === 'ignored' ? key : [])))]
  const warnings = gaps
    .filter(({ kind }) => kind !== 'ignored')
    .toSorted((one, other) => (RANKS[one.kind] ?? 0) - (RANKS[other.kind] ?? 0))
    .map((gap) => {
      const places = gaps.flatMap(({ what, mend, where }) => (what === gap.what && mend === gap.mend ? where : []))
      return { text: gapText({ ...gap, where: [...new Set(places)].join(', ') }), name: nameOf(gap) }
    })
  return [...new Map(warnings.map((each) => [each.text, each])).values(), ...ignoredWarnings(ignored, plans)]
}

function nameOf({ kind, key, value }: PlanGap): string | null {
  if (kind === 'hidden-error') return null
  if (kind === 'scaled-state') return 'the full data size'
  if (key === 'jvm.collector') return 'garbage collector'
  return (key === 'Java' || key === RELEASE_KEY) && value !== null ? `${key} ${value}` : key
}

/** The whole list, with the reasons. */
export function gapList(...plans: readonly RunPlan[]): Document {
  const texts = [...new Set(plans.flatMap(gapsOf).map(gapText))]
  return titled('The run differs from your input:', indented(2, list(texts, 2)))
}

function ignoredWarnings(keys: readonly string[], plans: readonly RunPlan[]): readonly GapWarning[] {
  const canMove = plans.every((plan) => plan.engine === 'builtin' && runsOnApache(plan))
  const unknown = keys.filter((key) => findKnob(key) === null)
  const forApache = canMove ? keys.filter(needsApache) : []
  const others = keys.filter((key) => !unknown.includes(key) && !forApache.includes(key))
  // The right name can move data or replace another line, and only lint knows the steps.
  const files = plans.flatMap((plan) =>
    gapsOf(plan).some(({ key }) => unknown.includes(key)) ? (plan.named?.config ?? []) : [],
  )
  const lints = [...new Set(files)].map((file) => commandLine('zktune lint', [file]))
  const warning = (some: readonly string[], text: string): GapWarning | [] =>
    some.length === 0 ? [] : { text, name: keysText(some) }
  return [
    warning(
      unknown,
      `ZooKeeper has no setting ${keysText(unknown)}. Fix: run ${lints.join(' and ') || 'zktune lint'}.`,
    ),
    warning(forApache, `the built-in engine ignores ${keysText(forApache)}. Fix: measure with --engine apache.`),
    warning(others, `this run ignores ${keysText(others)}; the details give the reasons.`),
  ].flat()
}

export function keysText(keys: readonly string[]): string {
  const more = keys.length > KEYS_SHOWN ? ` and ${keys.length - KEYS_SHOWN} more` : ''
  return `${keys.slice(0, KEYS_SHOWN).join(', ')}${more}`
}
