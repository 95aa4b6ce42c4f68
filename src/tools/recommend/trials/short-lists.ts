/** The effect of shorter lists of children, which only the application can make. */
import type { CopyCheck } from '../../../plan/workload/load/copy-check.ts'
import type { RunPlan, Workload } from '../../../plan/model/plan.ts'
import type { CostTest } from './tests.ts'
import type { LoggedTrial } from './logged-trial.ts'

export interface ShortLists {
  readonly listBytes: number
  readonly watchers: number
  /** Today, and with lists that are a tenth as long. */
  readonly sentBytesPerSecond: { readonly before: number; readonly after: number }
}

const SHORTER_BY = 10
/** The length of each name in a reply. */
const NAME_HEAD_BYTES = 4
/** One change must cause this much traffic, to several watchers. */
const HERD_LEAST = { bytes: 256 * 1_024, watchers: 5 } as const

/** Null unless many watchers read a long list again. */
export function watchedLists({ shape: { detail } }: Workload): Pick<ShortLists, 'listBytes' | 'watchers'> | null {
  const { listLength = 0, nameSize = 0, listWatchers: watchers = 0, listNotifications = 0 } = detail ?? {}
  const listBytes = listLength * (nameSize + NAME_HEAD_BYTES)
  const isHerd = listNotifications > 0 && watchers >= HERD_LEAST.watchers && watchers * listBytes >= HERD_LEAST.bytes
  return isHerd ? { listBytes, watchers } : null
}

export function withShortLists(plan: RunPlan): RunPlan {
  const { workload } = plan
  const { shape } = workload
  const detail = { ...shape.detail, listLength: Math.ceil((shape.detail?.listLength ?? 0) / SHORTER_BY) }
  return { ...plan, workload: { ...workload, shape: { ...shape, detail } } }
}

/** The checks of the copy in the trials of today's configuration. */
export function copiesOf(trials: readonly LoggedTrial[], test: CostTest): readonly CopyCheck[] {
  return trials.flatMap(({ check, outcome }) =>
    check?.known?.name === null && check.known.test === test && outcome.kind === 'measured' ? (outcome.copy ?? []) : [],
  )
}

export function shortListsOf(workload: Workload, trials: readonly LoggedTrial[]): ShortLists | null {
  const lists = watchedLists(workload)
  const sentIn = (test: CostTest): number | null => {
    const [check] = copiesOf(trials, test)
    const sent = check?.figures.sentBytesPerSecond.copy ?? null
    // Trials have a lowest rate, which can be above that of production.
    return sent === null ? null : sent / (check?.speed ?? 1)
  }
  const before = sentIn('ordinary')
  const after = sentIn('short-lists')
  return lists === null || before === null || after === null
    ? null
    : { ...lists, sentBytesPerSecond: { before, after } }
}
