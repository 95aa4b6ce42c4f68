/** The common form of the advice on one size. */
import { durationText } from '../../base/kernel/duration-text.ts'
import type { ValueChange } from '../../config/deployment/fix.ts'
import type { Offer, Stance } from '../../config/deployment/offer.ts'
import type { Fact, FigureName, Production } from '../../config/production/production.ts'
import type { Provision, SizedKey } from '../../advice/sizing/provision.ts'
import type { SizeEvidence } from './size-evidence.ts'

export interface CalculatedSize {
  readonly key: SizedKey
  /** In the unit of the key. Null: unknown. */
  readonly today: number | null
  /** With a margin for growth. Null: the facts for it are missing. */
  readonly calculated: number | null
  /**
   * Present if this size follows from another one, which stays as it is today. `calculated` and `verdict` are for today's value of
   * `key`, and `value` is the size for its calculated one.
   */
  readonly withCalculated?: { readonly key: SizedKey; readonly value: number }
  /** True if a missing fact can only make the calculated size larger. */
  readonly isLowerBound?: boolean
  /** `enough` needs all facts that the calculation uses. */
  readonly verdict: 'too-small' | 'enough' | 'larger-than-needed' | 'unknown'
  /** The calculation, in full sentences. */
  readonly why: string
  /** The periods of its facts, such as `one reading`. */
  readonly restsOn: readonly string[]
  /** The name of the proposal that changes it; absent: there is none. */
  readonly proposal?: string
  readonly evidence: SizeEvidence
}

export interface SizeChange extends ValueChange {
  readonly key: SizedKey
  readonly to: string
}

/** Sentences. */
export interface OfferFacts {
  /** The facts answer the question of the offer. */
  readonly answer?: string
  /** Why its gain is small. */
  readonly dismissal?: string
}

export interface SizeOffer extends Offer, OfferFacts, Stance {
  readonly changes: readonly SizeChange[]
  readonly evidence: SizeEvidence
}

export interface Advice {
  readonly size: Omit<CalculatedSize, 'evidence'>
  /** For the files. */
  readonly change?: SizeChange
  readonly offer?: Omit<SizeOffer, 'evidence' | keyof Stance>
}

export interface AdviceInput {
  readonly production: Production
  /** Before any change. */
  readonly today: Provision
  /** With the changes and accepted offers of the advice before this one. */
  readonly provision: Provision
}

/** Null: the size does not apply to these servers. */
export type Adviser = (input: AdviceInput) => Advice | null

export function changeTo({ today }: AdviceInput, key: SizedKey, to: number): SizeChange {
  return { key, from: todayOf(today, key)?.toString() ?? null, to: String(to) }
}

/** Null for a setting that zktune has not seen. */
export function todayOf({ values, hasFiles }: Provision, key: SizedKey): number | null {
  const isSetting = !/^(size$|jvm\.|container\.)/.test(key)
  return isSetting && !hasFiles ? null : values[key]
}

/** Only production can show that a lower value is enough, so each key is a loss that the user accepts. */
export function offerOf(
  name: string,
  changes: readonly SizeChange[],
  gain: string,
  question: string,
): Omit<SizeOffer, 'evidence' | keyof Stance> {
  return {
    name,
    changes,
    gain,
    basis: 'calculated',
    question,
    losses: changes.map(({ key }) => key),
    isAccepted: false,
  }
}

export const TREE_FACTS: readonly FigureName[] = ['znodes', 'dataBytes', 'snapshotBytes']
export const CLIENT_FACTS: readonly FigureName[] = ['sessions', 'localSessions', 'connections']

export function periodsOf(production: Production, names: readonly FigureName[]): readonly string[] {
  return [...new Set(names.flatMap((name) => production[name] ?? []).map(periodText))]
}

function periodText({ period }: Fact): string {
  if (period === null) return 'stated values'
  if (period.kind === 'moment') return 'one reading'
  if (period.seconds === null) return period.kind === 'uptime' ? 'the time since the start' : 'an unknown period'
  return `${period.kind === 'uptime' ? 'an uptime' : 'a period'} of ${durationText(1_000 * period.seconds, 2)}`
}
