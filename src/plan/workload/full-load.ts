/** The load with which a run measures the throughput: as stated, or raised until the throughput stops growing. */
import { OPERATIONS } from '../model/operations.ts'
import { isByFlag, originOf } from '../model/origin.ts'
import { OPERATION_KINDS, type LoadLevel, type RunPlan } from '../model/plan.ts'

/** The clients of the other shipped workloads model an application or a recipe. */
const GENERIC_WORKLOADS: readonly string[] = ['mixed', 'read-heavy', 'write-heavy', 'large-znodes', 'transactions']
/** A shorter run only checks that the servers work. */
const DURATION_MIN_MS = 1_000

/** Lets a calibration choose the load, unless the user has stated one. */
export function withCalibration(plan: RunPlan): RunPlan {
  return isLoadStated(plan) || plan.durationMs < DURATION_MIN_MS
    ? plan
    : { ...plan, fullLoad: { kind: 'uncalibrated' } }
}

/** A load that is stated for one side holds for all. */
export function withCommonCalibration<Side extends { readonly plan: RunPlan }>(
  sides: readonly Side[],
): readonly Side[] {
  const raised = sides.map((side) => ({ ...side, plan: withCalibration(side.plan) }))
  return raised.every(({ plan }) => needsCalibration(plan)) ? raised : sides
}

export function needsCalibration({ fullLoad }: Pick<RunPlan, 'fullLoad'>): boolean {
  return fullLoad?.kind === 'uncalibrated'
}

/** @param level null: that of the workload */
export function atLevel(plan: RunPlan, level: LoadLevel | null): RunPlan {
  if (level !== null) {
    const { inFlight, generators, waitMs } = level
    return { ...plan, fullLoad: { kind: 'calibrated', inFlight, generators, ...(waitMs !== undefined && { waitMs }) } }
  }
  const { fullLoad, ...stated } = plan
  return fullLoad === undefined ? plan : stated
}

/** Before a calibration, this is the level of the workload. */
export function levelOf({
  fullLoad,
  workload,
  generators,
}: Pick<RunPlan, 'fullLoad' | 'workload' | 'generators'>): LoadLevel {
  return fullLoad?.kind === 'calibrated' ? fullLoad : { inFlight: workload.inFlight, generators }
}

export function openRequestsOf(plan: Pick<RunPlan, 'fullLoad' | 'workload' | 'generators'>): number {
  return plan.workload.sessions * levelOf(plan).inFlight
}

function isLoadStated(plan: RunPlan): boolean {
  const { workload, load, remote, requests, faults } = plan
  const { shape, mix } = workload
  const isShipped = (['workload.sessions', 'workload.inFlight'] as const)
    .map((path) => originOf(plan, path))
    .every((origin) => origin.kind === 'step' || (origin.kind === 'profile' && GENERIC_WORKLOADS.includes(origin.name)))
  const generators = originOf(plan, 'generators')
  const isGeneric =
    GENERIC_WORKLOADS.includes(workload.name) &&
    workload.file === undefined &&
    shape.via === 'sessions' &&
    shape.keepCreated !== true &&
    shape.detail === undefined &&
    OPERATION_KINDS.every((kind) => (mix[kind] ?? 0) === 0 || OPERATIONS[kind].calibrates)
  return (
    !isGeneric ||
    !isShipped ||
    !(generators.kind === 'default' || isByFlag(generators, '--hosts')) ||
    !(load.kind === 'capacity' || load.kind === 'find-rate') ||
    remote !== null ||
    requests !== undefined ||
    faults !== undefined
  )
}
