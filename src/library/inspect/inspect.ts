import { checkOutputFile, writeOutputFile } from '../../base/io/output-file.ts'
import { gather, throwProblems } from '../../base/kernel/problems.ts'
import type { Problem } from '../../base/kernel/problems.ts'
import { parseDurationMs } from '../../base/kernel/quantity.ts'
import { commandLine, pathArgument, type Flags } from '../../base/text/command-line.ts'
import { STDIN } from '../../files/profile-files.ts'
import type { ClientLoad } from '../../config/production/client-load.ts'
import type { ExplainedLatency } from '../../config/production/latency/cause.ts'
import type { Production } from '../../config/production/production.ts'
import { recordText } from '../../config/production/record-file.ts'
import { accessFlagsOf, readAccessFlags } from '../../plan/profiles/remote-flags.ts'
import { paragraph, type Document } from '../../report/document/document.ts'
import { countedProfile, countedSummary } from '../../report/workload/counted-workload-text.ts'
import { explainedLatency } from '../../tools/doctor/explained-latency.ts'
import { clientFacts } from '../../tools/production/clients/client-facts.ts'
import { withLoadSources } from '../../tools/production/clients/load-sources.ts'
import { rankLoad } from '../../tools/production/clients/rank-load.ts'
import { asAddresses, withNamedServers } from '../plan/named-servers.ts'
import { metricsPortOf, observeProduction } from '../plan/production-source.ts'
import type { ReadingOptions } from '../plan/read-servers.ts'
import { profileNameFor, saveProfile } from '../call/new-profile.ts'
import type { InspectFlags } from '../call/options.ts'
import { countedWorkload } from './counted-workload.ts'
import { saveHardware } from './inspected-hardware.ts'
import { askServers, type Inspected } from '../config/inspected.ts'
import type { Caller } from '../call/caller.ts'

const DURATION_DEFAULT_MS = 10_000
const DURATION_MS_MAX = 24 * 3_600_000

interface InspectedProduction {
  /** Null without running servers. */
  readonly inspected: Inspected | null
  readonly production: Production
  readonly latency: ExplainedLatency | null
  readonly top: ClientLoad
  /** The user has asked for the record, not only for the state of the servers. */
  readonly isRecordAsked: boolean
  readonly nextCommand: string | null
  /** Writes the files of the flags and returns a summary of each. Call it after the result is printed. Null: no files. */
  readonly save: (() => Document[]) | null
}

/** Queries running servers, without a session and without writes, and makes the record of production. */
export async function inspect(typed: InspectFlags, caller: Caller): Promise<InspectedProduction> {
  const flags = withNamedServers(typed, caller)
  const problems = usageProblems(flags)
  const access = readAccessFlags(flags, problems)
  const reading = readingOf(flags, problems)
  throwProblems(problems)
  const { connect = '' } = flags
  const inspected = connect === '' ? null : await askServers(connect, access, caller, reading)
  const live = inspected === null ? {} : { live: inspected.inputs.answers }
  const { production, read } = await observeProduction(flags, caller, { command: 'inspect', ...live })
  if (production === null) throw new TypeError('there are servers or inputs, so there is a record')
  const inputs = [read?.inputs ?? [], inspected?.inputs ?? []].flat()
  const clients = clientFacts(
    {
      answers: inputs.flatMap(({ answers }) => answers),
      connections: inputs.flatMap(({ connections }) => connections),
    },
    read?.data.sizes ?? [],
  )
  const isSaving = (flags.save ?? flags.saveWorkload ?? flags.saveHardware) !== undefined
  return {
    inspected,
    production,
    latency: withLoadSources(
      explainedLatency(production, inspected?.deployment ? [inspected.deployment] : []),
      clients,
    ),
    top: rankLoad(clients),
    isRecordAsked: flags.save !== undefined || flags.from !== undefined,
    nextCommand: nextCommand(flags, production, inspected),
    save: isSaving ? () => save(flags, production, inspected, caller) : null,
  }
}

