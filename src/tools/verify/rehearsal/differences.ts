/** Compares two deployments as a whole, and says for each difference whether a rehearsal tests it. */
import { releaseText } from '../../../config/catalogue/release.ts'
import type { Deployment } from '../../../config/deployment/deployment.ts'
import type { ServerView } from '../../../config/deployment/server-view.ts'
import { HEAP_DEFAULT_MIB, jvmFlags } from '../../../config/profile/jvm-options.ts'
import { placementReason } from '../../../config/profile/placement.ts'
import type { Plan } from '../../../config/profile/plan.ts'
import { revealedSettings } from '../../../config/profile/planned-setting.ts'
import { rolloutOf } from '../../../config/rollout/setting-rollout.ts'
import { fitsMemory, MIB } from '../../../config/sizing/memory.ts'
import { hasQuorumSasl } from '../../../harness/ensemble/run-users.ts'
import { factsOf, HEAP, memoryLimitBytes, type FieldFact, type Treatment } from './deployment-facts.ts'
import { isUpgrade, serverPairs, type PlannedChange, type ServerChange, type ServerPair } from './planned-change.ts'
import type { Difference, NotRehearsed } from './rehearsal.ts'
import { skippedWords } from './request-names.ts'
import { defaultOf, LOWER_LIMIT, whyUntested } from './setting-evidence.ts'
import { NOTHING_SHOWN, type ShownState } from './shown-state.ts'
import { heapBytesOf, whyWithheld } from './test-setup.ts'
import { unreadLines } from './unread-lines.ts'
import type { UndoLimit } from '../../../config/catalogue/rollout-steps.ts'

const OWN_ADDRESS = 'the run uses free ports of this machine'
const OWN_LOGIN = 'the run logs in with its own user, DIGEST-MD5 and fips-mode=false'
/** JVM options that limit a kind of memory. */
const MEMORY_OPTIONS = /^-(Xss|Xmn|XX:(Max\w*Size|NewSize|ReservedCodeCacheSize|CompressedClassSpaceSize))$/
/** Above it, a collector that stops the server for a whole collection can outlast sessions. */
const SMALL_HEAP_BYTES = 2_048 * MIB

type Evidence = Pick<Difference, 'isApplied' | 'untested'>

const TESTED: Evidence = { isApplied: true, untested: null }

interface FieldDifference {
  readonly difference: Difference
  /** The fields of `DeployedServer` in which it lies. */
  readonly fields: readonly string[]
  /** Null unless the old value does harm once the new one has been used. */
  readonly undo: UndoLimit | null
}

/** One server in both deployments, and the test server that stands for it. */
interface Compared {
  readonly old: ServerView
  readonly next: ServerView
  readonly server: ServerChange
  readonly shown: ShownState
}

const DEPLOYMENT: Readonly<
  Record<keyof Deployment, (change: PlannedChange, shown: ShownState) => readonly FieldDifference[]>
> = {
  // The name of the file.
  name: () => [],
  servers: serverDifferences,
  texts: ({ before, after }) => unreadLines(before.deployment, after.deployment).map(ofNoField),
}

export function differencesOf(change: PlannedChange, shown: ShownState = NOTHING_SHOWN): readonly FieldDifference[] {
  const all = Object.values(DEPLOYMENT).flatMap((compare) => compare(change, shown))
  const { before, after } = change
  if (!isUpgrade(change)) return all
  const versionOf = ({ apache }: Plan): string => apache?.version ?? 'unknown'
  const upgrade = { name: 'release', before: versionOf(before.plan), after: versionOf(after.plan), ...TESTED }
  return [
    ofNoField(upgrade),
    ...all.filter(({ difference: { name, untested } }) => name !== 'release' || untested !== null),
  ]
}

/** The ways in which the test servers differ from the user's, whatever the change is. */
export function gapsOf({ before, after }: PlannedChange): readonly NotRehearsed[] {
  const sides = [
    { ...after, flag: '--change-to-home' },
    { ...before, flag: '--zookeeper-home' },
  ]
  return sides.flatMap(({ plan, deployment, flag }) =>
    deployment.servers.flatMap(({ release, unread }) => {
      const version = plan.apache?.version ?? null
      const wanted = release === undefined ? null : releaseText(release)
      const reason = `the image has this release, but the run uses ${version}; select it with ${flag}`
      const isOther = wanted !== null && version !== null && !version.startsWith(`${wanted}.`)
      return [
        ...(isOther ? [{ name: `release ${wanted}`, reason }] : []),
        ...(unread === undefined ? [] : [{ name: 'unread file', reason: unread.what }]),
      ]
    }),
  )
}

