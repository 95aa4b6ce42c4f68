/**
 * Knobs that a search leaves as they are, unless `--knobs` names them. Cores cannot be emulated, so the best number of threads on shared
 * cores says little about the user's servers. If such a knob varied, all other gains would also be measured on top of it.
 */
import { dependsOnCores, sharesCores, hasServerCores } from '../../../plan/gaps/shared-cores.ts'
import type { RunPlan } from '../../../plan/model/plan.ts'
import type { SettingValues } from '../facts/settings.ts'
import type { PlanChoice } from './plan-choice.ts'
import type { SearchSpace } from './search-space.ts'

/** These decide which servers vote and serve. */
export const MEMBER_KEYS: readonly string[] = ['size', 'observers', 'leaderServes']

/** Values of the members that only `compare` can judge. The first one is today's. */
export interface HeldMembers {
  readonly key: string
  readonly words: readonly string[]
}

export const FOR_COMPARE = 'the servers share their cores here, so measure it with zktune compare'
const ON_SHARED_CORES = 'its effect depends on the cores, which the servers share here; add it with --knobs'
const ON_OTHER_CORES =
  'its effect depends on the cores, and the test servers can use other cores than yours; add it with --knobs'
const OTHER_JVMS = 'each value needs other JVMs and their warm-up; add it with --knobs'
const SILENT_LEADER =
  'with no, the leader of Apache ZooKeeper reports neither its counters nor its tree, so no rehearsal can check it'
/** Their effect in a trial is too small for that price. */
const NEEDS_OTHER_JVMS: readonly string[] = ['jvm.heapMiB', 'jvm.gcThreads']

interface HoldOptions {
  /** Counted on the smallest machine with servers. */
  readonly cores: number
  /** `--knobs` */
  readonly asked: readonly string[]
  readonly keepsJvms: boolean
  readonly promising: readonly SettingValues[]
}

interface HeldSpace {
  readonly space: SearchSpace
  /** Changes of held knobs that are worth a measurement beside the search. */
  readonly onSharedCores: readonly SettingValues[]
}

/** Fewer servers look faster on shared cores, so a search for throughput leaves such a choice out. */
export function isOfMembersOnSharedCores({ key, words, apply }: PlanChoice, plan: RunPlan, cores: number): boolean {
  return MEMBER_KEYS.includes(key) && words.some((word) => sharesCores(apply(plan, word), cores))
}

export function withoutHeldKnobs(whole: SearchSpace, plan: RunPlan, options: HoldOptions): HeldSpace {
  const { cores, asked, keepsJvms, promising } = options
  const onOtherCores = sharesCores(plan, cores) ? ON_SHARED_CORES : ON_OTHER_CORES
  const reasonFor = (key: string): string | null => {
    if (asked.includes(key)) return null
    if (key === 'leaderServes' && plan.engine === 'apache') return SILENT_LEADER
    if (key === 'leaderServes' && sharesCores(plan, cores)) return FOR_COMPARE
    if (dependsOnCores(key) && !hasServerCores(plan, cores)) return onOtherCores
    return keepsJvms && NEEDS_OTHER_JVMS.includes(key) ? OTHER_JVMS : null
  }
  const isSearched = ({ key }: { readonly key: string }): boolean => reasonFor(key) === null
  const shared = whole.dimensions.filter(({ key }) => reasonFor(key) === onOtherCores)
  const defaults = Object.fromEntries(shared.map(({ key, start, fallback }) => [key, fallback ?? start]))
  const changes = [defaults, ...promising].map((change) =>
    Object.entries(change).filter(([key, text]) => shared.some((each) => each.key === key && each.start !== text)),
  )
  const left = whole.dimensions.flatMap(({ key, knob: { tier } }) => {
    const because = reasonFor(key)
    return because === null ? [] : [{ key, tier, because }]
  })
  return {
    space: {
      ...whole,
      dimensions: whole.dimensions.filter(isSearched),
      choices: whole.choices.filter(isSearched),
      left: [...whole.left, ...left],
    },
    onSharedCores: changes.filter((entries) => entries.length > 0).map((entries) => Object.fromEntries(entries)),
  }
}
