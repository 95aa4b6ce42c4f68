/** Runs a recommendation with its journal: a new one, or one resumed from the journal. */
import { findKnob } from '../../config/catalogue/catalogue.ts'
import type { DeployedServer } from '../../config/deployment/deployment.ts'
import { acceptedChanges } from '../../config/deployment/offer.ts'
import { ServerView } from '../../config/deployment/server-view.ts'
import { RELEASE_DEFAULT } from '../../config/lint/lint.ts'
import { isJvmKey } from '../../config/profile/jvm-options.ts'
import { overlaidPlan } from '../../config/profile/plan-overlay.ts'
import type { Plan } from '../../config/profile/plan.ts'
import { writesOf } from '../../harness/measure/disk-probe.ts'
import { FAILOVER_METRIC } from '../../harness/measure/metric.ts'
import { sessionsFromOneAddress } from '../../harness/measure/session-room.ts'
import { WarmJvms } from '../../harness/trial/warm-jvms.ts'
import { appliedRules } from './applied-rules.ts'
import { budgetText, isTooShort, largerBudget } from './budget.ts'
import { withSettings } from './configured-plan.ts'
import { connectionLimit, type DerivedFacts } from './derived-settings.ts'
import { MEASUREMENTS, runFinalMeasurements, SavedMeasurements } from './final-measurements.ts'
import type { FinalMeasurements, FinalMeasurementsOptions, Measured } from './final-measurements.ts'
import { headroomOf, valuesOf } from './headroom.ts'
import { Journal } from './journal.ts'
import { listedChanges, withoutChanges, withoutSearchResult } from './listed-changes.ts'
import { trialLoad } from './objective.ts'
import { allOffers, isSearchHeldBack } from './offers.ts'
import type { RecommendOptions, RecommendTask } from './recommend-task.ts'
import { keptChanges, type Recommendation, type RehearsedChanges } from './recommendation.ts'
import { REHEARSAL_LEAST_MS, REHEARSAL_MS, whyNotRehearsed } from './rehearsal-time.ts'
import { changedKeys } from './space/configuration-space.ts'
import { treeOf } from './tree-size.ts'
import type { LoggedTrial } from './trial-log.ts'
import { runTrialStages, type StageContext, type TrialFindings } from './trial-stages.ts'
import type { ChangeVerdict, TuningResult } from './tuning/tuning-result.ts'

/** @throws ZktuneError Interrupted; the trials in the journal are kept */
export async function runRecommendation(task: RecommendTask, options: RecommendOptions): Promise<Recommendation> {
  const { disk, folder, session, hosts, onUnsaved } = options
  const { journal, entries } = Journal.open(disk, folder)
  await using jvms = task.keepsJvms !== true ? null : new WarmJvms(hosts, options.onNewJvms)
  try {
    if (entries.length === 0) journal.append({ kind: 'session', ...session })
    if (onUnsaved !== undefined) journal.onFailure(onUnsaved)
    return await recommended({ task, options, journal, entries, jvms })
  } finally {
    journal.close()
  }
}

async function recommended(context: StageContext): Promise<Recommendation> {
  const { task, options, journal, entries, jvms } = context
  const perServer = Math.ceil(sessionsFromOneAddress(task.plan) / (task.plan.voters + task.plan.observers))
  const needed = connectionLimit(task.plan, Math.max(task.plan.workload.sessions, perServer))
  const overlay = Object.fromEntries(needed.map(({ key, to }) => [key, to]))
  const load = trialLoad(task.plan, task.objective, task.constraints)
  const found = await runTrialStages({ ...overlaidPlan(task.plan, overlay, 'recommend'), load, repeats: 1 }, context)
  const endMs = performance.now() + found.leftMs
  const leftMs = (): number => endMs - performance.now()
  const saved = new SavedMeasurements(journal, entries)
  const recommendationWith = (afterwards: FinalMeasurements | null): Recommendation =>
    withOffers(recommendationOf(task, { ...found, needed, afterwards, jvms }), found.basePlan, task.accepted)
  const isRehearsed =
    task.server !== null && whyNotRehearsed(found.plan) === null && listedChanges(recommendationWith(null)).length > 0
  const reservedMs = isRehearsed ? REHEARSAL_MS : 0
  const afterwards = await finalMeasurements(found, saved, () => leftMs() - reservedMs, context)
  // The rehearsal needs the memory.
  await jvms?.renew()
  const whole = recommendationWith(afterwards)
  if (task.server === null) return whole
  // The trials have used the budget when the user comes back to accept an offer.
  const isAcceptedLater = entries.length > 0 && whole.offers?.some(({ isAccepted }) => isAccepted) === true
  const limitMs = isAcceptedLater ? Infinity : leftMs()
  return await rehearsed(whole, saved, isTooShort(task.budget) ? 0 : limitMs, options)
}

