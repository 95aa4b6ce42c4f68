/** All that is known about two configurations before the first trial. A user's file counts as a file for Apache ZooKeeper. */
import { findKnob } from '../../config/catalogue/catalogue.ts'
import { ServerView } from '../../config/deployment/server-view.ts'
import {
  hasTightTimes,
  operatorEffects,
  plainEffect,
  type OperatorEffect,
} from '../../advice/explain/operator-effects.ts'
import { addedFindings, type LintedSide } from '../../advice/lint/added-findings.ts'
import { byHarm } from '../../advice/lint/harm.ts'
import type { LintFinding } from '../../advice/lint/lint-rule.ts'
import { RELEASE_DEFAULT } from '../../advice/lint/lint.ts'
import { gapsOf } from '../../plan/gaps/plan-gaps.ts'
import { isPlacement } from '../../plan/model/placement.ts'
import type { GapKind, RunPlan } from '../../plan/model/plan.ts'
import { plannedSetting } from '../../plan/model/planned-setting.ts'
import { differingOf, planView, type Arm, type Differing } from './arm.ts'
import { INTERVAL_KEYS } from '../../plan/model/planned-cycle.ts'
import { settingOrigin } from '../../plan/model/origin.ts'
import { costsOfChange, effectOfChange } from '../../config/catalogue/change-costs.ts'
import type { ChangeCost } from '../../config/catalogue/change-rule.ts'
import { deployedDifferences, isOfResources } from '../../advice/explain/resource-diff.ts'

export interface ChangeRow {
  readonly key: string
  /** Null: no value. */
  readonly baseline: string | null
  readonly arm: string | null
  /** For the operator; null: only the trials can tell. */
  readonly effect: string | null
  /** Besides speed. Absent: none is known, or `effect` has calculated it. */
  readonly costs?: readonly ChangeCost[]
  readonly canChangeSpeed: boolean
}

export type SideFinding = Pick<LintFinding, 'rule' | 'severity' | 'key' | 'message' | 'assumption'>

export interface CalculatedChange {
  readonly rows: readonly ChangeRow[]
  /** The most important first. */
  readonly effects: readonly OperatorEffect[]
  /** The findings of `lint` that only this file has, and those that only the baseline has. The worst first. */
  readonly addedFindings: readonly SideFinding[]
  readonly fixedFindings: readonly SideFinding[]
  /** The sides differ, and no difference can act on the speed of the test servers. */
  readonly isSpeedNeutral: boolean
  /** Present if only the interval between snapshots can act on their speed. */
  readonly isOnlySnapshotInterval?: true
}

type Meaning = Pick<ChangeRow, 'effect' | 'costs'>
type Files = readonly [baseline: LintedSide, arm: LintedSide]

const NEUTRAL_GAPS: readonly GapKind[] = ['ignored', 'lifted-limit', 'hidden-error', 'overridden']

/** @param files null unless both sides are files */
export function calculatedChange(baseline: Arm, arm: Arm, files: Files | null): CalculatedChange {
  const one = withOwnLimits(baseline)
  const other = withOwnLimits(arm)
  const differing = differingOf(one, other)
  const views = [deployedView(one.plan), deployedView(other.plan)] as const
  const tested = testedRows(differing, other.plan, views[1])
  // A setting that has changed comes before one that only follows from the ticks.
  const isChanged = ({ key }: OperatorEffect): number => Number(views[0].written(key) !== views[1].written(key))
  const effects = operatorEffects(...views).toSorted((left, right) => isChanged(right) - isChanged(left))
  const calculated = effects.map(({ key, text }): ChangeRow => {
    const value = views[1].written(key)
    const row = tested.find((each) => each.key === key) ?? { key, baseline: value, arm: value, canChangeSpeed: false }
    return { key, baseline: row.baseline, arm: row.arm, effect: text, canChangeSpeed: row.canChangeSpeed }
  })
  const untested = files ? untestedRows(files) : []
  const all = [
    ...calculated,
    ...untested.filter(({ key, canChangeSpeed }) => canChangeSpeed && !tested.some((row) => row.key === key)),
    ...tested,
    ...ignoredRows(differing, one.plan, other.plan),
    ...untested,
  ]
  const rows = all.filter((row, index) => index === all.findIndex(({ key }) => key === row.key))
  const forSpeed = rows.filter(({ canChangeSpeed }) => canChangeSpeed)
  const areRowsAll =
    rows.length > 0 &&
    (differing.gaps ?? []).every(({ kind }) => NEUTRAL_GAPS.includes(kind)) &&
    !views.some(hasTightTimes) &&
    arm.plan.workload.shape.via === 'sessions'
  const isOnlyInterval = areRowsAll && forSpeed.length > 0 && forSpeed.every(({ key }) => INTERVAL_KEYS.includes(key))
  return {
    rows,
    effects,
    addedFindings: files ? ownFindings(files[0], files[1]) : [],
    fixedFindings: files ? ownFindings(files[1], files[0]) : [],
    isSpeedNeutral: areRowsAll && forSpeed.length === 0,
    ...(isOnlyInterval && { isOnlySnapshotInterval: true }),
  }
}