/** Servers with the same difference share one entry. */
function serverDifferences(change: PlannedChange, shown: ShownState): readonly FieldDifference[] {
  const pairs = serverPairs(change.before, change.after)
  const found = new Map<string, { readonly compared: FieldDifference; readonly servers: string[] }>()
  for (const [index, pair] of pairs.entries()) {
    for (const compared of pairDifferences(pair, change.servers[index] ?? change.servers[0], shown)) {
      const identity = JSON.stringify(compared)
      const entry = found.get(identity) ?? { compared, servers: [] }
      entry.servers.push((pair.next ?? pair.old)?.files.container?.name ?? String(index + 1))
      found.set(identity, entry)
    }
  }
  return [...found.values()].map(({ compared, servers }) =>
    servers.length === pairs.length ? compared : { ...compared, difference: { ...compared.difference, servers } },
  )
}

function pairDifferences(
  { old, next }: ServerPair,
  server: ServerChange | undefined,
  shown: ShownState,
): readonly FieldDifference[] {
  if (old === null || next === null || server === undefined) {
    const evidence = withheld('only one deployment has this server')
    return [ofNoField({ name: 'server', before: old?.name ?? null, after: next?.name ?? null, ...evidence })]
  }
  const was = factsOf(old)
  const is = factsOf(next)
  const differences = [...new Set([...was.keys(), ...is.keys()])].flatMap((name) =>
    differenceOf(was.get(name), is.get(name), { old, next, server, shown }),
  )
  return [...differences, ...clientDifferences(server)]
}

function differenceOf(was: FieldFact | undefined, is: FieldFact | undefined, of: Compared): readonly FieldDifference[] {
  const facts = [was ?? [], is ?? []].flat()
  const [first] = facts
  const isSame = was?.value.reveal() === is?.value.reveal() && was?.treatment.kind === is?.treatment.kind
  if (first === undefined || isSame) return []
  const { name } = first
  const all = facts.map(({ treatment }) => evidenceOf(name, treatment, { was, is }, of))
  const evidence = all.find(({ isApplied }) => !isApplied) ?? all.find(({ untested }) => untested !== null) ?? TESTED
  const before = was?.shown ?? null
  const after = is?.shown ?? null
  const isSetting = first.treatment.kind === 'setting'
  const settingDefault = isSetting ? defaultOf(name, was === undefined ? of.old : of.next) : null
  const fallback = name === HEAP ? String(HEAP_DEFAULT_MIB) : settingDefault
  const rollout = isSetting ? rolloutOf(name, before, after, (key) => of.old.written(key)) : null
  const difference = {
    name,
    before,
    after,
    ...(fallback === null || facts.length === 2 ? {} : { default: fallback }),
    ...evidence,
    ...(evidence.untested !== null && rollout?.kind === 'steps' ? { risk: rollout.why } : {}),
  }
  const undo = rollout?.undo?.isUnsafeAfterwards === true ? rollout.undo : null
  return [{ difference, fields: [...new Set(facts.map(({ field }) => field))], undo }]
}

function evidenceOf(
  name: string,
  treatment: Treatment,
  facts: { readonly was: FieldFact | undefined; readonly is: FieldFact | undefined },
  of: Compared,
): Evidence {
  switch (treatment.kind) {
    case 'setting':
      return settingEvidence(name, of)
    case 'heap':
      return heapEvidence(of)
    case 'option':
      return optionEvidence(name, facts.was, facts.is, of)
    case 'memory-limit':
      return memoryEvidence(of)
    case 'release': {
      const runs = (fact: FieldFact | undefined, { apache }: Plan): boolean =>
        fact !== undefined && apache?.version?.startsWith(`${fact.shown}.`) === true
      const isRun = runs(facts.was, of.server.from.plan) && runs(facts.is, of.server.to.plan)
      return isRun ? TESTED : withheld('select the releases with --zookeeper-home and --change-to-home')
    }
    case 'ineffective':
      return facts.is === undefined ? TESTED : withheld(`it has no effect: ${treatment.why}`)
    case 'untestable':
      return withheld(treatment.why)
  }
}

function ofNoField(difference: Difference): FieldDifference {
  return { difference, fields: [], undo: null }
}

function withheld(untested: string): Evidence {
  return { isApplied: false, untested }
}

function settingEvidence(key: string, { old, next, server, shown }: Compared): Evidence {
  const { from, to } = server
  // Each path stands for a folder of the test server.
  if (key === 'dataDir' || key === 'dataLogDir') return TESTED
  if (
    key === '4lw.commands.whitelist' &&
    skippedWords(from.plan).some((word) => allows(old, word) && !allows(next, word))
  )
    return { isApplied: true, untested: 'it removes words that are too expensive to try with your state' }
  if (/^(secureC|c)lientPort$/.test(key) && clientDifferences(server).length > 0) return TESTED
  const why =
    replacedBecause(key, [from.plan, to.plan]) ?? whyNotGiven(key, old, from.plan) ?? whyNotGiven(key, next, to.plan)
  return why === null ? { isApplied: true, untested: whyUntested(key, old, next, shown) } : withheld(why)
}

