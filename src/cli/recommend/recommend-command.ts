import { createHash } from 'node:crypto'
import { existsSync } from 'node:fs'
import { resolve } from 'node:path'
import { RealDisk } from '../../base/io/real-disk.ts'
import { assert } from '../../base/kernel/assert.ts'
import { errorText, ZktuneError } from '../../base/kernel/errors.ts'
import { throwProblems, type Problem } from '../../base/kernel/problems.ts'
import { commandLine } from '../../base/text/command-line.ts'
import { ACCEPT_FLAG, acceptedNames } from '../../config/deployment/offer.ts'
import { readDeployment, readStart } from '../../config/files/server-files.ts'
import type { Production } from '../../config/production/production.ts'
import { deployedSettings, type StartingServer } from '../../config/profile/deployed-settings.ts'
import { looksLikePath } from '../../config/profile/library.ts'
import { isArchive } from '../../config/profile/planned-hosts.ts'
import { requireEngine } from '../../harness/ensemble/open-ensemble.ts'
import type { ConnectedHosts } from '../../harness/hosts/connected-hosts.ts'
import { readTraceHeader } from '../../harness/load/trace/trace-reader.ts'
import { metricName } from '../../harness/measure/metric.ts'
import { isUnreachableHost } from '../../harness/trial/trial.ts'
import { planDocument } from '../../report/config/plan-document.ts'
import { paragraph } from '../../report/document/document.ts'
import { strong } from '../../report/document/text.ts'
import { terminalText } from '../../report/document/terminal.ts'
import { knobsDocument } from '../../report/recommend/knobs-document.ts'
import { sizingHeadline, sizingSection } from '../../report/recommend/sizing/sizing-section.ts'
import { recommendationJson } from '../../report/recommend/recommendation-files.ts'
import { diskText } from '../../tools/recommend/disk-text.ts'
import { appliedFixText } from '../../tools/recommend/fixed-start.ts'
import type { RecommendTask } from '../../tools/recommend/recommend-task.ts'
import type { Recommendation } from '../../tools/recommend/recommendation.ts'
import { runRecommendation } from '../../tools/recommend/run-recommendation.ts'
import { boundedByDisk } from '../../tools/recommend/space/disk-bounds.ts'
import { hasApache } from '../../library/plan/installed-apache.ts'
import { openHosts } from '../../library/plan/plan-hosts.ts'
import { sourceOf, withSources } from '../../library/plan/plan-source.ts'
import { noteState } from '../../library/plan/plan-state.ts'
import { readAgain } from '../../library/plan/production-again.ts'
import { absoluteInputs, readProduction, type ProductionFlags } from '../../library/plan/production-source.ts'
import { EXIT, type ExitCode } from '../shell/failure.ts'
import type { RecommendFlags } from '../../library/call/options.ts'
import { pageAssets } from '../../library/call/page-assets.ts'
import type { Shell } from '../shell/shell.ts'
import { adviseRemote } from './advise-command.ts'
import { rehearseChanges } from '../../library/recommend/change-rehearsal.ts'
import type { GivenFiles } from '../../library/recommend/changed-deployment.ts'
import { knownBugs } from './quick-command.ts'
import { withoutSecrets } from '../../library/recommend/pinned-settings.ts'
import { JOURNAL_VERSION, type Session } from '../../library/recommend/recommend-session.ts'
import {
  givenNames,
  lineOf,
  OUTPUT_DEFAULT,
  refuseUsed,
  resumeCommand,
  unusedName,
} from '../../library/recommend/recommendation-folder.ts'
import { writeOutput } from '../../library/recommend/recommendation-output.ts'
import { hostOf, probeHostDisks, probeLogDisks } from '../../library/recommend/recommending-host.ts'
import { readSavedSearch, renewJournal, type SavedSearch } from '../../library/recommend/saved-search.ts'
import {
  decisionsOf,
  otherStart,
  taskOf,
  withKnownChanges,
  type PreparedSearch,
} from '../../library/recommend/search-task.ts'
import { TuningProgress } from '../../library/recommend/tuning-progress.ts'