/** The user's servers keep a limit that the test lifts. */
function withOwnLimits(arm: Arm): Arm {
  const settings = arm.plan.settings.map((setting) => {
    const gap = gapsOf(arm.plan).find(({ kind, key }) => kind === 'lifted-limit' && key === setting.key)
    return gap?.value ? plannedSetting(gap.key, gap.value, { kind: 'step', name: gap.where }) : setting
  })
  return { ...arm, plan: { ...arm.plan, settings } }
}

/** The file of an ensemble keeps its limits between servers, also if the test has a single one. */
function deployedView(plan: RunPlan): ServerView {
  const members = plan.replaced.filter(({ key }) => key.startsWith('server.')).length
  return planView({ ...plan, voters: Math.max(plan.voters, members - plan.observers) })
}

function testedRows({ differences }: Differing, plan: RunPlan, view: ServerView): readonly ChangeRow[] {
  const isMisplaced = (key: string): boolean =>
    findKnob(key)?.inZooCfg === false &&
    plan.settings
      .filter((setting) => setting.key === key)
      .map(settingOrigin)
      .some((origin) => origin.kind === 'line' && !origin.property)
  const explained = (key: string, from: string | null, to: string | null, general: string | null): Meaning => {
    const plain = plainEffect(key, view)
    return plain === null ? meaningOf(key, from, to, general) : { effect: plain }
  }
  return differences
    .filter(({ group }) => group !== 'consequence')
    .map(({ key, baseline, arm, effect }) => ({
      key,
      baseline: baseline.value,
      arm: arm.value,
      ...(isMisplaced(key)
        ? { effect: 'Apache ignores it in zoo.cfg' }
        : explained(key, baseline.value, arm.value, effect)),
      canChangeSpeed: findKnob(key)?.isSpeedNeutral !== true,
    }))
}

function ignoredRows({ unheeded }: Differing, baseline: RunPlan, arm: RunPlan): readonly ChangeRow[] {
  return unheeded.map(({ key, reason }) => {
    const valueIn = (plan: RunPlan): string | null =>
      gapsOf(plan).find((gap) => gap.kind === 'ignored' && gap.key === key)?.value ?? null
    const isOfApache = unheeded.some((each) => each.key === key && each.onApache !== undefined)
    const knob = findKnob(key)
    const effect = knob === null ? 'ZooKeeper has no such setting' : `ignored: ${reason}`
    return {
      key,
      baseline: valueIn(baseline),
      arm: valueIn(arm),
      ...(isOfApache ? meaningOf(key, valueIn(baseline), valueIn(arm), effect) : { effect }),
      canChangeSpeed: isOfApache && knob?.isSpeedNeutral !== true,
    }
  })
}

/** Folders, ports and hosts, which a run replaces, and the JVM and the limits in case it lacks them. */
function untestedRows(files: Files): readonly ChangeRow[] {
  const [one, other] = files.map(
    ({
      deployment: {
        servers: [server],
      },
      release,
    }) => server && new ServerView(server, server.release ?? release ?? RELEASE_DEFAULT),
  )
  if (one === undefined || other === undefined) return []
  return deployedDifferences(one, other).flatMap((difference) => {
    const { key, values, effect } = difference
    const row = { key, baseline: values[0].value, arm: values[1].value }
    if (isOfResources(difference)) return { ...row, effect: `${effect} (not measured)`, canChangeSpeed: true }
    const isReplaced = isPlacement(key) && values.some(({ origin }) => origin.kind !== 'derived')
    return isReplaced ? { ...row, effect: 'the test servers use their own value', canChangeSpeed: false } : []
  })
}

/** Without a text for these two values, the purpose of the setting must do. @param general for a key that is no setting */
function meaningOf(key: string, from: string | null, to: string | null, general: string | null): Meaning {
  const costs = costsOfChange(key, from, to)
  const effect = effectOfChange(key, from, to)
  if (costs.length > 0) return { effect, costs }
  return { effect: effect ?? findKnob(key)?.apache?.summary.split(/(?<=\.) /)[0] ?? general }
}

function ownFindings(other: LintedSide, own: LintedSide): readonly SideFinding[] {
  return addedFindings(other, own)
    .filter((finding, _, all) => finding === all.find(({ rule, key }) => rule === finding.rule && key === finding.key))
    .toSorted(byHarm)
    .map(({ rule, severity, key, message, assumption }) => ({
      rule,
      severity,
      key,
      message,
      ...(assumption !== undefined && { assumption }),
    }))
}
