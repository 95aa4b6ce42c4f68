/** Prepares the machines, and runs the trials of a recommendation on them. */
import { RealDisk } from '../../base/io/real-disk.ts'
import { Disturbed } from '../../base/kernel/disturbance.ts'
import { errorText, ZktuneError } from '../../base/kernel/errors.ts'
import { gapsOf, startNotes } from '../../plan/gaps/plan-gaps.ts'
import type { RunPlan } from '../../plan/model/plan.ts'
import { requireEngine } from '../../harness/ensemble/open-ensemble.ts'
import type { ConnectedHosts } from '../../harness/hosts/connected-hosts.ts'
import type { DisturbanceLog } from '../../harness/measure/machine/disturbance-log.ts'
import { otherShareOf, type MachineFinding } from '../../harness/measure/machine/machine-finding.ts'
import { metricName } from '../../harness/measure/result/metric.ts'
import { isUnreachableHost } from '../../harness/trial/trial.ts'
import { breakdownNotes } from '../../report/recommend/interim-notes.ts'
import { dangersOf } from '../../report/recommend/screen/dangers.ts'
import type { DecisionInputs } from '../../tools/recommend/decision/conclusion.ts'
import { trackedProblems } from '../../tools/recommend/decision/problem-states.ts'
import { diskText } from '../../tools/recommend/space/disk-text.ts'
import { appliedFixText } from '../../tools/recommend/facts/fixed-start.ts'
import { withoutNames } from '../../tools/doctor/trouble.ts'
import { withoutTargets } from '../../tools/recommend/facts/security-target.ts'
import type { ComparedSoFar } from '../../tools/recommend/design/design.ts'
import type { RaceRow } from '../../tools/recommend/race/row.ts'
import { surveyMsOf } from '../../tools/recommend/run/expected-duration.ts'
import type { RecommendTask } from '../../tools/recommend/run/recommend-task.ts'
import { runTrials } from '../../tools/recommend/run/run-trials.ts'
import { candidatesOf } from '../../tools/recommend/run/task-candidates.ts'
import { scopeOf } from '../../tools/recommend/run/time-plan.ts'
import { boundedByDisk } from '../../tools/recommend/space/disk-bounds.ts'
import { crowdingOf } from '../../tools/recommend/trials/logged-trial.ts'
import type { Caller } from '../call/caller.ts'
import { checkedMachine, lateProgramsNote } from '../plan/checked-machine.ts'
import { openHosts } from '../plan/plan-hosts.ts'
import { noteLoading, noteState } from '../plan/plan-state.ts'
import { shortPath } from './next-commands.ts'
import { plannedDesigns } from './planned-designs.ts'
import { withoutSecrets } from './pinned-settings.ts'
import { JOURNAL_VERSION, type Session } from './recommend-session.ts'
import { resumeCommand } from './recommendation-folder.ts'
import { probeHostDisks, probeLogDisks } from './recommending-host.ts'
import { renewJournal } from './saved-search.ts'
import { decisionsOf, onHosts, taskOf, withCandidates, type SearchSources } from './search-task.ts'
import { openingNote, TuningProgress } from './tuning-progress.ts'
import { interruptibly } from '../../base/io/interruptibly.ts'
import { expectedAfterMs } from '../../tools/recommend/run/stages.ts'
import { sizingHeadline } from '../../report/recommend/sizing/fitting-sizes.ts'
import type { RecommendFlags } from '../call/options.ts'

const BESIDE_PROGRAMS = 'The trials can take several times as long as announced. --quick gives advice without trials.'
const MEASURING_AGAIN =
  'An earlier release of zktune began this search. Its trials stay in the journal and the report, but new trials decide.'

export interface TrialInputs extends SearchSources {
  readonly onRows: (rows: readonly RaceRow[]) => void
  readonly disturbances: DisturbanceLog
  /** Each comparison of whole files is added when it ends. */
  readonly comparisons: ComparedSoFar[]
  /** The start of the command, by `performance.now()`. */
  readonly startMs: number
}

