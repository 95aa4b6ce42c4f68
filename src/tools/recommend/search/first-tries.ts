/** The changes that a search tries first. Each still needs a confirmed gain. */
import type { Limit } from '../../../config/catalogue/search-knob.ts'
import type { RunPlan } from '../../../plan/model/plan.ts'
import type { BottleneckCause } from '../../../harness/measure/result/bench-result.ts'
import { SHORT_FLUSH_DELAY } from '../candidates/known-changes.ts'
import type { SettingValues } from '../facts/settings.ts'
import type { ConfigurationSpace } from '../space/configuration-space.ts'
import type { Cause } from '../trials/logged-trial.ts'
import type { JvmKey } from '../../../plan/model/planned-jvm.ts'
import { isJvmKey } from '../../../plan/model/jvm-options.ts'
import { findKnob } from '../../../config/catalogue/catalogue.ts'

const LIMITS: Readonly<Partial<Record<BottleneckCause, Limit>>> = {
  'disk-syncs': 'disk-syncs',
  'round-trips': 'round-trips',
  snapshots: 'snapshots',
  gc: 'gc',
  'leader-cpu': 'cpu',
  'follower-cpu': 'cpu',
  'all-cores': 'cpu',
  'cpu-limit': 'cpu',
}

/** `apache`: always on that engine, whose trials are too few to find these by chance. */
const HINTS: Readonly<Partial<Record<BottleneckCause | 'apache', readonly SettingValues[]>>> = {
  apache: [
    { 'commitProcessor.numWorkerThreads': '0' },
    // The range of this knob includes 0 only if --knobs names it.
    { 'nio.numWorkerThreads': '0' },
    { 'jvm.collector': 'Serial' },
    SHORT_FLUSH_DELAY,
  ],
  gc: [{ 'jvm.collector': 'Parallel' }],
  'round-trips': [{ 'learner.asyncSending': 'true' }],
  'leader-cpu': [{ leaderServes: 'no' }],
  snapshots: [{ snapCount: '1000000' }],
}

/** For any bottleneck, the most promising first. */
export function promisingChanges({ engine }: Pick<RunPlan, 'engine'>): readonly SettingValues[] {
  return engine === 'apache' ? (HINTS.apache ?? []) : []
}

const RELIEVED_BY_JVM: Readonly<Record<JvmKey, readonly Limit[]>> = {
  'jvm.collector': ['gc', 'cpu'],
  'jvm.heapMiB': ['gc'],
  'jvm.gcThreads': ['gc', 'cpu'],
}

function isFor({ cause, setting }: Cause, key: string): boolean {
  const relieved = isJvmKey(key) ? RELIEVED_BY_JVM[key] : (findKnob(key)?.search?.relieves ?? [])
  return key === setting || relieved.some((limit) => limit === LIMITS[cause])
}

/**
 * First the defaults of the knobs that the start has changed, then other values, and the promising changes with such a knob.
 * @param found absent if the first trial has failed
 */
export function changesFor(found: Cause | undefined, space: ConfigurationSpace): readonly SettingValues[] {
  const { promising, start, fallbacks } = space
  if (found === undefined) return []
  const { cause, setting } = found
  const isForCause = (key: string): boolean => isFor(found, key)
  const reverted = [...fallbacks].filter(([key, value]) => isForCause(key) && start.get(key) !== value)
  const unlimited = setting === null || reverted.length > 0 ? undefined : findKnob(setting)?.search?.unlimited
  return [
    ...reverted.map(([key, value]) => ({ [key]: value })),
    ...(setting === null || unlimited === undefined ? [] : [{ [setting]: unlimited }]),
    ...(cause === 'gc' ? largerHeap(space) : []),
    ...(HINTS[cause] ?? []),
    ...promising.filter((change) => Object.keys(change).some(isForCause)),
  ]
}

function largerHeap({ start }: ConfigurationSpace): readonly SettingValues[] {
  const heapMiB = start.get('jvm.heapMiB')
  return heapMiB === undefined ? [] : [{ 'jvm.heapMiB': String(2 * Number(heapMiB)) }]
}
