/** `zktune recommend --engine remote`: advice from rules and a measurement. The servers are neither restarted nor reconfigured. */
import { resolve } from 'node:path'

import { ZktuneError } from '../../base/kernel/errors.ts'
import { gather, throwProblems } from '../../base/kernel/problems.ts'
import type { Problem } from '../../base/kernel/problems.ts'
import { allMetrics } from '../../harness/measure/metric.ts'
import { RECORD_OVERHEAD_BYTES, writesOf } from '../../harness/measure/disk-probe.ts'
import { readAccessFlags } from '../../config/profile/remote-flags.ts'
import type { Plan } from '../../config/profile/plan.ts'
import type { InspectedWorkload, Inspection } from '../../report/config/inspect-document.ts'
import { planDocument } from '../../report/config/plan-document.ts'
import { heapAdvice } from '../../tools/recommend/heap-size.ts'
import { adviceDocument, afterAdvice, remoteAdviceFiles } from '../../report/recommend/remote-advice.ts'
import type { RemoteAdvice, RemoteMeasurement } from '../../report/recommend/remote-advice.ts'
import { connectionLimit, derivedSettings } from '../../tools/recommend/derived-settings.ts'
import type { DerivedFacts } from '../../tools/recommend/derived-settings.ts'
import { fixedStart } from '../../tools/recommend/fixed-start.ts'
import type { FixedStart } from '../../tools/recommend/fixed-start.ts'
import { findKnob } from '../../config/catalogue/catalogue.ts'
import { isJvmKey } from '../../config/profile/jvm-options.ts'
import { releaseText } from '../../config/catalogue/release.ts'
import type { Release } from '../../config/catalogue/release.ts'
import type { DeployedServer } from '../../config/deployment/deployment.ts'
import { ServerView } from '../../config/deployment/server-view.ts'
import { hideSecrets } from '../../config/zoocfg/secrets.ts'
import { readZooCfg } from '../../config/zoocfg/zoo-cfg.ts'
import { runPlan } from '../../library/plan/run-plan.ts'
import type { ExitCode } from '../shell/failure.ts'
import { EXIT } from '../shell/failure.ts'
import { askServers } from '../../library/config/inspected.ts'
import type { Inspected } from '../../library/config/inspected.ts'
import type { RecommendFlags } from '../../library/call/options.ts'
import { readPlan } from '../../library/plan/plan-source.ts'
import {
  lineOf,
  OUTPUT_DEFAULT,
  refuseUsed,
  writeRecommendation,
} from '../../library/recommend/recommendation-folder.ts'
import { releaseOf } from '../../library/plan/release-flag.ts'
import type { Shell } from '../shell/shell.ts'
import { averageWritesOf, withFirstLogDir } from '../../library/recommend/search-space-flags.ts'
import { terminalText } from '../../report/document/terminal.ts'

/** Flags that only a search uses. */
const OF_A_SEARCH: readonly (keyof RecommendFlags)[] = [
  'config',
  'servers',
  'knobs',
  'pin',
  'search',
  'allowUnsafe',
  'objective',
  'slo',
  'tolerate',
  'tree',
  'from',
  'watches',
  'idleSessions',
  'grow',
  'metricsPort',
  'budget',
  'resume',
  'keep',
  'heap',
  'zookeeperHome',
  'linkDelay',
  'linkJitter',
  'linkLoss',
  'dataDir',
  'logDir',
  'hosts',
]
/** Flags that only a measurement uses. */
const OF_A_MEASUREMENT: readonly (keyof RecommendFlags)[] = [
  'workload',
  'profile',
  'duration',
  'warmup',
  'sessions',
  'inFlight',
  'size',
  'generators',
  'seed',
  'chroot',
  'printConfig',
]

export async function adviseRemote(flags: RecommendFlags, shell: Shell): Promise<ExitCode> {
  const problems: Problem[] = problemsOf(flags)
  gather(problems, () => averageWritesOf(flags))
  const given = flags.zookeeperVersion === undefined ? null : releaseOf(flags.zookeeperVersion)
  const access = readAccessFlags(flags, problems)
  if (flags.allowRemoteWrites !== true) throwProblems(problems)
  const plan = flags.allowRemoteWrites === true ? readPlan(withFirstLogDir(flags), problems) : null
  if (plan !== null && flags.printConfig === true) {
    shell.print(
      flags.json === true ? `${JSON.stringify(plan, null, 2)}\n` : terminalText(planDocument(plan), shell.terminal),
    )
    return EXIT.done
  }
  const asGiven = flags.output ?? OUTPUT_DEFAULT
  const folder = resolve(asGiven)
  refuseUsed(folder, asGiven)
  const startedAt = new Date().toISOString()
  const inspected = await askServers(flags.connect ?? '', access, shell)
  const release = given ?? inspected.release ?? releaseOf(undefined)
  const reported = inspected.deployment?.servers[0] ?? null
  const start = reported === null ? null : fixedStart(reported.file, hideSecrets(reported.text.reveal()), release)
  const measured = plan === null ? null : await measure(plan, shell)
  const advice = adviceOf(flags, { startedAt, inspected, release, reported, start, plan, measured })
  writeRecommendation(folder, remoteAdviceFiles(advice, start?.text ?? null))
  shell.print(
    flags.json === true
      ? `${JSON.stringify({ folder, ...advice }, null, 2)}\n`
      : terminalText([adviceDocument(advice), afterAdvice(advice, folder)], shell.terminal),
  )
  return EXIT.done
}

