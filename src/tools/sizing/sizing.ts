/** The sizes of an ensemble by calculation alone. */
import { GIB } from '../../base/kernel/units.ts'
import { sizeText } from '../../base/text/numbers.ts'
import { defaultNumber, findKnob } from '../../config/catalogue/catalogue.ts'
import type { ValueChange } from '../../config/deployment/fix.ts'
import { hasConsent, mustBeOffer, type Offer, type Stance } from '../../config/deployment/offer.ts'
import type { Clearance } from '../../advice/lint/edit-gate.ts'
import { clientCount } from '../../config/production/derived-figures.ts'
import { FACT_KINDS } from '../../config/production/fact-kinds.ts'
import type { Production } from '../../config/production/production.ts'
import { ASSUMED_ZNODE_DATA_BYTES, diskDemand, liveHeapPerServer, treeIn } from '../../advice/sizing/demand.ts'
import { PURGE_HOURS, volumeFor } from '../../advice/sizing/disk.ts'
import {
  downCount,
  LOG_VOLUME_KEY,
  serverCount,
  SIZED_SETTINGS,
  VOLUME_KEY,
  withValues,
  type Provision,
  type SizedKey,
} from '../../advice/sizing/provision.ts'
import { keptBytesOn, type Room } from '../../advice/sizing/room.ts'
import { offerOf, todayOf } from './advice.ts'
import type { Advice, Adviser, CalculatedSize, OfferFacts, SizeChange, SizeOffer } from './advice.ts'
import { logVolumeAdvice, purgeAdvice, volumeAdvice } from './disk-advice.ts'
import { addressLimitAdvice, connectionLimitAdvice, initLimitAdvice, openFilesAdvice } from './limit-advice.ts'
import { heapAdvice, memoryAdvice, neededMemoryMiB } from './memory-advice.ts'
import { offerFacts, withoutGuessedChange } from './offer-facts.ts'
import { serverCountAdvice } from './server-count-advice.ts'
import { evidenceOf, type SizeEvidence } from './size-evidence.ts'
import { sizeName, sizeValue, sizeOfferNames } from './size-text.ts'
import { datedRoomOf } from './room-date.ts'

export interface Sizing {
  readonly production: Production
  /** The sizes are for the moment when `down` of these servers are down. */
  readonly servers: { readonly count: number; readonly down: number }
  /** For one server at that moment; null: unknown. */
  readonly liveHeapBytes: number | null
  readonly sizes: readonly CalculatedSize[]
  /** The nearest limit first. */
  readonly room: { readonly today: readonly Room[]; readonly recommended: readonly Room[] }
  /** Those of accepted offers included. */
  readonly changes: readonly SizeChange[]
  readonly offers: readonly SizeOffer[]
  /** The servers with the changes. */
  readonly recommended: Provision
  /** Assumptions and missing facts, in full sentences. */
  readonly notes: readonly string[]
}

interface Dependence {
  readonly key: SizedKey
  readonly sizeFor: (production: Production, provision: Provision) => number
}

const onPurge = (volume: SizedKey): Dependence => ({
  key: 'autopurge.purgeInterval',
  sizeFor: (production, provision) => volumeFor(keptBytesOn(volume, production, provision) ?? 0) / GIB,
})

/** The sizes that follow from another one. */
const FOLLOWS: Partial<Record<SizedKey, Dependence>> = {
  'container.memoryMiB': {
    key: 'jvm.heapMiB',
    sizeFor: (_, provision) => neededMemoryMiB(provision.values['jvm.heapMiB'] ?? 0, provision),
  },
  [VOLUME_KEY]: onPurge(VOLUME_KEY),
  [LOG_VOLUME_KEY]: onPurge(LOG_VOLUME_KEY),
}

const NOTED_SAVING = { dailyBytes: 10 * GIB, share: 0.3 } as const
const MANY_WATCHES = 1_000_000
const MANY_SESSIONS = 10_000

/** `recommend` gives the position. Without it, each offer stays open. */
type OfferReview = (offer: Offer & OfferFacts) => Stance

type Gate = (change: SizeChange) => Clearance

interface Rules {
  readonly review: OfferReview
  readonly gate: Gate
  /** The heap of another change, such as a measured one; 0: none. */
  readonly decidedHeapMiB: number
}

