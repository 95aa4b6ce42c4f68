/** The task of a search, from its flags and files. A resumed search keeps the decisions that it began with. */
import { ZktuneError } from '../../base/kernel/errors.ts'
import { gather, throwProblems, type Problem } from '../../base/kernel/problems.ts'
import { parseCount } from '../../base/kernel/quantity.ts'
import { Secret } from '../../base/kernel/secret.ts'
import { releaseOfVersion, type Release } from '../../config/catalogue/release.ts'
import type { Deployment } from '../../config/deployment/deployment.ts'
import { ACCEPT_FLAG, acceptedNames } from '../../config/deployment/offer.ts'
import type { LintFinding } from '../../config/lint/lint-rule.ts'
import { lint, RELEASE_DEFAULT } from '../../config/lint/lint.ts'
import { meanValueBytes } from '../../config/production/derived-figures.ts'
import { UNKNOWN_PRODUCTION, type Production } from '../../config/production/production.ts'
import { parseTree } from '../../config/production/stated-facts.ts'
import type { StartingServer } from '../../config/profile/deployed-settings.ts'
import { refuseFlags } from '../../config/profile/engine-flags.ts'
import { withJvmOption } from '../../config/profile/jvm-options.ts'
import { hasServerLines } from '../../config/profile/plan-traits.ts'
import type { Plan } from '../../config/profile/plan.ts'
import { replayTrialMs } from '../../config/profile/recorded-load.ts'
import { withUsualWarmup } from '../../config/profile/steady-warmup.ts'
import { parseThreshold } from '../../harness/measure/threshold.ts'
import { parseBudget } from '../../tools/recommend/budget.ts'
import { fixedStart, type AppliedFix, type FixedStart } from '../../tools/recommend/fixed-start.ts'
import { fittingChanges } from '../../tools/recommend/known/fitting-changes.ts'
import { checkObjective, parseObjective, productionObjective, trialLoad } from '../../tools/recommend/objective.ts'
import { SEARCH_OFFER } from '../../tools/recommend/offers.ts'
import { provisionOf } from '../../tools/sizing/provision-of.ts'
import { sizingOf, type Sizing } from '../../tools/sizing/sizing.ts'
import type { RecommendTask } from '../../tools/recommend/recommend-task.ts'
import { syncMsOf } from '../../tools/recommend/space/disk-bounds.ts'
import { keptJvmOptions } from '../../tools/recommend/space/jvm-knobs.ts'
import { tolerableChoices, type PlanChoice } from '../../tools/recommend/space/plan-choice.ts'
import { promisingChanges, type PromisingChange } from '../../tools/recommend/space/promising-changes.ts'
import { searchSpaceOf } from '../../tools/recommend/space/search-space.ts'
import { checkTolerance } from '../../tools/recommend/tolerance.ts'
import { type PlanSource, installedFor, readPlan } from '../plan/plan-source.ts'
import { fittedHere } from '../plan/plan-state.ts'
import { targetRelease } from '../plan/release-flag.ts'
import type { RecommendFlags } from '../call/options.ts'
import { pinnedChanges, pinnedPlan, usablePins, withoutSecrets } from './pinned-settings.ts'
import { statedSizes } from './quick-flags.ts'
import type { SearchDecisions } from './recommend-session.ts'
import { lineOf } from './recommendation-folder.ts'
import { hostNow } from './recommending-host.ts'
import type { SavedSearch } from './saved-search.ts'
import { conditionsOf } from './search-conditions.ts'
import { averageWritesOf, choicesOf, spaceOptionsOf, withFirstLogDir } from './search-space-flags.ts'
import { withStartingJvm } from './starting-jvm.ts'

const BUDGET_DEFAULT = '80 trials'
const DURATION_DEFAULT_MS = 6_000
const NO_CHOICES = { choices: [], dropped: [] } as const
/** Always applies: failed requests must not count as fast. */
const NO_ERRORS = 'errors==0'
const SERVERS_IN_FILE: Problem = {
  code: 'UsageConflict',
  where: '--servers',
  what: 'a recommendation starts from the server lines of the file',
  mend: 'Remove it. To try other sizes, add --search size=3,5.',
}

export interface PreparedSearch {
  readonly task: RecommendTask
  /** The starting file with the automatic fixes of lint; null without --config. */
  readonly startText: string | null
  /** The fixes of the trials, with line numbers of that text. */
  readonly startFixes: FixedStart['fixes']
  /** Requested choices that are not tried, each with its reason. */
  readonly dropped: readonly string[]
}