/** Null without a search that has found a working configuration. */
async function finalMeasurements(
  { tuning, isSearched, recommendedPlan, trials }: TrialFindings,
  saved: SavedMeasurements,
  leftMs: () => number,
  { task, options, jvms }: StageContext,
): Promise<FinalMeasurements | null> {
  if (task.finished !== undefined) return task.finished.afterwards
  if (!isSearched || tuning.verdict.kind === 'nothing-works') return null
  const { signal, hosts } = options
  return await runFinalMeasurements(
    {
      plan: recommendedPlan,
      tree: task.statedTree ?? treeOf(task.plan.workload),
      tolerate: task.tolerate,
      constraints: task.constraints,
      cores: task.host.cores,
      pricesSecurity: task.startFile !== null,
    },
    saved,
    options.measurements ?? MEASUREMENTS,
    {
      signal,
      ...timeKeeper(leftMs, trials),
      onProgress: (progress) => options.onFinalMeasurement?.(progress),
      onLeftBehind: (error) => options.onLeftBehind?.(error),
      ...(hosts === undefined ? {} : { hosts }),
      ...(jvms === null ? {} : { opens: jvms.open }),
    },
  )
}

interface Findings extends TrialFindings, Pick<Recommendation, 'afterwards'> {
  readonly needed: ReturnType<typeof connectionLimit>
  readonly jvms: WarmJvms | null
}

function recommendationOf(task: RecommendTask, findings: Findings): Recommendation {
  const { plan, recommendedPlan, objective, known, tuning, trials, needed, afterwards, jvms } = findings
  const { transfer, seed, budget, server, statedTree, pinned, quick } = task
  const beforeSearch = trials.filter(({ check }) => check?.known?.name === null && check.load === 'full')
  // The first trial warms up the JVMs.
  const warm = beforeSearch.length > 1 ? beforeSearch.slice(1) : beforeSearch
  const headroom = transfer && headroomOf({ plan, tuning }, objective, task.averageWrites, warm)
  const decided = [...keptChanges({ tuning }), ...task.space.pinned].map(({ key }) => key)
  const facts = factsOf(tuning, task, afterwards)
  const { derived, withheld } = appliedRules({ plan: recommendedPlan, server, facts, statedTree, needed, decided })
  // The calculation knows production, and the rules know only the trials.
  const isOpen = ({ key }: { readonly key: string }): boolean =>
    quick?.sizes.some((size) => size.key === key && size.verdict !== 'unknown') !== true
  return {
    schemaVersion: 1,
    command: 'recommend',
    startedAt: trials[0]?.startedAt ?? new Date().toISOString(),
    seed,
    line: task.line,
    plan,
    recommendedPlan,
    objective,
    constraints: task.constraints.map(({ text }) => text),
    budget: budgetText(budget),
    ...(task.accepted === undefined ? {} : { nextBudget: largerBudget(budget) }),
    ...(quick === undefined ? {} : { quick }),
    ...(known === null ? {} : { known }),
    tuning,
    derived: derived.filter(isOpen),
    withheld: withheld.filter(isOpen),
    pinned,
    ...(server === null ? {} : { written: writtenValues(server, keptChanges({ tuning })) }),
    tree: statedTree ?? treeOf(task.plan.workload),
    ...(task.averageWrites === null ? {} : { averageWrites: task.averageWrites }),
    ...(task.tolerate === null ? {} : { tolerate: task.tolerate }),
    afterwards,
    ...(headroom ? { headroom } : {}),
    ...(tuning.alternatives === undefined ? {} : { alternatives: tuning.alternatives }),
    ...(task.keepsJvms === true ? { warmJvms: { problems: [...(jvms?.problems ?? [])] } } : {}),
    mends: task.mends,
    startFile: task.startFile,
    zookeeperVersion: task.zookeeperVersion,
    host: task.host,
  }
}

