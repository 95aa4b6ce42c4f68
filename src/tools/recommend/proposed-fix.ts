/** One changed setting, with its reason and the steps that bring it to running servers. */
import { findKnob } from '../../config/catalogue/catalogue.ts'
import { MEMBERS_HARM } from '../../config/catalogue/precautions.ts'
import { byDiff, inSteps, ROLLING, type RolloutPlan } from '../../config/catalogue/rollout-steps.ts'
import type { DeployedServer } from '../../config/deployment/deployment.ts'
import type { Fix } from '../../config/deployment/fix.ts'
import type { ServerView } from '../../config/deployment/server-view.ts'
import { settingFix } from '../../config/rollout/setting-rollout.ts'
import { viewOf } from '../sizing/provision-of.ts'

/** One difference between the user's deployment and the recommended one. Secrets are hidden. */
export interface ListedChange {
  /** A setting, an option such as `jvm.heapMiB`, or `size`, `observers` or `security`. */
  readonly key: string
  /** Null: not set. */
  readonly from: string | null
  /** Null: the line is removed. */
  readonly to: string | null
  readonly source: 'search' | 'known' | 'offer' | 'calculation' | 'pin' | 'rule' | 'doctor' | 'fix'
  /** A clause. */
  readonly why: string
}

export interface ProposedFix extends Fix, ListedChange {}

const SECURITY = inSteps(
  'Clients that connect in the old way are locked out.',
  'Follow the order that zktune lint --security gives for your file.',
)

/** @param server before the change; null: unknown */
export function proposedFix(change: ListedChange, server: DeployedServer | null): ProposedFix {
  return { ...plainChange(change), ...fixFor(change, server && viewOf(server)) }
}

export function plainChange({ key, from, to, source, why }: ListedChange): ListedChange {
  return { key, from, to, source, why }
}

function fixFor(change: ListedChange, view: ServerView | null): Fix {
  const { key, from, to, source } = change
  const fix = settingFix(change, view)
  // zktune applies only the fixes of lint that are safe in a rolling restart.
  if (source === 'fix') return { ...fix, rollout: ROLLING, wayBack: ROLLING }
  if (key === 'security') return { ...fix, rollout: SECURITY, wayBack: SECURITY }
  if (!isOfMembers(change)) return fix
  const resize = (old: string | null, next: string | null): RolloutPlan =>
    byDiff(MEMBERS_HARM, `Change the number of ${key === 'size' ? 'voters' : key} from ${old} to ${next}`)
  return { ...fix, rollout: resize(from, to), wayBack: resize(to, from) }
}

export function isOfMembers({ key }: ListedChange): boolean {
  return key === 'size' || key === 'observers'
}

export function isLineOfZooCfg({ key }: Pick<ListedChange, 'key'>): boolean {
  return findKnob(key) !== null && findKnob(key)?.inZooCfg !== false
}
