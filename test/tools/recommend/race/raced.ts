/** A whole recommendation for a file, with invented trials. */
import { readFileSync, rmSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { onTestFinished } from 'vitest'
import { OutputFolder } from '../../../../src/base/io/output-folder.ts'
import type { Disk } from '../../../../src/base/kernel/ports.ts'
import { Prng } from '../../../../src/base/kernel/prng.ts'
import type { BottleneckCause } from '../../../../src/harness/measure/result/bench-result.ts'
import type { CostResult } from '../../../../src/harness/measure/costs/cost-metrics.ts'
import type { Caller } from '../../../../src/library/call/caller.ts'
import type { RecommendFlags } from '../../../../src/library/call/options.ts'
import { readFacts } from '../../../../src/library/recommend/read-facts.ts'
import { readRequest } from '../../../../src/library/recommend/recommend-request.ts'
import { preparedResult, writeResult } from '../../../../src/library/recommend/recommendation-output.ts'
import { withHiddenCost } from '../../../../src/tools/recommend/candidates/consent.ts'
import { onOwnServers } from '../synthetic.ts'
import { taskOf, withCandidates } from '../../../../src/library/recommend/search-task.ts'
import { publishedTrials } from '../../../../src/report/recommend/published/publish.ts'
import { signsOf } from '../../../../src/tools/experiment/trial-signs.ts'
import { concluded } from '../../../../src/tools/recommend/decision/conclusion.ts'
import { propose } from '../../../../src/tools/recommend/decision/fact-proposals.ts'
import { listedChanges } from '../../../../src/tools/recommend/decision/proposal.ts'
import type { MeasuredRecommendation } from '../../../../src/tools/recommend/decision/recommendation.ts'
import { runTrials } from '../../../../src/tools/recommend/run/run-trials.ts'
import { withRepairs } from '../../../../src/tools/recommend/run/trial-stages.ts'
import { normal } from '../../../../src/tools/recommend/search/coded-space.ts'
import { isAtObjective } from '../../../../src/tools/recommend/trials/ensemble-trials.ts'
import type { Cause, LoggedTrial } from '../../../../src/tools/recommend/trials/logged-trial.ts'
import type { RunTrial } from '../../../../src/tools/recommend/trials/trial-log.ts'
import { measured } from '../../../harness/trial/simulated-trial.ts'
import { NEXT } from '../../../report/recommend/recommendation-example.ts'
import { writtenFiles } from '../../../report/recommend/written-files.ts'
import { ManualDisk } from '../../../support/manual-disk.ts'
import { screenText } from '../recommended.ts'
import { temporaryFolder } from '../../../support/temporary-folder.ts'

const FILE = `tickTime=2000
initLimit=10
syncLimit=5
dataDir=/srv/zk
clientPort=2181
autopurge.purgeInterval=1
${[1, 2, 3].map((id) => `server.${id}=zk${id}:2888:3888\n`).join('')}`

/** With this question, no-worker-pools stands for each change for speed that needs `--accept`. */
const SLOW_READS = { cost: 'a slow read delays the other requests', question: 'Can your clients wait for it?' }

/** Factors of the speed, above 1 for faster, by line of zoo.cfg. */
export type Effects = Readonly<Record<string, readonly [full: number, write?: number, others?: Others]>>

/** Factors of the speed too, and the share of stale reads after `sync`. */
type Others = Partial<Record<'read' | 'tail' | 'notification' | 'stale', number>>

interface Servers {
  readonly effects?: Effects | ((request: Parameters<RunTrial>[0], lines: readonly string[]) => Effects | 'fails')
  /** The deviation of one trial, as a logarithm. */
  readonly noise?: number
  readonly cause?: BottleneckCause
  /** Replaces `cause`. */
  readonly bottleneck?: Cause
  readonly gcShare?: number
  /** The time of a write within the servers, without any effect. Absent: the trials do not report it. */
  readonly inServerUs?: number
  /** The costs of servers with these lines. A trial has those that it asks for. */
  readonly costsOf?: (lines: readonly string[]) => readonly CostResult[]
  readonly seed?: number
  /** The duration of each trial. */
  readonly tookMs?: number
  /** The number of the trial in which zktune is killed. */
  readonly diesIn?: number
  /** It holds the journal. Default: a new one. */
  readonly disk?: Disk
}

const inServer = (us: number) => ({ 'write.inServer': us, 'write.mean': us, 'stage.logWait': us })

/** @param own further lines of the file @param isForApache the file, also if the built-in engine measures it @returns runs the recommendation */
export async function racing(own: readonly string[], flags: RecommendFlags = {}, isForApache = false) {
  const folder = temporaryFolder('zktune-race')
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const config = join(folder, 'zoo.cfg')
  writeFileSync(config, `${FILE}${own.join('\n')}\n`)
  const { signal } = new AbortController()
  const progress = { note: () => undefined, show: () => undefined, end: () => undefined }
  const caller = { signal, environment: {}, version: 'test', settings: [], progress } as unknown as Caller
  const request = readRequest({ config, ...flags }, caller)
  const facts = await readFacts(request, caller)
  const host = {
    cores: 2,
    memoryBytes: 2 ** 34,
    roomBytes: null,
    cgroup: { cores: null, memoryBytes: null },
    disks: [],
  }
  const proposals = propose(facts)
  // Only the race of single settings runs here, so it also gets the changes that the comparison of the whole file would judge.
  const planned = { ...taskOf({ request, facts, proposals }, host).task, proposals, comparesFiles: false }
  const whole = withCandidates({ ...planned, plan: isForApache ? planned.plan : onOwnServers(planned.plan) }, request)
  const candidates = (whole.candidates ?? []).map((each) =>
    each.name === 'no-worker-pools' ? withHiddenCost(each, SLOW_READS) : each,
  )
  const task: typeof whole = { ...whole, candidates }

  const race = async ({
    effects = {},
    noise = 0.005,
    cause = 'all-cores',
    bottleneck = { cause, setting: null },
    seed = 1,
    tookMs = 5_000,
    gcShare,
    inServerUs,
    costsOf = () => [],
    diesIn,
    disk = new ManualDisk(),
  }: Servers = {}) => {
    const run: RunTrial = (trial) => {
      const { configuration, check, number } = trial
      if (number === diesIn) return Promise.reject(new Error('killed'))
      const values = {
        ...Object.fromEntries(withRepairs(task.plan, task).settings.map(({ key, value }) => [key, value])),
        ...Object.fromEntries(configuration),
        ...check?.alternative?.settings,
        ...check?.known?.settings,
      }
      const lines = Object.entries(values).map((entry) => entry.join('='))
      const factors = typeof effects === 'function' ? effects(trial, lines) : effects
      const ended = (outcome: LoggedTrial['outcome'], signs?: LoggedTrial['signs']) =>
        Promise.resolve({ outcome, ...(signs && { signs }), startedAt: '2026-11-23T00:00:00Z', tookMs })
      if (factors === 'fails') return ended({ kind: 'failed', why: 'crashed', what: 'a server exited', metrics: null })
      const isOrdinary = check?.load === 'ordinary'
      const speed = lines.reduce((all, line) => all * (factors[line]?.[isOrdinary ? 1 : 0] ?? 1), 1)
      const prng = new Prng(seed).fork(`noise ${number}`)
      const seen = (value: number) => value * Math.exp(noise * normal(prng))
      const other = (name: keyof Others) => lines.reduce((all, line) => all * (factors[line]?.[2]?.[name] ?? 1), 1)
      const tailUs = (12_000 / other('tail')) * Math.exp(3 * noise * normal(prng.fork('tail')))
      const costs = costsOf(lines).filter(({ metric }) => check?.known?.costs.includes(metric))
      const metrics = {
        ...Object.fromEntries(costs.map(({ metric, value }) => [metric, seen(value ?? 0)])),
        'all.opsPerSecond': isOrdinary ? 200 : seen(10_000 * speed),
        'write.p50': seen((isOrdinary ? 3_000 : 30_000) / speed),
        'read.p50': seen(500 / other('read')),
        'watch.p50': seen(1_000 / other('notification')),
        'all.p99': tailUs,
        ...(inServerUs !== undefined && inServer(seen(inServerUs / speed))),
      }
      const limit = task.constraints.find(({ figure }) => figure === 'p99')
      if (isAtObjective(trial) && limit !== undefined && tailUs > limit.limit)
        return ended({ kind: 'failed', why: 'broke-constraint', what: `${limit.text} is not met`, metrics })
      const stale = 75 * Math.max(...lines.map((line) => factors[line]?.[2]?.stale ?? 0))
      const signs = {
        ...signsOf(measured(metrics)),
        ...(!isOrdinary && { answers: { syncOnLeader: { checked: 75, stale } } }),
      }
      return ended(
        {
          kind: 'measured',
          metrics,
          steady: true,
          bottleneck,
          ...(gcShare !== undefined && { gcShare }),
          ...(costs.length > 0 && { costs }),
        },
        signs,
      )
    }
    const inputs = await runTrials(
      { ...task, seed },
      { disk, folder: '/advice', session: {}, signal, keep: false, run },
    )
    const recommendation = concluded(inputs) as MeasuredRecommendation
    return {
      recommendation,
      made: listedChanges(recommendation)
        .map(({ key, to }) => (to === null ? `remove ${key}` : `${key}=${to}`))
        .sort(),
      offered: recommendation.proposals
        .filter(({ decision, position }) => decision === 'offered' && position !== 'not-worth-it')
        .map(({ name }) => name),
      get json() {
        return publishedTrials(recommendation)
      },
      get files() {
        return writtenFiles(recommendation, `${FILE}${own.join('\n')}\n`)
      },
      get page() {
        return this.files.get('RECOMMENDATION.md') ?? ''
      },
      get file() {
        const folder = temporaryFolder('zktune-race')
        onTestFinished(() => rmSync(folder, { recursive: true }))
        using output = new OutputFolder(folder)
        writeResult(preparedResult(recommendation, facts), output, NEXT)
        return readFileSync(join(folder, basename(request.flags.config ?? '')), 'latin1')
      },
      get screen() {
        return screenText(recommendation)
      },
    }
  }
  return Object.assign(race, { task })
}

export const APACHE = { engine: 'apache' }
export const NO_WORKERS = 'commitProcessor.numWorkerThreads=0'

type Run = Awaited<ReturnType<typeof racing>>

export async function raced(own: readonly string[], servers: Parameters<Run>[0], flags: RecommendFlags = {}) {
  return await (
    await racing(own, flags)
  )(servers)
}

/** @returns the results for the seeds from 1 */
export async function manyRuns(run: Run, servers: Parameters<Run>[0], runs: number) {
  const all = []
  for (let seed = 1; seed <= runs; seed++) all.push(await run({ ...servers, seed }))
  return all
}