interface SearchSources {
  readonly flags: RecommendFlags
  readonly production: Production | null
  /** The user's files, and the first server in them; null without --config. */
  readonly deployment: Deployment | null
  readonly file: StartingServer | null
  /** Null: a new search. */
  readonly resumed: SavedSearch | null
}

/**
 * @param machine of the servers; null: this one
 * @throws InvalidInput with all errors
 */
export function taskOf(sources: SearchSources, machine: RecommendTask['host'] | null = null): PreparedSearch {
  const { flags, production, file, resumed } = sources
  const seed = resumed?.seed ?? null
  const problems: Problem[] = []
  const isRecorded = flags.replay !== undefined || flags.speed !== undefined
  const isForProduction = flags.objective === undefined && (production?.inputs.length ?? 0) > 0
  const stated = gather(problems, () => parseObjective(flags.objective ?? (isRecorded ? 'p99' : 'throughput')))
  const constraints = [NO_ERRORS, ...(flags.slo ?? [])].flatMap(
    (text) => gather(problems, () => parseThreshold(text, '--slo')) ?? [],
  )
  const budget = gather(problems, () =>
    parseBudget(flags.budget ?? resumed?.defaultBudget ?? BUDGET_DEFAULT, production !== null),
  )
  const ofRelease = { ...flags, production, ...keptRelease(resumed) }
  const target = gather(problems, () => targetRelease(flags.zookeeperVersion, installedFor(ofRelease, file), file))
  const release = target?.release ?? null
  const tolerate = gather(problems, () => parseCount(flags.tolerate ?? '0', { where: '--tolerate', min: 0, max: 127 }))
  const averageWrites = production?.writesPerSecond?.value ?? gather(problems, () => averageWritesOf(flags))
  const tree =
    treeIn(production) ?? (flags.tree === undefined ? null : gather(problems, () => parseTree(flags.tree ?? '')))
  const start =
    file === null || release === null ? null : startOf(flags.config ?? '', file.text.reveal(), release, resumed)
  const safe =
    file === null || release === null || start === null
      ? null
      : safeStart(start, fixedStart(file.file, file.text.reveal(), release))
  const seeded = { ...ofRelease, ...(seed === null ? {} : { seed: String(seed) }) }
  const javaEnv = file !== null && flags.engine === 'apache' && (resumed === null || resumed.heapBytes !== undefined)
  const measured = file === null || start === null ? null : measuredServer(file, start, resumed)
  const read = readPlan({ ...withFirstLogDir(seeded), javaEnv }, problems, measured)
  if (flags.servers !== undefined && hasServerLines(read)) problems.push(SERVERS_IN_FILE)
  const host = resumed?.host ?? machine ?? hostNow(flags, start?.text ?? null)
  if (stated !== null) gather(problems, () => checkObjective(stated, read))
  const quick = calculated(sources, read, problems)
  const usualMs = read.load.kind === 'replay' ? replayTrialMs(read.load, read.durationMs) : DURATION_DEFAULT_MS
  const timed = { ...read, ...(flags.duration === undefined ? { durationMs: usualMs } : {}) }
  const plan = withStartingJvm(warmedUp(withCalculatedHeap(timed, quick, flags), flags, resumed), host, resumed)
  const objective = isForProduction && !isRecorded ? productionObjective(plan) : stated
  const checkLosses = (other: Plan): void => checkTolerance(other, tolerate ?? 0)
  gather(problems, () => checkLosses(plan))
  const asked = choicesOf(plan, seeded, measured, problems)
  const { choices, dropped } = gather(problems, () => tolerableChoices(plan, asked, checkLosses)) ?? NO_CHOICES
  refuseFlags(plan.engine, { '--fresh-jvm': flags.freshJvm }, problems)
  const whole =
    release === null
      ? null
      : gather(problems, () => {
          const keptJvm = keptJvmOptions(plan, file?.jvm ?? null, flags.knobs ?? [])
          const options = {
            ...spaceOptionsOf(flags, release, choices),
            pins: usablePins(flags),
            memoryBytes: host.memoryBytes,
            keptJvm,
            ...resumed?.spaceOptions(plan),
          }
          return searchSpaceOf(plan, options, host.cores)
        })
  throwProblems(problems)
  if (objective === null || budget === null || target === null || whole === null) {
    throw new TypeError('there are no errors, so all parts of the task exist')
  }
  const promising = resumed?.promising ?? [...otherSizes(choices), ...promisingChanges(plan)]
  const { space, ...conditions } = conditionsOf(whole, plan, { flags, resumed, cores: host.cores, promising })
  const server = file === null || safe === null ? null : { ...file, text: new Secret(safe.text) }
  const pinned = fittedHere(pinnedPlan(plan, space.pinned), mostServers(plan, choices))
  const task: RecommendTask = {
    plan: { ...pinned, load: trialLoad(plan, objective, constraints), repeats: 1 },
    space,
    objective,
    constraints,
    budget,
    ...(resumed?.finished ? { finished: resumed.finished } : {}),
    ...conditions,
    promising,
    isForProduction,
    hasAskedKnobs:
      [flags.knobs, flags.search, flags.allowUnsafe].some((flag) => flag !== undefined) || choices.length > 0,
    ...(quick === null ? {} : { quick }),
    accepted: acceptedNames(flags.accept),
    seed: plan.seed,
    line: lineOf(withoutSecrets(flags), plan.seed),
    zookeeperVersion: target.version,
    mends: (safe?.fixes ?? []).map((fix) => ({
      ...fix,
      line: lineInFile(file, fix.line),
      why: whyInFile(file, fix, release),
    })),
    startFile: flags.config ?? null,
    server,
    pinned: pinnedChanges(flags, plan, server),
    statedTree: tree,
    host,
    tolerate: flags.tolerate === undefined ? null : tolerate,
    averageWrites,
  }
  return {
    task,
    startText: safe?.text ?? null,
    startFixes: start?.fixes ?? [],
    dropped: dropped.map(({ what }) => what),
  }
}