/** @param basePlan the recommended plan without the result of the search */
function withOffers(found: Recommendation, basePlan: Plan, accepted: readonly string[] | undefined): Recommendation {
  if (accepted === undefined || found.tuning.verdict.kind === 'nothing-works') return found
  const offers = allOffers(found, accepted)
  const result = isSearchHeldBack({ offers }) ? withoutSearchResult(found, basePlan) : found
  // The files take the list of servers from the plan, and those for new servers also the JVM options.
  const changes = [...(found.quick?.changes ?? []), ...acceptedChanges(offers)]
  const options = changes.filter(({ key }) => isJvmKey(key))
  const voters = Number(changes.find(({ key }) => key === 'size')?.to ?? result.recommendedPlan.voters)
  const values = Object.fromEntries(options.map(({ key, to }) => [key, to ?? '']))
  return { ...result, offers, recommendedPlan: withSettings({ ...result.recommendedPlan, voters }, values) }
}

/** The trials can start from other values: of a profile, or from a folder of `--log-dir`. */
function writtenValues(server: DeployedServer, changes: readonly ChangeVerdict[]): Record<string, string | null> {
  const view = new ServerView(server, RELEASE_DEFAULT)
  return Object.fromEntries(changes.flatMap(({ key }) => (findKnob(key) === null ? [] : [[key, view.written(key)]])))
}

/** The recommendation with its rehearsal, and without changes that fail in it. */
async function rehearsed(
  found: Recommendation,
  saved: SavedMeasurements,
  leftMs: number,
  { rehearse, signal }: RecommendOptions,
): Promise<Recommendation> {
  const changes = listedChanges(found)
  if (changes.length === 0) return found
  // A resumed search can derive other values, from a measurement for which the time was missing.
  const subject = `rehearsal of ${changes.map(({ key, to }) => `${key}=${to}`).join(' ')}`
  // A larger budget repeats the rehearsal, because the smaller one may have cut it short.
  const name = found.nextBudget === undefined ? subject : `${subject} within ${found.budget}`
  const why = whyNotRehearsed(found.plan) ?? (leftMs < REHEARSAL_LEAST_MS ? 'the time budget was used up' : null)
  const rehearsal: Measured<RehearsedChanges> =
    saved.find(name) ??
    (why === null
      ? await saved.once(name, signal, () => rehearse(found, leftMs === Infinity ? undefined : leftMs))
      : { kind: 'not-measured', why })
  const hasFailed = rehearsal.kind === 'measured' && rehearsal.value.verdict === 'failed'
  return { ...(hasFailed ? withoutChanges(found) : found), rehearsal }
}

/** The limits for the final measurements. Each takes about as long as two trials. */
function timeKeeper(
  leftMs: () => number,
  trials: readonly LoggedTrial[],
): Pick<FinalMeasurementsOptions, 'hasTime' | 'deadline'> {
  if (leftMs() === Infinity) return { hasTime: () => true }
  const neededMs = (2 * trials.reduce((sum, { tookMs }) => sum + tookMs, 0)) / Math.max(1, trials.length)
  return { hasTime: () => neededMs <= leftMs(), deadline: AbortSignal.timeout(Math.max(0, Math.floor(leftMs()))) }
}

/** Facts from the trials of the recommended configuration, and from the flags. */
function factsOf(
  { records, checks = [], recommended }: TuningResult,
  { plan: { workload }, host: { roomBytes }, averageWrites }: RecommendTask,
  afterwards: FinalMeasurements | null,
): DerivedFacts {
  const own = records.flatMap(({ outcome, configuration }) => {
    return outcome.kind === 'measured' && changedKeys(configuration, recommended).length === 0 ? [outcome.metrics] : []
  })
  const stalls = own.flatMap((metrics) => metrics['write.max'] ?? [])
  const gaps = [...own.flatMap((metrics) => metrics[FAILOVER_METRIC] ?? []), ...valuesOf(checks, FAILOVER_METRIC)]
  return {
    // A load test runs at full speed, production does not.
    writesPerSecond: averageWrites,
    writesFrom: 'stated',
    bytesPerWrite: writesOf(workload).bytes,
    roomBytes,
    stallMs: stalls.length === 0 ? null : Math.max(...stalls) / 1_000,
    recovery: afterwards?.recovery.kind === 'measured' ? afterwards.recovery.value : null,
    failoverMs: gaps.length === 0 ? null : Math.max(...gaps),
  }
}