/**
 * @param others changes that are decided already
 */
export function sizingOf(
  production: Production,
  today: Provision,
  accepted: readonly string[] = [],
  others: readonly ValueChange[] = [],
  review: OfferReview = ({ gain }) => ({ position: 'your-choice', reason: gain }),
  gate: Gate = () => ({ kind: 'clear' }),
): Sizing {
  const start = others.reduce(withOtherChange, today)
  const decidedHeapMiB = Number(others.find(({ key }) => key === 'jvm.heapMiB')?.to ?? 0)
  const rules = { review, gate, decidedHeapMiB }
  const sizing = advised(production, today, start, accepted, rules)
  const offers = sizing.offers.map((offer) =>
    withConsequences(offer, sizing, advised(production, today, start, [...accepted, offer.name], rules)),
  )
  return { ...sizing, sizes: inOnePlan(sizing), offers }
}

/** Each adviser sees the changes of those before it: fewer servers need more heap, and more heap needs more memory. */
function advised(
  production: Production,
  today: Provision,
  start: Provision,
  accepted: readonly string[],
  { review, gate, decidedHeapMiB }: Rules,
): Sizing {
  const sizes: CalculatedSize[] = []
  const changes: SizeChange[] = []
  const offers: SizeOffer[] = []
  let provision = start
  const ask = <Answer extends Advice | null>(adviser: (...input: Parameters<Adviser>) => Answer): Answer => {
    const input = { production, today, provision }
    const advice = adviser(input)
    if (advice === null) return advice
    const evidence = evidenceFor(advice, production, provision)
    const supported = withoutGuess(advice, evidence, production)
    const wanted = withoutLowering(withoutGuessedChange(supported, evidence, input), today)
    const { size, change, offer: asked } = afterGate(wanted, gate)
    const known = asked && { ...asked, ...offerFacts(asked, input) }
    const offer = known && { ...known, ...review(known) }
    const isAccepted = offer !== undefined && hasConsent(accepted, offer.name, offer.position)
    const proposal = offer?.name ?? change?.key
    sizes.push({ ...size, evidence, ...(proposal && { proposal }) })
    if (offer !== undefined) offers.push({ ...offer, isAccepted, evidence })
    for (const each of [...(change === undefined ? [] : [change]), ...(isAccepted ? offer.changes : [])]) {
      changes.push(each)
      provision = withChange(provision, each)
    }
    return supported as Answer
  }
  ask(serverCountAdvice)
  const heap = ask((input) => (decidedHeapMiB > 0 ? withoutSmallerHeap(heapAdvice(input)) : heapAdvice(input)))
  if (decidedHeapMiB > (provision.values['jvm.heapMiB'] ?? 0))
    provision = withValues({ ...provision, heapShare: null }, { 'jvm.heapMiB': decidedHeapMiB })
  ask((input) => memoryAdvice(input, heap))
  for (const adviser of [purgeAdvice, volumeAdvice, logVolumeAdvice]) ask(adviser)
  for (const adviser of [openFilesAdvice, addressLimitAdvice, connectionLimitAdvice, initLimitAdvice]) ask(adviser)
  // New servers get the calculated heap.
  if (!today.hasFiles)
    provision = withValues(provision, { 'jvm.heapMiB': provision.values['jvm.heapMiB'] ?? heap.size.calculated })
  const isSeen = ({ key }: Room): boolean => today.hasFiles || (key !== VOLUME_KEY && todayOf(today, key) !== null)
  return {
    production,
    servers: { count: serverCount(provision), down: downCount(provision) },
    liveHeapBytes: liveHeapPerServer(production, provision),
    sizes,
    room: {
      today: datedRoomOf(production, today).filter(isSeen),
      recommended: datedRoomOf(production, provision),
    },
    changes,
    offers,
    recommended: provision,
    notes: notesOn(production, start),
  }
}

function withoutSmallerHeap(advice: Advice): Advice {
  return advice.size.verdict === 'larger-than-needed' ? { size: { ...advice.size, verdict: 'enough' } } : advice
}