/** @throws ZktuneError Interrupted, with the command that resumes; InvalidInput before the first trial */
export async function measureInTrials(inputs: TrialInputs, caller: Caller): Promise<DecisionInputs> {
  const { request, facts, startMs, onRows, disturbances, comparisons } = inputs
  const { flags, folder, resumed } = request
  const { production, trouble } = facts
  const checked = await interruptibly(() => taskOf(inputs), caller.signal)
  await using hosts = await openHosts(checked.task.plan, caller)
  const { task, hashes, dropped } = onHosts(hosts, checked, inputs)
  if (hosts === null) await requireEngine(task.plan)
  const machineFindings = await checkedMachine([task.plan], caller)
  if (otherShareOf({ machineFindings }) !== null) caller.progress.note(BESIDE_PROGRAMS)
  const candidates = candidatesOf(task, flags.knobs ?? null)
  const design = plannedDesigns({ ...task, candidates }, flags, (changed) => planWith(changed, inputs, hosts))
  if (resumed === null) caller.progress.note(openingNote({ ...task, candidates, ...(design && { design }) }))
  if (resumed === null && design === null && (production ?? flags.memory ?? flags.volume) !== undefined)
    caller.progress.note(`By calculation: ${sizingHeadline(facts)}.`)
  if (resumed === null)
    for (const danger of dangersOf({ ...facts, problems: trackedProblems(facts.problems) }, false))
      caller.progress.note(`Warning: ${danger}`)
  if (resumed === null) for (const note of breakdownNotes(facts.latency)) caller.progress.note(note)
  for (const what of dropped) caller.progress.note(`Skipped: ${what}.`)
  const host = resumed?.host ?? {
    ...task.host,
    disks:
      hosts === null
        ? await probeLogDisks(task.plan, flags.logDir ?? [], caller.signal)
        : await probeHostDisks(hosts, task.plan),
  }
  for (const disk of host.disks) caller.progress.note(`Log device: ${diskText(disk)}.`)
  const space = boundedByDisk(task.space, host.disks, task.plan.hardware?.disk?.syncMs)
  const known = await interruptibly(
    () => withCandidates({ ...task, host, space, ...planOfToday(inputs, hosts) }, request),
    caller.signal,
  )

  const session: Session = {
    schemaVersion: JOURNAL_VERSION,
    zktune: caller.version,
    seed: task.seed,
    flags: withoutSecrets(flags),
    ...hashes,
    ...(production === null ? {} : { production, trouble: trouble.map(withoutNames) }),
    host,
    began: decisionsOf(known),
  }
  if (resumed !== null && (resumed.began === undefined || resumed.flags.budget !== flags.budget))
    renewJournal(folder, { ...session, flags: { ...resumed.flags, budget: flags.budget } })
  if (resumed !== null && resumed.began === undefined) caller.progress.note(MEASURING_AGAIN)
  return await search(
    { ...known, ...(design && { design }) },
    { folder, session, hosts, startMs, onRows, disturbances, comparisons, machineFindings },
    caller,
  )
}

/** The baseline for the price of the security targets. */
function planOfToday(inputs: SearchSources, hosts: ConnectedHosts | null): Pick<RecommendTask, 'todayPlan'> {
  const { request, facts } = inputs
  const { targets = [] } = facts
  if (targets.length === 0) return {}
  return { todayPlan: planWith({ profile: withoutTargets(request.flags.profile ?? [], targets) }, inputs, hosts) }
}

/** The plan of the same command with other flags. */
function planWith(changed: RecommendFlags, inputs: SearchSources, hosts: ConnectedHosts | null): RunPlan {
  const { request } = inputs
  const sources = { ...inputs, request: { ...request, flags: { ...request.flags, ...changed } } }
  return onHosts(hosts, taskOf(sources), sources).task.plan
}

interface SearchContext extends Pick<TrialInputs, 'startMs' | 'onRows' | 'disturbances' | 'comparisons'> {
  readonly machineFindings: readonly MachineFinding[]
  readonly folder: string
  readonly session: Session
  readonly hosts: ConnectedHosts | null
}