/** Null without facts of production. `--heap` is the heap of the test servers here. */
function calculated({ flags, production, deployment }: SearchSources, plan: Plan, problems: Problem[]): Sizing | null {
  const { memory, volume, tolerate } = flags
  if (production === null && (memory ?? volume) === undefined) return null
  const facts = production ?? UNKNOWN_PRODUCTION
  const stated = {
    ...statedSizes(
      { ...(memory && { memory }), ...(volume && { volume }), ...(tolerate && { tolerate }) },
      deployment,
      problems,
    ),
    ...(deployment === null ? { voters: plan.voters } : {}),
  }
  return sizingOf(facts, provisionOf(deployment, facts, stated), acceptedNames(flags.accept))
}

/** With a heap that is too small for the data, no trial would show anything else. */
function withCalculatedHeap(plan: Plan, quick: Sizing | null, flags: RecommendFlags): Plan {
  const heap = quick?.sizes.find(({ key }) => key === 'jvm.heapMiB')
  const isRaised = heap?.verdict === 'too-small' && heap.calculated !== null && flags.heap === undefined
  return isRaised && plan.apache?.javaEnv !== undefined
    ? withJvmOption(plan, 'jvm.heapMiB', String(heap.calculated))
    : plan
}

/** Each size gets a trial, so that the result can say why it chose one. */
function otherSizes(choices: readonly PlanChoice[]): readonly PromisingChange[] {
  return choices.flatMap(({ key, words }) => (key === 'size' ? words.slice(1).map((size) => ({ size })) : []))
}

function mostServers({ voters, observers }: Plan, choices: readonly PlanChoice[]): number {
  const most = (key: string, own: number): number =>
    Math.max(own, ...(choices.find((choice) => choice.key === key)?.words.map(Number) ?? []))
  return most('size', voters) + most('observers', observers)
}

/**
 * Adds the known changes that fit, which depends on the measured disk.
 *
 * @throws ZktuneError UsageConflict if `--accept` names something that cannot become an offer
 */
export function withKnownChanges(task: RecommendTask, { flags, resumed }: SearchSources): RecommendTask {
  const { plan, host, space, server, quick, accepted = [] } = task
  const release = releaseOfVersion(task.zookeeperVersion) ?? RELEASE_DEFAULT
  const syncMs = Math.max(plan.hardware?.disk?.syncMs ?? 0, ...host.disks.slice(0, 1).map(syncMsOf))
  const pinned = space.pinned.map(({ key }) => key)
  const known = resumed?.known ?? fittingChanges(plan, { release, server, knobs: flags.knobs ?? null, pinned, syncMs })
  const names = [...known, ...(quick?.offers ?? [])].map(({ name }) => name)
  const unknown = accepted.find((name) => name !== SEARCH_OFFER && !names.includes(name))
  if (unknown === undefined) return { ...task, known }
  throw new ZktuneError('UsageConflict', {
    where: ACCEPT_FLAG,
    what: `"${unknown}" is no offer for these servers`,
    mend: names.length === 0 ? 'Remove the flag.' : `Use one of: ${names.join(', ')}.`,
  })
}

