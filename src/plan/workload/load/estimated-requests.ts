/** The kinds of request in the record of production. */
import type { Facts } from '../../../config/production/production.ts'
import { WORKLOAD_LIMITS } from '../../profiles/profile.ts'
import { within, withPossibleWatches, type ModelRequests } from './load-model.ts'

/** The kind of the reads that no response cache has counted. */
export type OtherReads = 'exists' | 'get' | 'children'

/** Fewer changes in a write are errors of counting, or the ephemerals of closed sessions. */
const MULTI_CHANGES_MIN = 1.1

export function estimatedRequests(facts: Facts, otherReads: OtherReads): ModelRequests {
  const of = (name: 'readsPerSecond' | 'writesPerSecond' | 'notificationsPerSecond'): number => facts[name]?.value ?? 0
  const share = (fact: Facts['getShare']): number => within(fact?.value ?? 0, 0, 1)
  const ofChildren = of('notificationsPerSecond') * share(facts.childNotificationShare)
  const ofLists = { perSecond: ofChildren, watchers: facts.watchersPerList?.value ?? 1 }
  // A release without counters of watches has no persistent watches either, so each notification needs a read.
  const mostNotified = facts.childNotificationShare ? Infinity : of('readsPerSecond')
  const ofValues = {
    perSecond: Math.min(mostNotified, of('notificationsPerSecond') - ofChildren),
    watchers: facts.watchersPerChange?.value ?? 1,
  }

  const all = of('readsPerSecond')
  const get = all * share(facts.getShare)
  // Only a list sets a watch on children.
  const reads = { get, children: Math.min(all - get, Math.max(all * share(facts.listShare), ofChildren)), exists: 0 }
  reads[otherReads] += all - get - reads.children

  // A global session opens and closes with a write, and a local one without.
  const areLocal = (facts.localSessions?.value ?? 0) > 0
  const visits = 2 * (facts.newSessionsPerSecond?.value ?? 0)
  const connect = areLocal ? visits : Math.min(visits, of('writesPerSecond'))
  const writes = of('writesPerSecond') - (areLocal ? 0 : connect)
  const { multi, multiSize } = multisOf(facts, writes)
  const listWrites = writes === 0 ? 0 : Math.min(1, ofChildren / Math.max(1, ofLists.watchers) / writes)
  const createShare = facts.createShare ? share(facts.createShare) : listWrites
  const created = (writes - multi) * createShare
  const ephemeral = created * share(facts.ephemeralShare)
  return withPossibleWatches({
    rates: { ...reads, set: writes - multi - created, create: created - ephemeral, ephemeral, multi, connect },
    multiSize,
    multiCreates: Math.min(Math.floor(multiSize / 2), Math.round((multiSize * createShare) / 2)),
    ofLists,
    ofValues,
    treeWatchers: 0,
  })
}

/** Without a log, the multis are the smallest ones that give the counted changes. @param writes without those of sessions */
function multisOf(facts: Facts, writes: number): { readonly multi: number; readonly multiSize: number } {
  const transactions = facts.writesPerSecond?.value ?? 0
  const changes = Math.max(writes, transactions * (facts.changesPerWrite?.value ?? 0))
  const logged = Math.min(writes, transactions * (facts.multiShare?.value ?? 0))
  if (changes <= MULTI_CHANGES_MIN * writes || writes === 0) return { multi: logged, multiSize: 1 }
  const mean = 1 + (changes - writes) / (logged > 0 ? logged : writes)
  const multiSize = within(Math.max(Math.round(mean), Math.ceil(0.95 * mean)), 2, WORKLOAD_LIMITS.multiSize.max)
  return { multi: Math.min(writes, (changes - writes) / (multiSize - 1)), multiSize }
}