function readingOf(flags: InspectFlags, problems: Problem[]): ReadingOptions {
  const { duration } = flags
  const durationLimits = { where: '--duration', min: 1_000, max: DURATION_MS_MAX }
  const overMs = duration === undefined ? null : gather(problems, () => parseDurationMs(duration, durationLimits))
  return {
    metricsPort: metricsPortOf(flags, problems),
    awaitsWrites: overMs === null,
    ...((flags.save ?? flags.saveWorkload) === undefined ? {} : { overMs: overMs ?? DURATION_DEFAULT_MS }),
  }
}

function usageProblems(flags: InspectFlags): Problem[] {
  const problems: Problem[] = []
  const refuse = (where: string, what: string, mend: string): void =>
    void problems.push({ code: 'UsageConflict', where, what, mend })
  const { connect = '', from, save: file, saveWorkload, saveHardware: hardware, duration } = flags
  const addServers = 'Add --from host:port,host:port.'
  if (connect === '' && from === undefined) refuse('zktune inspect', '--from is required', addServers)
  if (connect === '' && from !== undefined) {
    const ofServers = { '--save-workload': saveWorkload, '--save-hardware': hardware, '--duration': duration }
    for (const [flag, value] of Object.entries(ofServers))
      if (value !== undefined) refuse(flag, 'this flag needs running servers in --from', addServers)
  } else if ((file ?? saveWorkload) === undefined && duration !== undefined) {
    refuse(
      '--duration',
      'this flag has an effect only with --save or --save-workload',
      'Add one of them, or remove it.',
    )
  }
  if (file !== undefined) gather(problems, () => checkOutputFile(file, { where: `--save ${file}`, isNew: true }))
  if (saveWorkload !== undefined) gather(problems, () => profileNameFor(saveWorkload, '--save-workload'))
  if (hardware !== undefined) gather(problems, () => profileNameFor(hardware, '--save-hardware'))
  return problems
}

function save(flags: InspectFlags, production: Production, inspected: Inspected | null, caller: Caller): Document[] {
  const { save: file, saveWorkload, saveHardware: hardware } = flags
  const summaries: Document[] = []
  if (file !== undefined) {
    writeOutputFile(file, recordText(production), { where: `--save ${file}`, isNew: true })
    summaries.push(
      paragraph(`${file} contains the production metrics. It includes no znode names, values or settings.`),
    )
  }
  if (inspected !== null && saveWorkload !== undefined) {
    const workload = countedWorkload(inspected.inspection.connect, production, inspected.readings)
    const name = profileNameFor(saveWorkload, '--save-workload')
    saveProfile(saveWorkload, countedProfile(workload, name), caller, '--save-workload')
    summaries.push(countedSummary(workload, saveWorkload))
  }
  if (inspected !== null && hardware !== undefined) summaries.push(saveHardware(hardware, inspected, caller))
  return summaries
}

/** A benchmark on test servers like these. The record tells their release, their number and their state. */
function nextCommand(flags: InspectFlags, production: Production, inspected: Inspected | null): string | null {
  const { connect = '', from = [], save: file, saveWorkload, saveHardware: hardware, metricsPort } = flags
  if (file === undefined && from.includes(STDIN)) return null
  const versions = inspected?.inspection.servers.map(({ version }) => version ?? '') ?? []
  const isBuiltin = production.snapshot?.format === 'builtin' || versions.some((version) => version.includes('-zktune'))
  const access: Flags = file === undefined ? { ...accessFlagsOf(flags), '--metrics-port': metricsPort } : {}
  const inputs = file === undefined ? [asAddresses(connect), ...from] : [file, production.snapshot?.file ?? '']
  return commandLine('zktune bench', [], {
    '--engine': isBuiltin ? null : 'apache',
    '--from': inputs.filter((input) => input !== ''),
    ...access,
    '--workload': saveWorkload && pathArgument(saveWorkload),
    '--profile': hardware && pathArgument(hardware),
  })
}