/** A message can name a second line, which has another number in the user's file. */
function whyInFile(file: StartingServer | null, { rule, key, line, why }: AppliedFix, release: Release | null): string {
  const findings = file?.made === undefined ? [] : lint([file], release ?? undefined)
  const isSame = (each: LintFinding): boolean =>
    each.rule === rule && each.key === key && each.line === lineInFile(file, line)
  return findings.find(isSame)?.message ?? why
}

/** The line in the user's file, for a zoo.cfg that is made of another file. */
function lineInFile(file: StartingServer | null, line: number): number {
  return file?.made?.lines.reveal()[line - 1]?.place.line ?? line
}

/** The starting file with the automatic fixes; those of a resumed search are the ones that it began with. */
function startOf(file: string, text: string, release: Release, resumed: SavedSearch | null): FixedStart {
  const start = resumed?.fixedStart ?? fixedStart(file, text, release, resumed?.fixedRules)
  if ((resumed?.fixes ?? start.fixes).map(outcomeOf).join() !== start.fixes.map(outcomeOf).join())
    throw otherStart(file)
  return start
}

/** The user's server with the automatic fixes, as the trials run it. */
function measuredServer(file: StartingServer, { text }: FixedStart, resumed: SavedSearch | null): StartingServer {
  const server = { ...file, text: new Secret(text) }
  return resumed === null ? server : { ...server, forRun: resumed.settingsOf(server) }
}

/** The start for the recommended files. An earlier release also applied fixes that can lose data, such as another dataDir. */
function safeStart(measured: FixedStart, present: FixedStart): FixedStart {
  const safe = present.fixes.map(outcomeOf)
  return measured.fixes.every((fix) => safe.includes(outcomeOf(fix))) ? measured : present
}

function outcomeOf({ key, line, to }: AppliedFix): string {
  return JSON.stringify([key, line, to])
}

export function decisionsOf({
  task: { space, plan, keepsJvms, transfer, promising = [], known = [] },
  startFixes,
}: PreparedSearch): SearchDecisions {
  return {
    keepsBudget: true,
    ...(keepsJvms === true ? { keepsJvms: true } : {}),
    onSharedCores: transfer?.onSharedCores ?? [],
    ...(promising.length === 0 ? {} : { promising }),
    known,
    fixes: startFixes,
    searchedKeys: space.dimensions.map(({ key }) => key),
    warmupMs: plan.warmupMs,
    ...(plan.warmupLimitMs === undefined ? {} : { warmupLimitMs: plan.warmupLimitMs }),
    ...(plan.apache?.wanted?.hasChosenHome === true && plan.apache.version
      ? { cachedRelease: plan.apache.version }
      : {}),
    ...(plan.apache?.jvm === undefined ? {} : { jvm: plan.apache.jvm }),
    ...(plan.apache?.javaEnv === undefined ? {} : { heapBytes: plan.apache.heapBytes }),
  }
}

/** With Apache, the warm-up lasts until the servers are steady. A resumed search keeps the warm-up that it began with. */
function warmedUp(plan: Plan, { warmup }: RecommendFlags, resumed: SavedSearch | null): Plan {
  if (warmup !== undefined) return plan
  if (resumed === null) return withUsualWarmup(plan, 'recommend')
  return { ...plan, ...resumed.warmup }
}

function treeIn(production: Production | null): RecommendTask['statedTree'] {
  const valueBytes = production && meanValueBytes(production)
  return production?.znodes === undefined || valueBytes === null
    ? null
    : { znodes: production.znodes.value, valueBytes }
}

export function otherStart(file: string): ZktuneError {
  return new ZktuneError('UsageConflict', {
    where: file,
    what: 'the file has changed since the search began',
    mend: 'Restore the file, or start a new search with another --output folder.',
  })
}

/** A resumed search stays on its release, also when the user has installed another one since. */
function keptRelease(resumed: SavedSearch | null): Pick<PlanSource, 'wantedRelease'> {
  if (resumed === null) return {}
  const version = resumed.cachedRelease
  return { wantedRelease: version === undefined ? null : { version, by: 'argument', where: '--resume' } }
}
