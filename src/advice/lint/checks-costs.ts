/** Rules about the costly features and known bugs that `doctor` and the trials of `recommend` know. */
import { MIB } from '../../base/kernel/units.ts'
import { coresText, grouped, sizeText } from '../../base/text/numbers.ts'
import { ignoredBy } from '../../config/catalogue/known-since.ts'
import { lacksFix, versionText } from '../../config/catalogue/release.ts'
import { cpuLimitOf } from '../../config/deployment/cpu-limit.ts'
import type { Facts } from '../../config/production/production.ts'
import { fixedReleasesOf } from '../releases/known-bugs.ts'
import { treeIn } from '../sizing/demand.ts'
import { type Checks, inFile, onKey, onWord } from './check.ts'
import type { LintFinding } from './lint-rule.ts'
import { COST_RULES } from './texts/costs.ts'

const PROVIDER = 'metricsProvider.className'
const QUEUE = { key: 'metricsProvider.maxQueueSize', harmlessSize: 100_000 }
/** Below these sizes, neither the collector nor gzip takes long. */
const SMALL_HEAP_BYTES = 2_048 * MIB
const SMALL_DATA_BYTES = 64 * MIB

export const COST_CHECKS: Checks = {
  'metrics-provider-costly': onKey(PROVIDER, (server) => {
    if (server.written(PROVIDER)?.endsWith('PrometheusMetricsProvider') !== true) return null
    if (ignoredBy(PROVIDER, server.release) !== null) return null
    if (ignoredBy(QUEUE.key, server.release) !== null)
      return {
        what: 'the Prometheus provider updates its summaries in the threads of the requests (ZOOKEEPER-4289)',
        mend: 'If the request rate is high, upgrade to 3.8 or later, or export mntr instead.',
      }
    const size = server.number(QUEUE.key) ?? 0
    const hasQueue = server.number('metricsProvider.numWorkerThreads') !== 0
    return hasQueue && size > QUEUE.harmlessSize
      ? `the Prometheus provider keeps up to ${grouped(size)} values in the heap (${QUEUE.key}, ZOOKEEPER-4952)`
      : null
  }),
  'gzip-snapshots-slow': onWord('snapshot.compression.method', ['gz'], 'which takes much CPU time for large snapshots'),
  'audit-log-costly': onWord('audit.enable', ['true'], 'so the server logs each write'),
  'collector-pauses-long': function* ({ jvm }) {
    if (jvm?.heap.kind !== 'known' || jvm.heap.bytes <= SMALL_HEAP_BYTES) return
    const option = jvm.effective.find(({ shown }) => /^-XX:\+Use(Serial|Parallel(Old)?)GC$/.test(shown))
    if (option === undefined) return
    const what = `${option.shown} pauses the server for each full collection of ${sizeText(jvm.heap.bytes)}`
    yield { ...inFile(option.file, { line: option.line, column: 1 }), what }
  },
  'netty-leaks-watches': onKey('serverCnxnFactory', (server) => {
    const { release = server.release } = server.files
    return server.written('serverCnxnFactory')?.includes('Netty') === true &&
      lacksFix(release, fixedReleasesOf('ZOOKEEPER-3131')) === true
      ? `with Netty, ZooKeeper ${versionText(release)} never frees the watches of closed connections`
      : null
  }),
  'probe-starts-jvm': function* ({ files }) {
    const { container } = files
    const limit = cpuLimitOf(files)
    const within = limit === null ? '' : `, within the CPU limit of ${coresText(limit.cores)}`
    for (const { kind, place, startsJvm } of container?.healthChecks ?? []) {
      if (container === undefined || startsJvm !== true || kind === 'startupProbe') continue
      // Docker only marks the container, and waits 30 s for a check by default.
      const severity = kind === 'healthcheck' ? 'info' : 'warning'
      yield { ...inFile(container.file, place), severity, what: `the ${kind} starts a JVM each time${within}` }
    }
  },
}

/** Whether a recommendation mentions this information. It offers to remove the audit log, so that needs no note. */
export function isCostlyFeature({ rule, severity }: Pick<LintFinding, 'rule' | 'severity'>): boolean {
  const isOfCost = rule === 'tls-async-close' || COST_RULES.some(({ id }) => id === rule)
  return severity === 'info' && isOfCost && rule !== 'audit-log-costly'
}

/** False if the facts show that the tree is too small for this cost. */
export function mayCost({ rule }: Pick<LintFinding, 'rule'>, facts: Facts): boolean {
  const needsLargeTree = rule === 'gzip-snapshots-slow' || rule === 'collector-pauses-long'
  return !needsLargeTree || (treeIn(facts)?.dataBytes ?? Infinity) >= SMALL_DATA_BYTES
}
