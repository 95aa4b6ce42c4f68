/** A setting of the user can be the reason for a large volume or heap. Its default is proposed before that hardware. */
import { listed } from '../../../base/kernel/list-text.ts'
import { defaultNumber } from '../../../config/catalogue/catalogue.ts'
import { LOG_VOLUME_KEY, VOLUME_KEY, type SizedKey, type SizedSetting } from '../../../advice/sizing/provision.ts'
import { sizeName, sizeValue } from '../../sizing/size-text.ts'
import { sizingOf } from '../../sizing/sizing.ts'
import type { ProposalParts } from './proposal.ts'
import type { RecommendFacts } from '../facts/recommend-facts.ts'

interface CostlySetting {
  readonly name: string
  readonly keys: readonly SizedSetting[]
  /** The side of the default on which a value costs. */
  readonly side: 'below' | 'above'
  /** A clause. */
  readonly price: string
  /** Absent: the default loses nothing that the user can have wanted, so only a measured price needs an answer. */
  readonly question?: string
}

const COSTLY_SETTINGS: readonly CostlySetting[] = [
  {
    name: 'default-snapshots',
    keys: ['snapCount', 'snapSizeLimitInKb'],
    side: 'below',
    price: 'each restart and each election reads a longer log',
  },
  {
    name: 'fewer-kept-snapshots',
    keys: ['autopurge.snapRetainCount'],
    side: 'above',
    price: 'the next purge deletes the older snapshots and logs',
    question: 'Can your backups do without them?',
  },
  {
    name: 'shorter-commit-log',
    keys: ['commitLogCount'],
    side: 'above',
    price: 'a follower that reconnects is more likely to catch up from the log files or a full snapshot',
    question: 'Can you accept that a follower takes longer to catch up?',
  },
]

/** The least saving that is worth a restart, in the unit of each size. */
const LEAST_SAVINGS: Partial<Record<SizedKey, number>> = { [VOLUME_KEY]: 20, [LOG_VOLUME_KEY]: 20, 'jvm.heapMiB': 512 }
/** The default must also save this share of the size. */
const LEAST_SHARE = 0.5

/** @param takenKeys other proposals edit these settings */
export function costlySettingParts(facts: RecommendFacts, takenKeys: readonly string[]): readonly ProposalParts[] {
  const { provision, server } = facts
  if (server === null) return []
  return COSTLY_SETTINGS.flatMap(({ name, keys, side, price, question }): ProposalParts | [] => {
    const changes = keys.flatMap((key) => {
      const value = provision.values[key] ?? 0
      const isCostly = side === 'below' ? value > 0 && value < defaultNumber(key) : value > defaultNumber(key)
      return isCostly && provision.ownKeys.includes(key) ? { key, from: String(value), to: null } : []
    })
    const savings =
      changes.length === 0 || changes.some(({ key }) => takenKeys.includes(key)) ? [] : savingsOf(changes, facts)
    if (savings.length === 0) return []
    const values = listed(changes.map(({ key, from }) => `${key}=${from}`))
    return {
      name,
      source: 'doctor',
      changes,
      basis: 'calculated',
      gain: `With ${values}, ${listed(savings)}. The cost: ${price}${question === undefined ? '' : '.'}`,
      price: question === undefined ? null : { question, losses: [] },
    }
  })
}

/** As clauses, for the sizes that the servers may lack. */
function savingsOf(changes: ProposalParts['changes'], { sizing, provision }: RecommendFacts): readonly string[] {
  const cheaper = sizingOf(sizing.production, provision, [], changes).sizes
  return sizingOf(sizing.production, provision).sizes.flatMap(({ key, today, calculated }) => {
    const lower = cheaper.find((size) => size.key === key)?.calculated ?? null
    if (calculated === null || lower === null || calculated <= (today ?? 0)) return []
    const isWorthIt = calculated - lower >= Math.max(LEAST_SAVINGS[key] ?? Infinity, LEAST_SHARE * calculated)
    return isWorthIt
      ? `the ${sizeName(key)} needs ${sizeValue(key, calculated)} instead of ${sizeValue(key, lower)}`
      : []
  })
}