/** Written by zktune 0.1.0. */
const PRAVEGA_FILE = 'kubernetes/pravega.yaml'

export async function recommend(given: RecommendFlags, shell: Shell): Promise<ExitCode> {
  if (given.engine === 'remote') return await adviseRemote(given, shell)
  const resumed = given.resume === undefined ? null : readResumed(given, given.resume)
  const flags = resumed === null ? absolute(given) : { ...resumed.flags, ...addedOnResume(given, resumed) }
  const start = flags.config === undefined ? null : readStart(flags.config)
  const deployment = flags.config === undefined ? null : readDeployment(flags.config)
  const fileText = start?.text.reveal() ?? null
  const production = await productionOf(flags, resumed, shell)
  // Finds usage errors before it connects to hosts, whose size the search space depends on.
  const sources = { flags, production, deployment, file: start, resumed }
  const checked = taskOf(sources)
  await using hosts = await openHosts(checked.task.plan, shell)
  const prepared = hosts === null ? checked : onHosts(hosts, taskOf(sources, hostOf(hosts, checked.task.plan)))
  const { task, startText, dropped } = prepared
  const configHash = fileText === null ? null : hashOf(fileText)
  if (resumed !== null && resumed.configHash !== configHash) throw otherStart(flags.config ?? '')
  const optionsHash = optionsHashOf(start)
  if ((resumed?.optionsHash ?? optionsHash) !== optionsHash) throw otherStart(start?.jvm?.file ?? flags.config ?? '')
  const traceHash = flags.replay === undefined ? null : hashOf(JSON.stringify(readTraceHeader(flags.replay)))
  if (resumed !== null && resumed.traceHash !== traceHash) throw otherStart(flags.replay ?? '')
  if (flags.printConfig === true) {
    const settings = resumed === null ? shell.settings : []
    const shown = withSources(task.plan, settings)
    const knobs = knobsDocument(task.space, `engine ${task.plan.engine}, workload ${task.plan.workload.name}`)
    shell.print(
      flags.json === true
        ? `${JSON.stringify(shown, null, 2)}\n`
        : terminalText([planDocument(shown, (flag) => sourceOf(flag, settings)), knobs], shell.terminal),
    )
    return EXIT.done
  }
  const folder = resolve(given.resume ?? flags.output ?? OUTPUT_DEFAULT)
  if (resumed === null) refuseUsed(folder, flags.output ?? OUTPUT_DEFAULT)
  if (resumed === null && task.quick !== undefined && flags.json !== true) {
    const answer = [paragraph(strong(`${sizingHeadline(task.quick)}.`)), sizingSection(task.quick)]
    shell.print(`${terminalText(answer, shell.terminal)}\n`)
  }
  if (hosts === null) await requireEngine(task.plan)
  for (const what of dropped) shell.progress.note(`Skipped: ${what}.`)
  const host = resumed?.host ?? {
    ...task.host,
    disks:
      hosts === null
        ? await probeLogDisks(task.plan, flags.logDir ?? [], shell.signal)
        : await probeHostDisks(hosts, task.plan),
  }
  for (const disk of host.disks) shell.progress.note(`Log device: ${diskText(disk)}.`)
  const space = boundedByDisk(task.space, host.disks, task.plan.hardware?.disk?.syncMs)
  const whole = withKnownChanges({ ...task, host, space }, sources)
  if (resumed?.finished === null) renewJournal(folder, flags.budget)
  const session: Session = {
    schemaVersion: JOURNAL_VERSION,
    zktune: shell.version,
    seed: task.seed,
    flags: withoutSecrets(flags),
    configHash,
    ...(resumed === null || resumed.optionsHash !== undefined ? { optionsHash } : {}),
    ...(traceHash === null ? {} : { traceHash }),
    ...(production === null ? {} : { production }),
    host,
    began: decisionsOf({ ...prepared, task: whole }),
  }
  const files = deployment === null || startText === null ? null : { deployment, fixedText: startText }
  const releases = knownBugs(flags.zookeeperVersion ?? production?.release?.value, deployment)
  const recommendation = { ...(await search(whole, { folder, session, hosts, files }, shell)), releases }
  for (const name of whole.accepted ?? []) {
    if (recommendation.withdrawn !== undefined || recommendation.offers?.some((offer) => offer.name === name)) continue
    shell.progress.note(`Warning: ${ACCEPT_FLAG} ${name} has no effect, because the result has no such offer.`)
  }
  const unsaved: Problem[] = []
  const onApache = hasApache(shell) ? searchOnApache(flags, task.seed, folder) : null
  const summary = writeOutput(recommendation, files, { folder, assets: pageAssets(), onApache, unsaved })
  if (existsSync(resolve(folder, PRAVEGA_FILE))) {
    shell.progress.note(`${PRAVEGA_FILE} is not part of this recommendation. RECOMMENDATION.md gives the reason.`)
  }
  shell.print(
    flags.json === true
      ? `${JSON.stringify({ folder, ...recommendationJson(recommendation) }, null, 2)}\n`
      : terminalText(summary, shell.terminal),
  )
  throwProblems(unsaved)
  return recommendation.tuning.verdict.kind === 'nothing-works' ? EXIT.failed : EXIT.done
}

