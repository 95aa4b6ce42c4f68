/** Whether running servers have the values of a list of changes. */
import { HIDDEN } from '../../base/kernel/secret.ts'
import { findKnob } from '../../config/catalogue/catalogue.ts'
import { parseRelease } from '../../config/catalogue/release.ts'
import type { ValueChange } from '../../config/deployment/fix.ts'
import { CORES_KEY } from '../../config/deployment/limit-edits.ts'
import { ServerView } from '../../config/deployment/server-view.ts'
import { RELEASE_DEFAULT } from '../lint/lint.ts'
import { VOLUME_KEYS } from '../rollout/server-values.ts'
import { shownValue } from '../../config/zoocfg/secrets.ts'
import { isSame, runningValue, type RunningServer } from './drift.ts'
import { isDerived, runningDeployment } from './running-settings.ts'

export interface Arrival extends ValueChange {
  /** `partly`: some servers have another value. `unseen`: no server has another value, but not all of them report it. */
  readonly verdict: 'arrived' | 'partly' | 'missing' | 'unseen'
  /** The servers that report it. A value of null: not set. */
  readonly running: readonly { readonly server: string; readonly value: string | null; readonly hasArrived: boolean }[]
}

const HEAP = 'jvm.heapMiB'

export function arrivalOf({ key, from, to }: ValueChange, servers: readonly RunningServer[]): Arrival {
  const running = servers.flatMap((server) => {
    // A server spells a line of the members in its own way, so only their number counts.
    if (key.startsWith('server.')) return []
    // The options in a pod have the exact heap.
    const reported = key === HEAP && server.pod?.valueOf(key) !== undefined ? undefined : valueOn(server, key)
    const value = reported === undefined ? server.pod?.valueOf(key) : reported
    const hasArrived = value === undefined ? null : isAdvised(value, { key, from, to }, server)
    const isUnproven = hasArrived === true && reported === undefined && server.pod?.mayLackRestart(key) === true
    return value === undefined || hasArrived === null || isUnproven
      ? []
      : [{ server: server.name, value: value && shownValue(key, value), hasArrived }]
  })
  const count = running.filter(({ hasArrived }) => hasArrived).length
  if (count < running.length) return { key, from, to, running, verdict: count === 0 ? 'missing' : 'partly' }
  return { key, from, to, running, verdict: count > 0 && count === servers.length ? 'arrived' : 'unseen' }
}

/** Undefined: not reported. */
function valueOn(server: RunningServer, key: string): string | null | undefined {
  if (key.startsWith('container.')) return undefined
  if (key !== 'size' && key !== 'observers') return runningValue(key, server)
  if (server.isStandalone) return key === 'size' ? '1' : '0'
  const lines = server.members.filter((line) => line.startsWith('server.'))
  const own = lines.filter((line) => /:observer\b/i.test(line) === (key === 'observers'))
  return lines.length === 0 ? undefined : String(own.length)
}

/** Null: the value does not tell. */
function isAdvised(value: string | null, { key, from, to }: ValueChange, server: RunningServer): boolean | null {
  if (value === to) return true
  if (to?.includes(HIDDEN) === true) return null
  if (key === CORES_KEY) return false
  // A provisioner can round a volume up.
  if (VOLUME_KEYS.some((each) => each === key) && Number(to) > Number(from)) return Number(value) >= Number(to)
  if (key === HEAP) {
    // A JVM reports its maximum or a little less, which can fit the old and the new size.
    const fits = (size: string | null): boolean => isSame(key, size, value) && Number(value) <= 1.01 * Number(size) + 2
    if (value === from) return false
    return to === null || (fits(to) && fits(from)) ? null : fits(to)
  }
  if (to === null && isDerived(key, server.conf.get(key) ?? '', server.conf)) return true
  const fallback = defaultOn(server, key)
  return isSame(key, value ?? fallback, to ?? fallback)
}

function defaultOn(server: RunningServer, key: string): string | null {
  const [files] = runningDeployment(server.name, [server]).servers
  if (files === undefined || findKnob(key)?.key !== key) return null
  return new ServerView(files, parseRelease(server.release ?? '') ?? RELEASE_DEFAULT).defaultOf(key)?.toString() ?? null
}
