import { randomInt } from 'node:crypto'
import { availableParallelism } from 'node:os'

import { LOCAL_FILES } from '../../config/files/local-files.ts'
import { assignmentText, readAssignment, SET } from '../../config/profile/assignments.ts'
import { byAll, originParts, withOriginsMapped } from '../../config/profile/origin.ts'
import { withProtectionGaps } from '../../config/profile/protection-gaps.ts'
import { javaAccepts } from '../../harness/ensemble/apache/find-java.ts'
import { versionText } from '../../config/catalogue/release.ts'
import { gather, throwProblems } from '../../base/kernel/problems.ts'
import type { Problem } from '../../base/kernel/problems.ts'
import { looksLikePath, ProfileLibrary } from '../../config/profile/library.ts'
import type { StartingServer } from '../../config/profile/deployed-settings.ts'
import type { DeployedServer } from '../../config/deployment/deployment.ts'
import { planOf } from '../../config/profile/plan-of.ts'
import type { PlanInputs, ProfileChoice } from '../../config/profile/plan-of.ts'
import type { RunPlan, WantedRelease, Origin, PlanGap } from '../../config/profile/plan.ts'
import { readProfile } from '../../config/profile/profile-text.ts'
import type { AppliedSetting } from '../call/caller.ts'
import type { BenchFlags, CompareFlags } from '../call/options.ts'
import { chooseRelease, type ChosenRelease } from './chosen-release.ts'
import { releaseOf } from './release-flag.ts'
import { replaySourceOf } from './replay-source.ts'
import { fittedHere } from './plan-state.ts'
import { readHosts } from './plan-hosts.ts'
import { readProfileFile, readShippedProfiles, requireFolder } from '../../config/files/profile-files.ts'
import { readStart } from '../../config/files/server-files.ts'
import { withGaps, withRemarkedGap } from '../../config/profile/gaps/plan-gaps.ts'
import { RELEASE_KEY } from '../../config/profile/gaps/server-gaps.ts'
import { sharedCoresGaps } from '../../config/profile/gaps/shared-cores.ts'
import { withFittedCpuLimit, withLiftedCpuLimit } from '../../config/profile/cpu-limit.ts'
import { withoutSharedPlaces } from '../../config/profile/gaps/withheld-settings.ts'
import { limitingMachine } from '../../harness/measure/pacing/limiting-machine.ts'
import { withInstalledProvider } from '../../harness/ensemble/apache/installed-provider.ts'
import { usableMemoryBytes } from '../../base/io/machine-room.ts'

/** Short enough to type again. */
const FRESH_SEED_END = 1_000_000_000

/** The rest of the memory is for the JVMs themselves, the clients and the page cache. */
const HEAPS_SHARE_MAX = 0.5

const NO_MEASUREMENT = {
  because: 'only a measurement of speed applies it',
  mend: 'Run zktune bench to see its effect.',
}

/** All flags that affect a plan. Other commands than `bench` have only some of them. */
export type PlanSource = Omit<BenchFlags, 'metric'> &
  Pick<CompareFlags, 'javaEnv'> &
  Pick<PlanInputs, 'production' | 'hasOwnLoad' | 'keepsPorts'> & {
    /** Wins over all that names a release. Null: nothing selects one, as in a search that began without one. */
    readonly wantedRelease?: WantedRelease | null
    /** See `withAssignedFlags`. */
    readonly assignedFlags?: readonly string[]
    readonly replacedValues?: readonly PlanGap[]
  }

type ReleaseFlags = Pick<
  PlanSource,
  'engine' | 'zookeeperHome' | 'zookeeperVersion' | 'hosts' | 'production' | 'wantedRelease'
>

type ReleasedServer = Pick<DeployedServer, 'file' | 'release'>

interface RunRelease extends ChosenRelease {
  readonly wanted: WantedRelease | null
}

/** The origin of a flag value: the flag itself, or the settings file or variable that set it. */
export function sourceOf(flag: string, settings: readonly AppliedSetting[]): string {
  return settings.find((setting) => setting.flag === flag)?.origin ?? flag
}

/** The flags that `--set` has given their values. */
export function assignedSettings({ assignedFlags = [] }: Pick<PlanSource, 'assignedFlags'>): readonly AppliedSetting[] {
  return assignedFlags.map((flag) => ({ flag, value: '', origin: `${SET} ${flag.slice(2)}` }))
}

/** Adds the file or variable that set a flag to each origin of a plan. */
export function withSources(plan: RunPlan, settings: readonly AppliedSetting[]): RunPlan {
  const withSource = (origin: Origin): Origin => {
    if (origin.kind !== 'flag' || origin.setIn !== undefined) return origin
    const setIn = settings.find(({ flag }) => flag === origin.flag)?.origin
    return setIn === undefined ? origin : { ...origin, setIn }
  }
  return withOriginsMapped(plan, (origin) => byAll(originParts(origin).map(withSource)))
}

