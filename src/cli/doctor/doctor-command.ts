import { resolve } from 'node:path'
import { ZktuneError } from '../../base/kernel/errors.ts'
import { gather, throwProblems, type Problem } from '../../base/kernel/problems.ts'
import { KNOWN_RELEASES, releaseText } from '../../config/catalogue/release.ts'
import { STDIN } from '../../config/files/profile-files.ts'
import { UserFiles } from '../../config/files/user-files.ts'
import { readAccessFlags } from '../../config/profile/remote-flags.ts'
import { doctorDocument } from '../../report/doctor/doctor-document.ts'
import type { Document } from '../../report/document/document.ts'
import { htmlText } from '../../report/document/html.ts'
import { markdownText } from '../../report/document/markdown.ts'
import { terminalText } from '../../report/document/terminal.ts'
import { anonymized } from '../../tools/doctor/anonymize/anonymized.ts'
import { userNames } from '../../tools/doctor/anonymize/user-names.ts'
import { diagnose, reportedRelease } from '../../tools/doctor/diagnose.ts'
import type { Diagnosis } from '../../tools/doctor/diagnosis.ts'
import { readDataFiles } from '../../tools/doctor/input/data-files.ts'
import { IS_EMPTY, readInputs } from '../../tools/doctor/input/read-inputs.ts'
import { addRunningServers } from '../../tools/doctor/input/running-servers.ts'
import { checkData } from '../../tools/fsck/fsck.ts'
import { readingOf } from '../config/inspect-command.ts'
import { readServers } from '../../library/plan/read-servers.ts'
import { reportedFindings } from '../../library/config/lint-findings.ts'
import { refuseUsed, writeRecommendation } from '../../library/recommend/recommendation-folder.ts'
import type { DoctorDocument } from '../shell/documents.ts'
import { checkExports, writeExports } from '../shell/export-files.ts'
import { EXIT, type ExitCode } from '../shell/failure.ts'
import type { DoctorFlags } from '../../library/call/options.ts'
import { extensionOf } from '../shell/output-form.ts'
import { pageAssets } from '../../library/call/page-assets.ts'
import type { Shell } from '../shell/shell.ts'
import { fixStepsOf } from '../../library/doctor/fix-steps.ts'
import { productionFacts } from '../../library/doctor/production-facts.ts'

const EXIT_CODES = { healthy: EXIT.done, trouble: EXIT.failed, undecided: EXIT.undecided } as const

