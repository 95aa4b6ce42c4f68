import { checkOutputFile, writeOutputFile } from '../../base/io/output-file.ts'
import { gather, throwProblems } from '../../base/kernel/problems.ts'
import type { Problem } from '../../base/kernel/problems.ts'
import { parseDurationMs } from '../../base/kernel/quantity.ts'
import { commandLine, pathArgument, type Flags } from '../../base/text/command-line.ts'
import { STDIN } from '../../config/files/profile-files.ts'
import { factsIn } from '../../config/production/merge.ts'
import type { Production } from '../../config/production/production.ts'
import { recordText } from '../../config/production/record-file.ts'
import { accessFlagsOf, readAccessFlags } from '../../config/profile/remote-flags.ts'
import { INSPECTED_PERIODS, inspectDocument } from '../../report/config/inspect-document.ts'
import { productionDocument } from '../../report/config/production-document.ts'
import { releaseNoticeDocument } from '../../report/config/release-document.ts'
import { incidentBlocks } from '../../report/doctor/incident-blocks.ts'
import { commandAfter, paragraph, type Document } from '../../report/document/document.ts'
import { terminalText } from '../../report/document/terminal.ts'
import { countedProfile, countedSummary } from '../../report/workload/counted-workload-text.ts'
import { metricsPortOf, readProduction } from '../../library/plan/production-source.ts'
import type { ReadingOptions } from '../../library/plan/read-servers.ts'
import { EXIT, type ExitCode } from '../shell/failure.ts'
import { profileNameFor, saveProfile } from '../../library/call/new-profile.ts'
import type { InspectFlags } from '../../library/call/options.ts'
import { documentOf } from '../shell/output-form.ts'
import type { Shell } from '../shell/shell.ts'
import { countedWorkload } from '../../library/inspect/counted-workload.ts'
import { saveHardware } from '../../library/inspect/inspected-hardware.ts'
import { askServers, type Inspected } from '../../library/config/inspected.ts'

const DURATION_DEFAULT_MS = 10_000
const DURATION_MS_MAX = 24 * 3_600_000

/** Queries running servers, without a session and without writes, and makes the record of production. */
export async function inspect(flags: InspectFlags, shell: Shell): Promise<ExitCode> {
  const problems = usageProblems(flags)
  const access = readAccessFlags(flags, problems)
  const reading = readingOf(flags, problems)
  throwProblems(problems)
  const { connect = '' } = flags
  const inspected = connect === '' ? null : await askServers(connect, access, shell, reading)
  const live = inspected === null ? {} : { live: inspected.inputs.answers }
  const production = await readProduction(flags, shell, { command: 'inspect', ...live })
  if (production === null) throw new TypeError('there are servers or inputs, so there is a record')
  const isSaving = (flags.save ?? flags.saveWorkload ?? flags.saveHardware) !== undefined
  const command = nextCommand(flags, production, inspected)
  const next = command === null ? null : commandAfter('Next:', command)
  const showsRecord = flags.save !== undefined || flags.from !== undefined
  const record = showsRecord ? productionDocument(production) : null
  if (flags.json === true) shell.print(documentOf('inspect', { ...jsonOf(inspected), production: factsIn(production) }))
  else shell.print(terminalText([inspected && documentFor(inspected), record, isSaving ? null : next], shell.terminal))
  if (!isSaving) return EXIT.done
  const summary = terminalText([...save(flags, production, inspected, shell), next], shell.terminal)
  if (flags.json === true) shell.progress.note(summary.trimEnd())
  else shell.print(`\n${summary}`)
  return EXIT.done
}

export function readingOf(flags: InspectFlags, problems: Problem[]): ReadingOptions {
  const { duration } = flags
  const durationLimits = { where: '--duration', min: 1_000, max: DURATION_MS_MAX }
  const overMs = duration === undefined ? null : gather(problems, () => parseDurationMs(duration, durationLimits))
  return {
    metricsPort: metricsPortOf(flags, problems),
    ...((flags.save ?? flags.saveWorkload) === undefined ? {} : { overMs: overMs ?? DURATION_DEFAULT_MS }),
  }
}

function usageProblems(flags: InspectFlags): Problem[] {
  const problems: Problem[] = []
  const refuse = (where: string, what: string, mend: string): void =>
    void problems.push({ code: 'UsageConflict', where, what, mend })
  const { connect = '', from, save: file, saveWorkload, saveHardware: hardware, duration } = flags
  const addConnect = 'Add --connect host:port,host:port.'
  if (connect === '' && from === undefined) refuse('zktune inspect', '--connect is required', addConnect)
  if (connect === '' && from !== undefined) {
    const ofServers = { '--save-workload': saveWorkload, '--save-hardware': hardware, '--duration': duration }
    for (const [flag, value] of Object.entries(ofServers))
      if (value !== undefined) refuse(flag, 'this flag needs running servers in --connect', addConnect)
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

function jsonOf(inspected: Inspected | null): object {
  if (inspected === null) return {}
  const { inspection, incidents, releases } = inspected
  return { ...inspection, incidents, releases, periods: INSPECTED_PERIODS }
}

function documentFor({ inspection, incidents, releases }: Inspected): Document {
  return [inspectDocument(inspection, incidentBlocks(incidents)), releases.map(releaseNoticeDocument)]
}

/** @returns a summary of each file */
function save(flags: InspectFlags, production: Production, inspected: Inspected | null, shell: Shell): Document[] {
  const { save: file, saveWorkload, saveHardware: hardware } = flags
  const summaries: Document[] = []
  if (file !== undefined) {
    writeOutputFile(file, recordText(production), { where: `--save ${file}`, isNew: true })
    summaries.push(
      paragraph(`${file} is the record of production. It has no name or value of a znode, and no setting.`),
    )
  }
  if (inspected !== null && saveWorkload !== undefined) {
    const workload = countedWorkload(inspected.inspection.connect, inspected.readings)
    const name = profileNameFor(saveWorkload, '--save-workload')
    saveProfile(saveWorkload, countedProfile(workload, name), shell, '--save-workload')
    summaries.push(countedSummary(workload, saveWorkload))
  }
  if (inspected !== null && hardware !== undefined) summaries.push(saveHardware(hardware, inspected, shell))
  return summaries
}

/** A benchmark on test servers like these. The record tells their release, their number and their state. */
function nextCommand(flags: InspectFlags, production: Production, inspected: Inspected | null): string | null {
  const { connect = '', from = [], save: file, saveWorkload, saveHardware: hardware, metricsPort } = flags
  if (file === undefined && from.includes(STDIN)) return null
  const versions = inspected?.inspection.servers.map(({ version }) => version ?? '') ?? []
  const isBuiltin = production.snapshot?.format === 'builtin' || versions.some((version) => version.includes('-zktune'))
  const access: Flags = file === undefined ? { ...accessFlagsOf(flags), '--metrics-port': metricsPort } : {}
  const inputs = file === undefined ? [connect, ...from] : [file, production.snapshot?.file ?? '']
  return commandLine('zktune bench', [], {
    '--engine': isBuiltin ? null : 'apache',
    '--from': inputs.filter((input) => input !== ''),
    ...access,
    '--workload': saveWorkload && pathArgument(saveWorkload),
    '--profile': hardware && pathArgument(hardware),
  })
}