function problemsOf(flags: RecommendFlags): Problem[] {
  const problems: Problem[] = []
  const problem = (where: string, what: string, mend: string): number =>
    problems.push({ code: 'UsageConflict', where, what, mend })
  const isGiven = (name: keyof RecommendFlags): boolean => flags[name] !== undefined && flags[name] !== false
  if ((flags.connect ?? '') === '')
    problem('--engine remote', '--connect is required', 'Add --connect host:port,host:port.')
  for (const name of OF_A_SEARCH.filter(isGiven)) {
    const what = 'this flag is for a search, which needs to restart the servers with other settings'
    problem(flagOf(name), what, 'Remove it, or use --engine apache or builtin.')
  }
  if (flags.allowRemoteWrites === true) return problems
  for (const name of OF_A_MEASUREMENT.filter(isGiven)) {
    const what = 'this flag is for a measurement, which writes test data to the ensemble and puts load on it'
    problem(flagOf(name), what, 'Add --allow-remote-writes, or remove the flag to get advice from rules only.')
  }
  return problems
}

function flagOf(name: string): string {
  return `--${name.replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`
}

async function measure(plan: Plan, shell: Shell): Promise<RemoteMeasurement> {
  const { result } = await runPlan(plan, { results: false }, {}, shell)
  if (result.partial) {
    const mend = 'Run the command again. No test data is left on the servers.'
    throw new ZktuneError('Interrupted', {
      where: 'zktune recommend',
      what: 'interrupted during the measurement',
      mend,
    })
  }
  return { workload: plan.workload.name, durationMs: plan.durationMs, metrics: allMetrics(result) }
}

interface Gathered {
  readonly startedAt: string
  readonly inspected: Inspected
  readonly release: Release
  readonly reported: DeployedServer | null
  readonly start: FixedStart | null
  readonly plan: Plan | null
  readonly measured: RemoteMeasurement | null
}

function adviceOf(flags: RecommendFlags, gathered: Gathered): RemoteAdvice {
  const { startedAt, inspected, release, reported, start, plan, measured } = gathered
  const { inspection } = inspected
  const { workload } = inspection
  const view = reported === null ? null : new ServerView(reported, release)
  const cures = inspected.incidents.flatMap(({ changes, title }) =>
    changes
      .filter(({ key }) => findKnob(key)?.inZooCfg !== false && !isJvmKey(key))
      .map(({ key, from, to }) => {
        return {
          key,
          from: from === null ? null : String(from),
          to: String(to),
          basis: 'computed',
          why: `for the incident "${title}"`,
        } as const
      }),
  )
  const ruled = start === null ? [] : derivedOf(start.text, inspection, plan, averageWritesOf(flags))
  const derived = [...cures, ...ruled].filter(
    ({ key }, index, all) => all.findIndex((each) => each.key === key) === index,
  )
  const isUnreported = ({ key }: { readonly key: string }): boolean => view?.setting(key).kind === 'unknown'
  return {
    schemaVersion: 1,
    command: 'recommend',
    engine: 'remote',
    startedAt,
    line: lineOf(flags, plan?.seed ?? null),
    connect: inspection.connect,
    zookeeperVersion: releaseText(release),
    servers: inspection.servers.map(({ endpoint, role, version }) => ({ endpoint, role, version })),
    settings: inspection.settings.filter(({ origin }) => origin === 'given' || origin === 'property'),
    incidents: inspected.incidents,
    releases: inspected.releases,
    findings: inspection.findings,
    mends: start?.fixes ?? [],
    derived: derived.filter((setting) => !isUnreported(setting)),
    unreported: derived.filter(isUnreported).map(({ key, why }) => ({ key, why })),
    heap: heapOf(workload),
    measured,
    configuredBy: reported?.file ?? null,
  }
}

/** From the counters of the servers. Settings that depend on the failover time are left out. */
function derivedOf(
  text: string,
  { servers, workload }: Inspection,
  plan: Plan | null,
  averageWrites: number | null,
): RemoteAdvice['derived'] {
  const { settings } = readZooCfg('reported', text)
  const server = { settings: [...settings].map(([key, { value }]) => ({ key, value })) }
  const uptimeMs = Math.max(0, ...servers.map((each) => each.uptimeMs ?? 0))
  // Each write is counted by every server that logs it.
  const counted = (workload?.writes ?? 0) / Math.max(1, servers.length)
  // The writes count from the start of a process, and the uptime from the last election.
  const isOnePeriod = (workload?.elections ?? 0) <= servers.length
  const reported = isOnePeriod && uptimeMs > 0 && counted > 0 ? (counted * 1_000) / uptimeMs : null
  const facts: DerivedFacts = {
    writesPerSecond: averageWrites ?? reported,
    writesFrom: averageWrites === null ? 'reported' : 'stated',
    bytesPerWrite:
      plan === null ? (workload?.meanZnodeBytes ?? 0) + RECORD_OVERHEAD_BYTES : writesOf(plan.workload).bytes,
    failoverMs: null,
  }
  const sessions = Math.max(workload?.sessions ?? 0, plan?.workload.sessions ?? 0)
  return [...connectionLimit(server, sessions), ...derivedSettings(server, facts)]
}

function heapOf(workload: InspectedWorkload | null): RemoteAdvice['heap'] {
  const { znodes = null, meanZnodeBytes = null } = workload ?? {}
  if (znodes === null || meanZnodeBytes === null) return null
  return heapAdvice({ znodes, valueBytes: Math.ceil(meanZnodeBytes) })
}