/** The verdicts on the memory for a known heap, and on an hourly purge or none, do not depend on production. */
function evidenceFor(
  { size: { key, today, verdict } }: Advice,
  production: Production,
  { values }: Provision,
): SizeEvidence {
  const isCertain =
    (key === 'container.memoryMiB' &&
      values['jvm.heapMiB'] !== null &&
      values[key] === today &&
      verdict !== 'larger-than-needed') ||
    (key === 'autopurge.purgeInterval' && today !== null && today <= PURGE_HOURS.busy)
  return isCertain ? { kind: 'facts', lacks: [], helps: null } : evidenceOf(key, production)
}

/** A user who states a tree asks for the sizes of that tree, and keeps the offer with its question. */
function withoutGuess(advice: Advice, { kind, lacks, helps }: SizeEvidence, { dataBytes }: Production): Advice {
  const { size } = advice
  if (kind !== 'guess' || (size.verdict !== 'enough' && size.verdict !== 'larger-than-needed')) return advice
  const why = `${size.why} Unknown: ${lacks.map((name) => FACT_KINDS[name].label).join(', ')}. ${helps ?? ''}`.trim()
  return { ...(dataBytes?.basis === 'stated' ? advice : {}), size: { ...size, verdict: 'unknown', why } }
}

/** The memory for the calculated heap, and the volumes for the calculated purge, if these are proposed. */
function inOnePlan({ production, sizes, recommended }: Sizing): readonly CalculatedSize[] {
  return sizes.map((size) => {
    const { key, sizeFor } = FOLLOWS[size.key] ?? {}
    const leading = sizes.find((each) => each.key === key && each.proposal !== undefined)?.calculated ?? null
    if (key === undefined || leading === null || size.calculated === null) return size
    const value = sizeFor?.(production, withValues(recommended, { [key]: leading })) ?? size.calculated
    return value === size.calculated ? size : { ...size, withCalculated: { key, value } }
  })
}

/** Names the other resources that an offer changes. @param accepted the sizes with this offer */
function withConsequences(offer: SizeOffer, open: Sizing, accepted: Sizing): SizeOffer {
  const isOwn = (key: SizedKey): boolean => offer.changes.some((change) => change.key === key)
  const clauses = open.sizes.flatMap(({ key, calculated }) => {
    const next = accepted.sizes.find((size) => size.key === key)?.calculated ?? null
    // An offer for the heap names its memory itself.
    const isNamed = isOwn(key) || (key === 'container.memoryMiB' && isOwn('jvm.heapMiB'))
    if (isNamed || calculated === null || next === null || next === calculated) return []
    return `${sizeName(key)} ${sizeValue(key, next)} instead of ${sizeValue(key, calculated)}`
  })
  if (clauses.length === 0) return offer
  const needs = `Each server then needs: ${clauses.join('; ')}.`
  const reason = offer.position === 'your-choice' ? `${offer.reason} ${needs}` : offer.reason
  return { ...offer, gain: `${offer.gain} ${needs}`, reason }
}

/** A change reaches all servers, so it would lower the value of one that has more than the others. */
function withoutLowering(advice: Advice, { highest }: Provision): Advice {
  const { size, change } = advice
  const most = change === undefined ? undefined : highest[change.key]
  if (change === undefined || most === undefined || !mustBeOffer(change.key, most, Number(change.to))) return advice
  const name = sizeOfferNames(change.key).same
  const gain = 'All servers get the same value, and the lowest one is raised.'
  const question = `Your servers differ, and one has ${most} instead of ${change.to}. Can it do with less? If not, raise only the others.`
  return { size, offer: offerOf(name, [change], gain, question) }
}

/** The later sizes must not count on a change that is not made. */
function afterGate(advice: Advice, gate: Gate): Advice {
  const { size, change } = advice
  if (change === undefined) return advice
  const clearance = gate(change)
  if (clearance.kind === 'clear') return advice
  if (clearance.kind === 'refused') return { size: { ...size, verdict: 'unknown' } }
  const name = sizeOfferNames(change.key).plain
  return {
    size: { ...size, verdict: 'unknown' },
    offer: { ...offerOf(name, [change], size.why, clearance.question), losses: [] },
  }
}

function withOtherChange(provision: Provision, { key, to }: ValueChange): Provision {
  if (key === 'jvm.collector') return { ...provision, usesZgc: to === 'Z' }
  if (key === 'watchManagerName')
    return { ...provision, hasWatchBitmaps: to?.endsWith('WatchManagerOptimized') === true }
  const sized = SIZED_SETTINGS.find((each) => each === key)
  if (sized === undefined) return provision
  const value = Number(to ?? findKnob(key)?.default)
  return Number.isNaN(value) ? provision : withValues(provision, { [sized]: value })
}

