/** The values that the user has stated, and that a higher layer of the plan has replaced. */
import { originText } from '../model/origin.ts'
import type { Origin, PlanGap } from '../model/plan.ts'
import type { ValueTexts } from '../profiles/value-texts.ts'
import { DISK_KEYS } from '../model/hardware.ts'
import type { Sourced } from '../profiles/plan-flags.ts'
import type { CheckedLinkFlags, LinksPart } from '../model/links.ts'
import { gapValue } from './plan-gaps.ts'

export interface Statement {
  readonly origin: Origin
  readonly values: ValueTexts
  /** A default profile, which the others are meant to change. */
  readonly isBase?: boolean
}

/** A layer with the first key also replaces the others. */
const ALSO_REPLACES = new Map<string, readonly string[]>([
  ['voters', ['observers', 'links']],
  ['observers', ['links']],
  ['mix', ['rate', 'missingReads', 'listNotifications', 'valueNotifications']],
  ['size', ['writeSize', 'readSize', 'watchedSize']],
  ['sync', DISK_KEYS],
])

/** @param statements from low to high priority */
export function lostValues(statements: readonly Statement[], effective: ValueTexts): readonly PlanGap[] {
  return statements.flatMap(({ origin, values, isBase = false }, index) =>
    [...values].flatMap(([key, stated]): readonly PlanGap[] => {
      const used = effective.get(key)
      const winner = statements.slice(index + 1).findLast((later) => replaces(later, key))
      if (used === stated || winner === undefined) return []
      const value = gapValue(key, stated)
      const by = originText(winner.origin)
      const how = used === undefined ? 'replaces it' : `sets ${key}=${gapValue(key, used)}`
      const isMeant = (isBase && winner.origin.kind === 'profile') || winner.origin.kind === 'flag'
      const mend =
        winner.origin.kind === 'profile'
          ? 'Put the profile that should win last.'
          : 'Change the file, or use --set, which overrides it.'
      return [
        {
          kind: isMeant ? 'replaced' : 'overridden',
          key,
          value,
          where: originText(origin),
          what: `${key}=${value} does not apply, because ${by} ${how}`,
          mend: isMeant ? '' : mend,
        },
      ]
    }),
  )
}

function replaces({ values }: Statement, key: string): boolean {
  return values.has(key) || [...ALSO_REPLACES].some(([stated, others]) => values.has(stated) && others.includes(key))
}

/** `--link-delay` holds for all links, also for one that `--set` names. */
export function lostDelays(
  { value: links, origin }: Sourced<LinksPart | null>,
  { delayMs }: CheckedLinkFlags,
): readonly PlanGap[] {
  if (links === null || delayMs === null) return []
  const keys = [...(links.delayMs > 0 ? ['delay'] : []), ...[...links.pairs.keys()].map((pair) => `delay.${pair}`)]
  const kind = origin.kind === 'flag' ? 'overridden' : 'replaced'
  const what = `--link-delay replaces ${keys.join(', ')}`
  return keys.length === 0 ? [] : [{ kind, key: 'links', value: null, where: originText(origin), what, mend: '' }]
}