/** @returns why the servers of a run do not get the value in the plan; null: they get it */
function replacedBecause(key: string, plans: readonly Plan[]): string | null {
  if (key === 'admin.serverAddress' || key === 'admin.serverPort') return OWN_ADDRESS
  if (key === 'fips-mode' && plans.some(hasLogin)) return OWN_LOGIN
  if (key === 'serverCnxnFactory' && plans.some(({ clients }) => clients.tls !== 'none'))
    return 'a run with TLS always uses Netty'
  return placementReason(key)
}

/** @returns why the test server has another value than the user's server; null: it has the same */
function whyNotGiven(key: string, view: ServerView, { settings, notHonoured }: Plan): string | null {
  const wanted = view.whole(key)?.reveal() ?? null
  const given = revealedSettings(settings).findLast((setting) => setting.key === key)?.value ?? null
  if (given === wanted || (wanted === null && given === defaultOf(key, view))) return null
  if (given !== null) return 'the test servers get another value'
  const ignored = notHonoured.find((each) => each.key === key)?.reason
  return whyWithheld({ key, value: wanted ?? '' }) ?? ignored ?? 'the test servers do not get this setting'
}

function allows(view: ServerView, word: string): boolean {
  return (view.written('4lw.commands.whitelist') ?? '').split(',').some((each) => ['*', word].includes(each.trim()))
}

function hasLogin({ clients, settings }: Plan): boolean {
  return clients.auth === 'sasl' || hasQuorumSasl(settings)
}

function heapEvidence({ old, next, server: { to }, shown }: Compared): Evidence {
  if (to.plan.apache === null) return withheld('the built-in engine has no JVM')
  const heapBytes = to.plan.apache.heapBytes ?? HEAP_DEFAULT_MIB * MIB
  if (heapBytes !== heapBytesOf(next)) return withheld('the test servers get another heap, which fits this machine')
  if (heapBytes >= (heapBytesOf(old) ?? Infinity) || shown.fitsHeap) return TESTED
  return { isApplied: true, untested: lessThanYours('heap', to.plan) }
}

/** A short test does not fill the heap, so the limit must also have room for all of it. */
function memoryEvidence({ old, next, server: { to }, shown }: Compared): Evidence {
  const limitBytes = memoryLimitBytes(next) ?? Infinity
  if (limitBytes >= (memoryLimitBytes(old) ?? Infinity)) return TESTED
  if (!shown.fitsHeap) return { isApplied: true, untested: lessThanYours('memory', to.plan) }
  const fits = fitsMemory(heapBytesOf(next) ?? Infinity, limitBytes)
  return fits ? TESTED : { isApplied: true, untested: 'the server takes more memory once it has used its whole heap' }
}

function lessThanYours(what: string, { state }: Plan): string {
  if (state?.scale !== undefined) return `the test servers hold only a part of your state, and need less ${what}`
  return `the test servers may need less ${what} than yours; --from must show your znodes, clients and watches`
}

function optionEvidence(name: string, was: FieldFact | undefined, is: FieldFact | undefined, of: Compared): Evidence {
  const { from, to } = of.server
  const isGiven = (fact: FieldFact | undefined, { apache }: Plan): boolean =>
    (fact?.value.reveal().split('\n') ?? []).every((text) => jvmFlags(apache?.jvm).includes(text))
  if (!isGiven(was, from.plan) || !isGiven(is, to.plan)) return withheld('the test servers do not get this JVM option')
  if (MEMORY_OPTIONS.test(name) && !(sizeOf(is) >= sizeOf(was))) return { isApplied: true, untested: LOWER_LIMIT }
  const stopsLong = name === 'jvm.collector' && /Serial|Parallel/.test(is?.shown ?? '')
  if (stopsLong && (heapBytesOf(of.next) ?? Infinity) > SMALL_HEAP_BYTES)
    return { isApplied: true, untested: 'the pauses of this collector grow with your data' }
  return TESTED
}

/** NaN without an option: Java's default depends on the machine. */
function sizeOf(fact: FieldFact | undefined): number {
  const [, digits, unit = ''] = /(\d+)([kmgt]?)$/i.exec(fact?.value.reveal() ?? '') ?? []
  return Number(digits) * 1_024 ** ['', 'k', 'm', 'g', 't'].indexOf(unit.toLowerCase())
}

/** The effects of several lines together on the way in which clients connect. */
function clientDifferences({ from, to }: ServerChange): readonly FieldDifference[] {
  const was = from.plan.clients.tls
  const is = to.plan.clients.tls
  const port = { name: 'client port', before: 'open', after: 'closed' }
  const tls = { name: 'TLS for clients', before: was, after: is }
  const found = [...(to.hasOtherClientPort ? [port] : []), ...((was === 'none') === (is === 'none') ? [] : [tls])]
  return found.map((each) => ofNoField({ ...each, ...TESTED }))
}