/** Names the causes of trouble in logs, metrics, configurations, data and running servers. It changes none of them. */
export async function doctor(given: readonly string[], flags: DoctorFlags, shell: Shell): Promise<ExitCode> {
  const { progress, signal } = shell
  const isPiped = given.length === 0 && flags.connect === undefined && !('isTTY' in shell.streams().input)
  const paths = isPiped ? [STDIN] : given
  const problems = usageProblems(paths, flags)
  const access = readAccessFlags(flags, problems)
  const reading = readingOf(flags, problems)
  checkExports(flags.export ?? [], ['.json', '.md', '.html'], problems)
  throwProblems(problems)
  if (flags.output !== undefined) refuseUsed(resolve(flags.output), flags.output)
  const onFile = (file: string): void => {
    if (progress.isInteractive) progress.show({ phase: `reading ${file}`, totalMs: null, opsPerSecond: null })
  }
  const inputs = await readInputs(paths, { stdin: () => shell.streams().input, signal, onFile })
  if (flags.connect !== undefined)
    addRunningServers(inputs, (await readServers(flags.connect, access, shell, reading)).running)
  const release = reportedRelease(inputs)
  const zookeeperVersion = release === null ? {} : { zookeeperVersion: releaseText(release) }
  const server = inputs.deployments[0]?.servers[0] ?? null
  const checkOptions = { onFile, server, release: isKnown(release) ? release : null }
  const data = await readDataFiles(
    inputs,
    (path, dataLogDir) => checkData({ path, dataLogDir, ...checkOptions }),
    onFile,
  )
  progress.end()
  const found = diagnose({
    inputs,
    data,
    production: productionFacts(inputs, data),
    lint: ({ servers, texts }) =>
      reportedFindings(servers, new UserFiles(texts?.reveal()), isKnown(release) ? zookeeperVersion : {}, shell)
        .findings,
  })
  refuseUnread(found, isPiped)
  const diagnosis = flags.anonymize === true ? anonymized(found, userNames(inputs)) : found
  const fixSteps = fixStepsOf(diagnosis, inputs, { paths, flags })
  const unsaved: Problem[] = []
  // The steps refer to the files of --output.
  const documentOf = (isShort: boolean): Document =>
    doctorDocument(diagnosis, { isShort, next: unsaved.length === 0 ? fixSteps.next : null, version: shell.version })
  const json: DoctorDocument = { schemaVersion: 1, command: 'doctor', ...diagnosis }
  const forms = {
    '.json': () => `${JSON.stringify(json, null, 2)}\n`,
    '.md': () => markdownText(documentOf(false)),
    '.html': () => htmlText(documentOf(false), pageAssets()),
  }
  if (flags.output !== undefined) {
    const reports = [
      ['DIAGNOSIS.md', '.md'],
      ['report.html', '.html'],
      ['result.json', '.json'],
    ] as const
    const { output } = flags
    const files = [...fixSteps.files, ...reports.map(([name, form]) => ({ name, text: forms[form]() }))]
    gather(unsaved, () => writeRecommendation(output, files, 'Free space, or name another folder.'))
  }
  const form = extensionOf(flags)
  shell.print(form === null || form === '.csv' ? terminalText(documentOf(true), shell.terminal) : forms[form]())
  writeExports(flags.export ?? [], forms, unsaved)
  return EXIT_CODES[diagnosis.verdict]
}

function isKnown(release: ReturnType<typeof reportedRelease>): boolean {
  return release !== null && KNOWN_RELEASES.includes(releaseText(release))
}

function usageProblems(paths: readonly string[], flags: DoctorFlags): Problem[] {
  const problems: Problem[] = []
  const problem = (where: string, what: string, mend: string): number =>
    problems.push({ code: 'UsageConflict', where, what, mend })
  if (paths.length === 0 && flags.connect === undefined) problem('zktune doctor', 'there is nothing to read', USAGE)
  if (flags.output !== undefined && flags.anonymize === true)
    problem(
      '--anonymize',
      'the files of --output have your real names',
      'Run the command twice, with one of the two flags each.',
    )
  const { tls, tlsCa, tlsCert, tlsKey, tlsPassphraseFile, adminPort, metricsPort, tlsVerifyHost } = flags
  const isOfServers =
    tlsVerifyHost === false ||
    [tls, tlsCa, tlsCert, tlsKey, tlsPassphraseFile, adminPort, metricsPort].some((flag) => flag !== undefined)
  if (isOfServers && flags.connect === undefined)
    problem(
      'zktune doctor',
      'the flags for TLS and ports have an effect only with --connect',
      'Add --connect host:port,host:port.',
    )
  return problems
}

const USAGE = 'Name logs, saved metrics, a zoo.cfg or a data folder, or add --connect host:port.'

/** "No problem found" must not stand for "nothing was read". */
function refuseUnread({ inputs }: Diagnosis, isPiped: boolean): void {
  if (inputs.some(({ kind }) => kind !== 'unknown')) return
  const [first] = inputs
  const others = inputs.length > 1 ? `; none of the ${inputs.length} inputs can be used` : ''
  const where = isPiped || first === undefined ? 'zktune doctor' : first.file
  const what =
    first === undefined || (isPiped && first.problem === IS_EMPTY)
      ? 'there is nothing to read'
      : `${first.problem}${others}`
  throw new ZktuneError('BadConfigValue', { where, what, mend: USAGE })
}
