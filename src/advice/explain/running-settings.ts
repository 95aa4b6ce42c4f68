/** The settings of a running server, from the command `conf` and the JVM properties of its AdminServer. */
import { Secret } from '../../base/kernel/secret.ts'
import { findKnob } from '../../config/catalogue/catalogue.ts'
import { keyOfProperty } from '../../config/catalogue/jvm-property.ts'
import { ALL_KNOWN } from '../../config/catalogue/knowledge.ts'
import { isMemberKey } from '../../config/zoocfg/members.ts'
import { propertyLine } from '../../config/zoocfg/properties.ts'
import type { Release } from '../../config/catalogue/release.ts'
import { shownValue } from '../../config/zoocfg/secrets.ts'
import { RELEASE_DEFAULT } from '../lint/lint.ts'
import { ServerView } from '../../config/deployment/server-view.ts'
import type { DeployedServer, Deployment } from '../../config/deployment/deployment.ts'

/** The answers of one server. */
export interface ReportedSettings {
  /** For findings: `zk1:2181`. */
  readonly name: string
  /** Output of `conf`: settings by their zoo.cfg keys, and some statistics. */
  readonly conf: ReadonlyMap<string, string>
  /** Server, group and weight lines. */
  readonly members: readonly string[]
  readonly isStandalone: boolean
  /** JVM properties; null if unknown. */
  readonly properties: ReadonlyMap<string, string> | null
}

export interface RunningSetting {
  readonly key: string
  readonly unit: string | null
  /** Secrets are hidden. */
  readonly value: string
  /** default: the value is the default; given: it is not; property: a JVM property that `conf` does not show. */
  readonly origin: 'default' | 'derived' | 'given' | 'property'
}

/** Keys of `conf` that are not settings, or that repeat the server list. */
const FIGURES = ['dataDirSize', 'dataLogSize', 'electionPort', 'quorumPort', 'serverId', 'membership']
const PREFIX = 'zookeeper.'
const UNREPORTED = 'the running server reports only some settings'
/** Servers append this subfolder to the folders in zoo.cfg. */
const DATA_FOLDER = /\/(?:version|zktune)-\d+$/

/** In the order of the answers. @param release decides which values are defaults */
export function runningSettings(
  reported: ReportedSettings,
  release: Release = RELEASE_DEFAULT,
): readonly RunningSetting[] {
  const view = new ServerView(runningServer(reported), release)
  const found = new Map<string, RunningSetting>()
  for (const [key, written] of reported.conf) {
    if (FIGURES.includes(key) || isUnset(key, written)) continue
    const knob = findKnob(key)
    const value = asWritten(key, written)
    const fallback = view.defaultOf(key)
    const isDefault = fallback !== undefined && String(fallback) === value
    const plainOrigin = isDefault ? 'default' : 'given'
    const origin = isDerived(key, written, reported.conf) ? 'derived' : plainOrigin
    found.set(key, { key, unit: knob?.unit ?? null, value: shownValue(key, value), origin })
  }
  for (const [key, value] of propertySettings(reported)) {
    found.set(key, { key, unit: findKnob(key)?.unit ?? null, value: shownValue(key, value), origin: 'property' })
  }
  return [...found.values()]
}

/** The settings of `conf` as zoo.cfg has them; null: not set. */
export function confSettings({ conf }: ReportedSettings): ReadonlyMap<string, string | null> {
  const own = [...conf].filter(([key]) => !FIGURES.includes(key))
  return new Map(
    own.map(([key, value]) => [key, value === '-1' && key.endsWith('Port') ? null : asWritten(key, value)]),
  )
}

/** @param name the connect string */
export function runningDeployment(name: string, servers: readonly ReportedSettings[]): Deployment {
  return { name, servers: servers.map(runningServer) }
}

function runningServer(reported: ReportedSettings): DeployedServer {
  const { name, conf, members, isStandalone } = reported
  const own = [...conf].filter(([key, value]) => !FIGURES.includes(key) && !isUnset(key, value))
  // As a line of zoo.cfg, a setting that Apache reads only as an option would have no effect.
  const properties = propertySettings(reported).filter(([key]) => findKnob(key)?.inZooCfg !== false)
  const lines = [...own, ...properties].map(([key, value]) => propertyLine(key, asWritten(key, value)))
  const hasList = members.length > 0 || properties.some(([key]) => isMemberKey(key))
  const id = conf.get('serverId')
  return {
    file: name,
    text: new Secret([...lines, ...members, ''].join('\n')),
    isRunning: true,
    knowledge: {
      ...ALL_KNOWN,
      keys: new Map(hasList || isStandalone ? [] : [['server.N', UNREPORTED]]),
      others: UNREPORTED,
    },
    ...(hasList && id !== undefined ? { myid: { file: 'myid', text: new Secret(`${id}\n`) } } : {}),
  }
}

/**
 * The settings that only the properties tell. Apache makes a property of each line of zoo.cfg that it does not read at once, also of
 * the server list at its start, and of lines without effect. The list of `conf` is the present one.
 */
function propertySettings({ conf, members, properties }: ReportedSettings): readonly (readonly [string, string])[] {
  return [...(properties ?? [])].flatMap(([property, value]) => {
    const line = property.slice(PREFIX.length)
    const key = isMemberKey(line) && members.length === 0 ? line : keyOfProperty(property)
    return key === null || conf.has(key) ? [] : [[key, value] as const]
  })
}

function isUnset(key: string, value: string): boolean {
  return value === '-1' && (key === 'secureClientPort' || key === 'clientPortListenBacklog')
}

/** Converts a value of `conf` to the format of zoo.cfg. */
function asWritten(key: string, value: string): string {
  if (key === 'peerType') return value === '1' ? 'observer' : 'participant'
  return key === 'dataDir' || key === 'dataLogDir' ? value.replace(DATA_FOLDER, '') : value
}

/** Session timeouts that follow from tickTime, and a dataLogDir that is dataDir. */
export function isDerived(key: string, value: string, conf: ReadonlyMap<string, string>): boolean {
  const tickTimeMs = Number(conf.get('tickTime') ?? Number.NaN)
  if (key === 'minSessionTimeout') return Number(value) === 2 * tickTimeMs
  if (key === 'maxSessionTimeout') return Number(value) === 20 * tickTimeMs
  return key === 'dataLogDir' && value === conf.get('dataDir')
}