/** The release of the user's servers. @throws ZktuneError BadConfigValue for an unknown one in the flag */
function wantedRelease(flags: ReleaseFlags, server: ReleasedServer | null): WantedRelease | null {
  const { zookeeperVersion, production } = flags
  if (flags.wantedRelease !== undefined) return flags.wantedRelease
  if (zookeeperVersion !== undefined) {
    return { version: versionText(releaseOf(zookeeperVersion)), by: 'flag', where: '--zookeeper-version' }
  }
  if (server?.release !== undefined) return { version: versionText(server.release), by: 'image', where: server.file }
  const recorded = production?.release
  return recorded === undefined ? null : { version: recorded.value, by: 'record', where: recorded.source }
}

/** Null for another engine. */
function releaseFor(flags: ReleaseFlags, server: ReleasedServer | null): RunRelease | null {
  if (flags.engine !== 'apache') return null
  const wanted = wantedRelease(flags, server)
  const request = { wanted, home: flags.zookeeperHome ?? null, hasHosts: flags.hosts !== undefined }
  return { ...chooseRelease(request, process.env), wanted }
}

/** Version of the Apache ZooKeeper that the run would use; null for another engine, or if it is unknown. */
export function installedFor(flags: ReleaseFlags, server: ReleasedServer | null = null): string | null {
  return releaseFor(flags, server)?.version ?? null
}

function withRelease(plan: RunPlan, release: RunRelease | null): RunPlan {
  if (plan.apache === null || release === null || release.wanted === null) return plan
  const { home, wanted, warning } = release
  const zookeeperHome = home ?? plan.apache.zookeeperHome
  const chosen = {
    ...plan,
    apache: { ...plan.apache, zookeeperHome, wanted: { ...wanted, hasChosenHome: home !== null } },
  }
  if (warning === null) return chosen
  return withRemarkedGap(chosen, { kind: 'stand-in', key: RELEASE_KEY, value: wanted.version }, warning)
}

/**
 * Reads the files that the flags name and makes the plan.
 *
 * @param problems errors found so far
 * @param server replaces the files of --config
 * @throws InvalidInput with all errors, those in `problems` included
 */
export function readPlan(flags: PlanSource, problems: Problem[] = [], server: StartingServer | null = null): RunPlan {
  const library = new ProfileLibrary(readShippedProfiles())
  const choices: ProfileChoice[] = []
  const choose = (flag: ProfileChoice['flag'], profile: string): void => {
    if (!looksLikePath(profile)) choices.push({ flag, profile })
    else gather(problems, () => choices.push({ flag, profile: readProfile(readProfileFile(profile)) }))
  }
  for (const profile of flags.profile ?? []) choose('--profile', profile)
  const traceFile = flags.replay ?? null
  const replay = traceFile === null ? null : gather(problems, () => replaySourceOf(traceFile))
  if (replay !== null) choices.push({ flag: '--workload', profile: replay.workload })
  if (flags.workload !== undefined) choose('--workload', flags.workload)
  gather(problems, () => requireFolder('--data-dir', flags.dataDir))
  gather(problems, () => requireFolder('--log-dir', flags.logDir))
  const hosts = flags.hosts === undefined ? null : gather(problems, () => readHosts(flags.hosts ?? ''))
  const file = flags.config ?? null
  const start = file === null ? null : gather(problems, () => readStart(file))
  const config = start && { ...start, ...server }
  const release = gather(problems, () => releaseFor(flags, config))
  const planned = gather(problems, () =>
    planOf({
      library,
      profiles: choices,
      config,
      flags,
      freshSeed: randomInt(FRESH_SEED_END),
      hosts,
      installedVersion: release?.version ?? null,
      trace: replay?.trace ?? null,
      production: flags.production ?? null,
      hasOwnLoad: flags.hasOwnLoad === true,
      keepsPorts: flags.keepsPorts === true,
      heapsBytes: HEAPS_SHARE_MAX * usableMemoryBytes(),
      javaEnv: flags.javaEnv === true,
      javaAccepts: (words) => flags.hosts !== undefined || javaAccepts(words, process.env),
    }),
  )
  throwProblems(problems)
  if (planned === null) throw new TypeError('there are no errors, so the plan exists')
  const plan = withoutSharedPlaces(
    flags.hasOwnLoad === true
      ? withLiftedCpuLimit(planned, NO_MEASUREMENT)
      : withFittedCpuLimit(planned, limitingMachine()),
  )
  const unread = start?.unread ?? null
  const set = (flags.set ?? []).flatMap((text) => readAssignment(text, SET, []) ?? []).map(assignmentText)
  const named = {
    config: file,
    profiles: flags.profile ?? [],
    workload: flags.workload ?? null,
    ...(set.length > 0 && { set }),
  }
  const read =
    unread === null ? plan : withRemarkedGap(plan, { kind: 'stand-in', key: 'unread files', value: null }, unread)
  const unequal = start?.unequal && ({ kind: 'stand-in', key: 'other servers', value: null, ...start.unequal } as const)
  const gaps = [
    ...(flags.replacedValues ?? []),
    ...(unequal ? [unequal] : []),
    ...sharedCoresGaps(plan, availableParallelism()),
  ]
  const whole = withGaps({ ...withSources(read, assignedSettings(flags)), named }, gaps)
  return withInstalledProvider(withRelease(fittedHere(withProtectionGaps(whole, config, LOCAL_FILES)), release))
}
