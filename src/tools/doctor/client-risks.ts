/** The hard limits that a client or a path is close to, from all inputs. */
import { MIB } from '../../base/kernel/units.ts'
import type { ServerView } from '../../config/deployment/server-view.ts'
import { RELEASE_DEFAULT } from '../../advice/lint/lint.ts'
import {
  CLOSE_SHARE,
  compareRisks,
  risksOf,
  SET_REQUEST_BYTES,
  type KnownLimits,
  type LimitRisk,
  type LimitUse,
} from '../../advice/sizing/hard-limits.ts'
import { LIVE_SHARE_MAX } from '../../advice/sizing/memory.ts'
import { viewOrDefaults } from '../fsck/apache-settings.ts'
import { bufferLimits, dataUses } from '../fsck/sizes/data-limits.ts'
import type { ClientFacts, ServerTraffic } from '../production/clients/client-facts.ts'
import { isWithin } from '../production/clients/load-sources.ts'
import { connectionUses } from '../production/clients/server-connections.ts'
import type { EvidenceSet } from './evidence-set.ts'

export interface FoundRisk {
  readonly risk: LimitRisk
  /** The input that shows it. */
  readonly file: string
}

/** @returns each risk once, the most urgent first */
export function clientRisks(facts: ClientFacts, evidence: EvidenceSet, view: ServerView | null): readonly FoundRisk[] {
  const { data, addresses, servers, traffic } = facts
  const limits = limitsOf(evidence, view)
  const found = (file: string, uses: readonly LimitUse[]): readonly FoundRisk[] =>
    risksOf(uses, limits).map((risk) => ({ risk, file }))
  const ofData = data === null ? [] : found(data.folder, dataUses(data, addresses))
  const ofCounters = traffic
    .flatMap((server) => found(server.file, writeUses(server)))
    .filter(({ risk: { path } }) => !ofData.some(({ risk }) => risk.kind === 'value' && isWithin(risk.path, path)))
  const all = [...ofData, ...ofCounters, ...servers.flatMap((server) => found(server.file, connectionUses(server)))]
  const bySubject = new Map<string, FoundRisk>()
  for (const each of all.sort((one, other) => compareRisks(one.risk, other.risk))) {
    const { kind, path, client } = each.risk
    const key = JSON.stringify([kind, path, client])
    const isLater = ofData.some(({ risk }) => comesFirst(risk, each.risk))
    if (!isLater && !bySubject.has(key)) bySubject.set(key, each)
  }
  return [...bySubject.values()]
}

/** Whether the growth that `forecast` warns of reaches the limit of `risk` before. */
function comesFirst(risk: LimitRisk, forecast: LimitRisk): boolean {
  if (forecast.share >= CLOSE_SHARE || compareRisks(risk, forecast) >= 0) return false
  if (forecast.kind === 'heap') return isWithin(forecast.path, risk.path)
  return (
    forecast.kind === 'child-list' && risk.kind === 'session-end' && forecast.client?.session === risk.client?.session
  )
}

function limitsOf(evidence: EvidenceSet, view: ServerView | null): KnownLimits {
  const connections = evidence.setting('maxClientCnxns') ?? (evidence.all('address-limit').at(-1)?.limit || null)
  const heapMiB = evidence.setting('jvm.heapMiB')
  return {
    ...bufferLimits(
      view ?? viewOrDefaults(null, evidence.release ?? RELEASE_DEFAULT),
      evidence.setting('jute.maxbuffer') || null,
    ),
    connections: connections === 0 ? Infinity : connections,
    heap: heapMiB && LIVE_SHARE_MAX * heapMiB * MIB,
  }
}

/** The counter has the path and the value of each write. */
function writeUses({ write }: ServerTraffic): readonly LimitUse[] {
  return write.map(({ path, largestBytes }) => ({
    kind: 'value',
    path,
    client: null,
    used: SET_REQUEST_BYTES + largestBytes,
    count: null,
    growth: null,
  }))
}