/** The same search, with its goal and limits. Null if it varies or pins a setting that only the built-in engine has. */
function searchOnApache(flags: RecommendFlags, seed: number, folder: string): string | null {
  const keys = [flags.knobs, flags.pin, flags.allowUnsafe].flatMap((values) => values ?? [])
  if (keys.some((key) => key.startsWith('zktune.'))) return null
  const line = lineOf({ ...withoutSecrets(flags), engine: 'apache' }, seed)
  return commandLine(line, [], { '--output': unusedName(`${folder}-apache`) })
}

interface SearchContext {
  readonly folder: string
  readonly session: Session
  readonly hosts: ConnectedHosts | null
  readonly files: GivenFiles | null
}

async function search(
  task: RecommendTask,
  { folder, session, hosts, files }: SearchContext,
  shell: Shell,
): Promise<Recommendation> {
  const { progress, signal } = shell
  for (const mend of task.mends) progress.note(appliedFixText(session.flags.config ?? '', mend))
  noteState(task.plan, session.flags.keep === true, shell)
  for (const remark of task.plan.remarks) progress.note(errorText(remark))
  if (task.plan.warmupLimitMs !== undefined) {
    const who = task.keepsJvms === true ? 'The first trial warms up the JVMs' : 'Each trial warms up the servers'
    progress.note(`${who} until they are steady, usually for 30 to 60 s. The budget includes this time.`)
  }
  const shown = new TuningProgress(progress, metricName(task.objective.metric), task.budget)
  try {
    return await runRecommendation(task, {
      disk: new RealDisk(),
      folder,
      session,
      signal,
      keep: session.flags.keep === true,
      ...(hosts === null ? {} : { hosts }),
      rehearse: (found, timeLimitMs) => {
        assert(files !== null, 'only a change to files of the user is rehearsed')
        return rehearseChanges(found, { given: files, flags: session.flags, timeLimitMs }, shell)
      },
      onStage: (stage) => shown.onStage(stage),
      onRecord: (record, isReplayed) => shown.onRecord(record, isReplayed),
      onProgress: (request, step) => shown.onProgress(request, step),
      onFinalMeasurement: (step) => shown.onFinalMeasurement(step),
      onLeftBehind: (error) => progress.note(error.message),
      onUnsaved: (error) => progress.note(`Warning: further trials are not saved. ${errorText(error)}`),
      onNewJvms: (text) => progress.note(text),
    })
  } catch (error) {
    if (error instanceof ZktuneError && isUnreachableHost(error)) {
      const { code, where, what } = error
      const mend = `Repair the host. Then continue with: ${resumeCommand(folder)}`
      throw new ZktuneError(code, { where, what, mend, cause: error })
    }
    if (!signal.aborted) throw error
    throw new ZktuneError('Interrupted', {
      where: 'zktune recommend',
      what: `interrupted after ${shown.trials} trials, which are saved`,
      mend: `Continue with: ${resumeCommand(folder)}`,
      cause: error,
    })
  } finally {
    progress.end()
  }
}