async function search(
  task: RecommendTask,
  { folder, session, hosts, startMs, onRows, disturbances, comparisons, machineFindings }: SearchContext,
  caller: Caller,
): Promise<DecisionInputs> {
  const { progress, signal } = caller
  for (const fix of task.facts.mends) progress.note(appliedFixText(shortPath(session.flags.config ?? ''), fix))
  const hasRace = task.design?.triesSettings !== false
  const plan = hasRace ? task.plan : (task.design?.designs[0].plan ?? task.plan)
  noteState(plan, session.flags.keep === true, caller)
  noteLoading([plan], caller)
  const short = <Each extends { readonly where: string }>(each: Each): Each => ({
    ...each,
    where: shortPath(each.where),
  })
  const noted = { ...plan, remarks: plan.remarks.map(short), gaps: gapsOf(plan).map(short) }
  for (const text of startNotes(noted)) progress.note(text)
  if (hasRace && task.plan.warmupLimitMs !== undefined && scopeOf(task) === 'whole') {
    const each = task.method.servers === 'kept' ? 'The first trial of each configuration' : 'Each trial'
    const who =
      task.method.servers === 'warm-jvms' ? 'The first trial warms up the JVMs' : `${each} warms up the servers`
    progress.note(`${who} until they are steady, usually for 30 to 60 s. The budget includes this time.`)
  }
  const noteOthers = lateProgramsNote(machineFindings, caller)
  let rows: readonly RaceRow[] = []
  const shown = new TuningProgress(
    progress,
    metricName(task.objective.metric),
    task.budget,
    () => expectedAfterMs('trials', task, rows),
    task.isForProduction === true && task.method.capacityWithinMs !== null ? surveyMsOf(task.plan) : undefined,
  )
  let savedCount: number | null = null
  progress.show({ phase: 'preparing the trials', totalMs: null, opsPerSecond: null, isMinor: true })
  try {
    return await runTrials(task, {
      disk: new RealDisk(),
      folder,
      session,
      startMs,
      onRows: (all) => {
        rows = all
        shown.onRows(all)
        onRows(all)
      },
      disturbances,
      machineFindings,
      signal,
      calculate: (calculation) => interruptibly(calculation, signal),
      keep: session.flags.keep === true,
      ...(hosts === null ? {} : { hosts }),
      onStage: (stage) => shown.onStage(stage),
      onRecord: (record, isReplayed) => {
        shown.onRecord(record, isReplayed)
        if (!isReplayed && noteOthers(crowdingOf(record))) progress.note(BESIDE_PROGRAMS)
      },
      onProgress: (request, step) => shown.onProgress(request, step),
      onCalibration: (step) => shown.onCalibration(step),
      onDesign: (step) => {
        if (step.kind === 'compared') comparisons.push(step.compared)
        shown.onDesign(step)
      },
      onPricing: (step) => shown.onPricing(step),
      onLeftBehind: (error) => progress.note(error.message),
      onUnsaved: (error) => {
        savedCount ??= shown.trials
        progress.note(`Warning: further trials are not saved. ${errorText(error)}`)
      },
      onNewJvms: (text) => progress.note(text),
    })
  } catch (error) {
    const saved = savedText(savedCount)
    if (error instanceof ZktuneError && isUnreachableHost(error)) {
      const { code, where, what } = error
      const mend = `Repair the host. Then continue with: ${resumeCommand(folder)}`
      throw new ZktuneError(code, { where, what, mend, cause: error })
    }
    if (!signal.aborted && error instanceof Disturbed) {
      const remedy = error.event.kind === 'full-disk' ? 'Free space on this disk' : 'Remove the cause'
      throw new Disturbed(error.event, { mend: `${remedy}. Then continue with: ${resumeCommand(folder)}` })
    }
    if (!signal.aborted && error instanceof ZktuneError && error.code !== 'UsageConflict' && shown.trials > 0) {
      const { code, where, what } = error
      const mend = `${error.mend} ${saved} Continue with: ${resumeCommand(folder)}`
      throw new ZktuneError(code, { where, what, mend, cause: error })
    }
    if (!signal.aborted) throw error
    throw new ZktuneError('Interrupted', {
      where: 'zktune recommend',
      what:
        shown.trials === 0
          ? `interrupted before ${comparisons.length === 0 ? 'the first trial' : 'the advice'}`
          : `interrupted after ${shown.trials} trials${savedCount === null ? ', which are saved' : `. ${saved.slice(0, -1)}`}`,
      mend: `Continue with: ${resumeCommand(folder)}`,
      cause: error,
    })
  } finally {
    progress.end()
  }
}

/** @param count null: saving has never failed */
function savedText(count: number | null): string {
  if (count === null) return 'The finished trials are saved.'
  return count === 0 ? 'No trial is saved.' : `The journal ends after trial ${count}, because saving failed.`
}