function withChange(provision: Provision, { key, to }: SizeChange): Provision {
  const changed = withValues(provision, { [key]: Number(to) })
  if (key === 'jvm.heapMiB') return { ...changed, heapShare: null }
  if (key !== 'container.memoryMiB' || provision.heapShare === null) return changed
  return withValues(changed, { 'jvm.heapMiB': Math.floor(provision.heapShare * Number(to)) })
}

function lowSnapCountNote(production: Production, provision: Provision): string | false {
  const snapCount = defaultNumber('snapCount')
  const own = diskDemand(production, provision).dailyBytes
  const usual = diskDemand(production, withValues(provision, { snapCount })).dailyBytes
  return (
    own - usual >= Math.max(NOTED_SAVING.dailyBytes, NOTED_SAVING.share * own) &&
    `With the default snapCount=${snapCount}, a server writes ${sizeText(usual)} a day instead of ${sizeText(own)}. A restart then replays a longer log.`
  )
}

/** The facts that the sizes do not count, each with its flag. */
export function missingDemand(production: Production): readonly string[] {
  const { watches, writesPerSecond } = production
  return [
    ...(treeIn(production) === null ? ['the tree (--tree)'] : []),
    ...(watches === undefined ? ['watches (--watches)'] : []),
    ...(clientCount(production) === null ? ['clients (--idle-sessions)'] : []),
    ...(writesPerSecond === undefined ? ['writes (--average-writes)'] : []),
  ]
}

export const UNSEEN_SETTINGS =
  'zktune has not seen your settings. Specify your zoo.cfg, Compose or Kubernetes file to get a diff.'

function notesOn(production: Production, provision: Provision): readonly string[] {
  const { values, hasFiles, hasWatchBitmaps } = provision
  const { znodes, dataBytes, watches } = production
  const hasTree = treeIn(production) !== null
  const missing = missingDemand(production)
  const isMoment = [znodes, dataBytes, watches, production.connections].some((fact) => fact?.period?.kind === 'moment')
  return [
    lowSnapCountNote(production, provision),
    isMoment &&
      'One reading shows no peak. Add --from with the URL of Prometheus or readings from your busiest hours, or add a margin with --grow.',
    missing.length > 0 &&
      `Unknown, and not counted: ${missing.join(', ')}. State them, or add --from with your servers or their mntr output.`,
    hasTree &&
      (znodes === undefined || dataBytes === undefined) &&
      `The tree is known only in part, so zktune assumes ${sizeText(ASSUMED_ZNODE_DATA_BYTES)} for the path and value of a znode. Smaller znodes need more heap for the same data.`,
    (watches?.value ?? 0) >= MANY_WATCHES &&
      !hasWatchBitmaps &&
      'Clients set all their watches again after each lost connection. If many watch the same paths, WatchManagerOptimized saves most of their heap, but it breaks addWatch. Without --quick, zktune measures it.',
    (production.sessions?.value ?? 0) >= MANY_SESSIONS &&
      'Opening or closing a session is a write on all servers, so clients that connect together can overload the leader. Local sessions avoid that write, but expire at each election. Without --quick, zktune measures them.',
    values.size === null && 'The number of servers is unknown, so zktune assumes 3. State it with --servers.',
    !hasFiles && UNSEEN_SETTINGS,
  ].filter((note) => note !== false)
}

/** A rare risk, which only the page names. */
export function aclNotes(production: Production): readonly string[] {
  const { acls, liveHeapBytes } = production
  const isCounted = (acls !== undefined && acls.basis !== 'estimated') || liveHeapBytes !== undefined
  return treeIn(production) === null || isCounted
    ? []
    : ['The live heap can double if each znode has its own ACL. Add --from with a new snapshot to count the ACLs.']
}

/** The value for new servers: the recommended one, else the calculated one; null: unknown. */
export function newSize({ recommended, sizes }: Sizing, key: SizedKey): number | null {
  return recommended.values[key] ?? sizes.find((size) => size.key === key)?.calculated ?? null
}