/** A resumed search keeps its figures. In a search of release 0.1.0, `--tree` did not change the trials. */
async function productionOf(
  flags: RecommendFlags,
  resumed: SavedSearch | null,
  shell: Shell,
): Promise<Production | null> {
  if (resumed === null) return await readProduction(flags, shell, { command: 'recommend' })
  return resumed.production === undefined ? null : await readAgain(resumed.production, shell)
}

function onHosts(hosts: ConnectedHosts, prepared: PreparedSearch): PreparedSearch {
  return { ...prepared, task: { ...prepared.task, plan: hosts.planned(prepared.task.plan) } }
}

function optionsHashOf(start: StartingServer | null): string {
  const options = start === null ? [] : deployedSettings(start).options
  return hashOf(JSON.stringify(options.map(({ key, value }) => [key, value]).sort()))
}

function readResumed(given: RecommendFlags, folder: string): SavedSearch {
  const refuse = (what: string, mend: string): never => {
    throw new ZktuneError('UsageConflict', { where: '--resume', what, mend })
  }
  const names = givenNames(given).filter((name) => !['resume', 'json', 'printConfig'].includes(name))
  if (names.some((name) => name !== 'accept' && name !== 'budget')) {
    refuse(
      `the search in ${folder} continues with its own flags, and only --accept and --budget can be added`,
      'Use --resume alone, or start a new search with another --output folder.',
    )
  }
  return readSavedSearch(folder, given.budget)
}

function addedOnResume({ json, printConfig, accept, budget }: RecommendFlags, saved: SavedSearch): RecommendFlags {
  return {
    ...(json === undefined ? {} : { json }),
    ...(printConfig === undefined ? {} : { printConfig }),
    ...(budget === undefined ? {} : { budget }),
    ...(accept === undefined ? {} : { accept: acceptedNames([...(saved.flags.accept ?? []), ...accept]) }),
  }
}

/** The search may be resumed from another working directory. */
function absolute(flags: RecommendFlags): RecommendFlags {
  const path = (name: string): string => (looksLikePath(name) ? resolve(name) : name)
  const { profile, workload, replay, config, dataDir, logDir, zookeeperHome, hosts } = flags
  const { from }: ProductionFlags = flags
  return {
    ...flags,
    ...(from === undefined ? {} : { from: absoluteInputs(from) }),
    ...(profile === undefined ? {} : { profile: profile.map(path) }),
    ...(workload === undefined ? {} : { workload: path(workload) }),
    ...(replay === undefined ? {} : { replay: resolve(replay) }),
    ...(config === undefined ? {} : { config: resolve(config) }),
    ...(dataDir === undefined ? {} : { dataDir: resolve(dataDir) }),
    ...(logDir === undefined ? {} : { logDir: logDir.map((folder) => resolve(folder)) }),
    // With hosts, a folder is one of theirs.
    ...(zookeeperHome === undefined || (hosts !== undefined && !isArchive(zookeeperHome))
      ? {}
      : { zookeeperHome: resolve(zookeeperHome) }),
    ...(hosts === undefined ? {} : { hosts: resolve(hosts) }),
  }
}

/** As the journal of a search has it. */
export function hashOfStart(config: string): string {
  return hashOf(readStart(config).text.reveal())
}

function hashOf(text: string): string {
  return createHash('sha256').update(text, 'latin1').digest('hex')
}
