/** `inspect --access`. */
import { untilAborted } from '../../base/io/until-aborted.ts'
import { throwProblems, type Problem } from '../../base/kernel/problems.ts'
import { isClusterAddress } from '../../config/formats/cluster-address.ts'
import { adminPortsAt } from '../../harness/ensemble/remote/admin-ports.ts'
import { readAccessFlags } from '../../plan/profiles/remote-flags.ts'
import { readAccess } from '../../harness/ensemble/remote/remote-access.ts'
import { reportsOf, type AskOptions, type ServerReport } from '../../harness/ensemble/remote/server-report.ts'
import { Forwards } from '../../harness/kubernetes/forwards.ts'
import type { AccessAnswers, AccessQuestion, AccessReport } from '../../tools/access/access-answer.ts'
import { certificateDates, hasCertificates } from '../../tools/access/certificate-dates.ts'
import { openZnodes } from '../../tools/access/open-znodes.ts'
import { plainClients } from '../../tools/access/plain-clients.ts'
import { checkFiles, usesFiles } from '../../tools/access/server-files.ts'
import { askAsStranger } from '../../tools/access/stranger.ts'
import { withoutDefaults, type Caller } from '../call/caller.ts'
import type { InspectFlags } from '../call/options.ts'
import { declaredPorts, ensembleAt, noForward, podReports } from '../plan/cluster-source.ts'
import { withNamedServers } from '../plan/named-servers.ts'
import { accessInputs } from './access-inputs.ts'
import { unusedFlags } from './inspect-stop.ts'

const QUESTIONS: readonly AccessQuestion[] = ['clients', 'stranger', 'znodes', 'certificates', 'files']
const TIMEOUT_MS = 5_000

/** @throws InvalidInput; ZktuneError for a file that cannot be read */
export async function inspectAccess(given: InspectFlags, caller: Caller): Promise<AccessReport> {
  const flags = withNamedServers(given, caller)
  const question = QUESTIONS.find((each) => each === flags.access) ?? null
  const problems = usageProblems(flags, withoutDefaults(flags, caller.settings), question)
  const access = readAccessFlags(flags, problems)
  throwProblems(problems)
  const inputs = accessInputs(flags.from ?? [])
  const connect = question === 'files' || question === 'znodes' ? '' : (flags.connect ?? '')
  const ask = {
    tls: readAccess({ ...access, authFile: null, saslFile: null }).tls,
    timeoutMs: TIMEOUT_MS,
    ...(connect === '' ? { adminPort: access.adminPort } : adminPortsAt(connect, access)),
  }
  const asked = withReports(connect, ask, caller, (reports, routed) =>
    answer(question, { ...inputs, caller }, reports, routed),
  )
  const report = await untilAborted(asked, caller.signal)
  if (report === null) throw caller.signal.reason
  return report
}

async function withReports(
  connect: string,
  ask: AskOptions,
  caller: Caller,
  use: (reports: readonly ServerReport[], ask: AskOptions) => Promise<AccessReport>,
): Promise<AccessReport> {
  if (!isClusterAddress(connect)) return await use(connect === '' ? [] : await reportsOf(connect, ask), ask)
  const ensemble = await ensembleAt(connect, caller)
  using forwards = new Forwards(ensemble)
  const routed = { ...ask, ...declaredPorts(ensemble, ask), route: forwards.route }
  const { reports, gaps } = await podReports(ensemble, forwards, routed)
  if (gaps[0] !== undefined) throw noForward(connect, gaps[0])
  return await use(reports, routed)
}

async function answer(
  question: AccessQuestion | null,
  { views, data, jaas, caller }: ReturnType<typeof accessInputs> & { readonly caller: Caller },
  reports: readonly ServerReport[],
  ask: AskOptions,
): Promise<AccessReport> {
  const hasInputs: Record<AccessQuestion, boolean> = {
    // Clients without TLS are a fault only before the plain port closes.
    clients: false,
    stranger: reports.length > 0,
    znodes: data.length > 0,
    certificates: hasCertificates(reports, ask, views),
    files: views.some(usesFiles),
  }
  const decidedBy = question === null ? QUESTIONS.filter((each) => hasInputs[each]) : [question]
  const asks = (each: AccessQuestion): boolean => (question ?? each) === each
  const skipsAcls = [
    ...views.map((view) => view.written('skipACL')),
    ...reports.map(({ properties }) => properties?.get('zookeeper.skipACL')),
  ].includes('yes')
  // The clients come first, because the stranger opens a session.
  const answers: AccessAnswers = {
    ...(asks('clients') && { clients: await plainClients(reports, ask) }),
    ...(asks('stranger') && { stranger: await askAsStranger(reports, ask, views) }),
    ...(asks('znodes') && { znodes: await openZnodes(data, skipsAcls) }),
    ...(asks('certificates') && { certificates: await certificateDates(reports, ask, views) }),
    ...(decidedBy.includes('files') && { files: await checkFiles(views, jaas, caller) }),
  }
  const verdicts = decidedBy.map((each) => answers[each]?.verdict)
  const whole = verdicts.length > 0 && verdicts.every((each) => each === 'good') ? 'good' : 'unknown'
  return { verdict: verdicts.includes('bad') ? 'bad' : whole, decidedBy, ...answers }
}

function usageProblems(
  { access, connect = '', from = [] }: InspectFlags,
  typed: Partial<InspectFlags>,
  question: AccessQuestion | null,
): Problem[] {
  const { canStop, serving, wait, authFile, saslFile } = typed
  const others = {
    '--can-stop': canStop,
    '--serving': serving,
    '--wait': wait,
    '--auth-file': authFile,
    '--sasl-file': saslFile,
  }
  const problems = unusedFlags('--access', typed, others)
  const refuse = (what: string, mend: string): number =>
    problems.push({ code: 'UsageConflict', where: '--access', what, mend })
  if (access !== true && question === null)
    refuse(`unknown question "${access}"`, `Use one of ${QUESTIONS.join(', ')}, or none.`)
  if (connect === '' && from.length === 0)
    refuse('--from is required', 'Specify the servers, a data folder or a zoo.cfg.')
  return problems
}
