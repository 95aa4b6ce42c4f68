/** The load of a plan and the state that it meets, as values that two sides can differ in. */
import type { OriginPath, RunPlan } from '../../plan/model/plan.ts'
import { stateText } from '../../plan/model/state-text.ts'
import { workloadPartOf, workloadTexts } from '../../plan/profiles/value-texts.ts'
import { isUnused } from '../../plan/gaps/plan-gaps.ts'

const ORIGINS: Readonly<Record<string, OriginPath>> = {
  mix: 'workload.mix',
  sessions: 'workload.sessions',
  inFlight: 'workload.inFlight',
  size: 'workload.valueSizeBytes',
  keys: 'workload.keyCount',
}

export function loadValues(plan: RunPlan): ReadonlyMap<string, { readonly value: string; readonly from: string }> {
  const { workload, load, origins, state, production } = plan
  const texts = workloadTexts({ ...workloadPartOf(workload), ratePerSecond: null })
  const rows: readonly (readonly [key: string, value: string | number | null | undefined, from: string])[] = [
    ...[...texts].map(([key, value]) => [key, value, origins[ORIGINS[key] ?? 'workload.shape']] as const),
    ['rate', 'ratePerSecond' in load ? load.ratePerSecond : null, origins.load],
    ['arrivals', 'arrivals' in load ? load.arrivals : null, origins.load],
    ['generators', Math.min(plan.generators, workload.sessions), origins.generators],
    ['state', stateText({ ...plan, apache: null }), 'the plan'],
    ['watchedPaths', state?.watchedPaths, 'the plan'],
    ['treeWatchers', state?.treeWatchers, 'the plan'],
    ...Object.entries(production?.flags ?? {}).map(([flag, value]) => [flag.slice(2), String(value), flag] as const),
  ]
  return new Map(
    rows.flatMap(([key, value = null, from]) =>
      value === null || isUnused(plan, key) ? [] : [[key, { value: String(value), from }]],
    ),
  )
}
