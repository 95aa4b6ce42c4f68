/** The settings of a running server, from the command `conf` and the JVM properties of its AdminServer. */
import { findKnob } from '../catalogue/catalogue.ts'
import { propertyLine } from '../zoocfg/properties.ts'
import type { Release } from '../catalogue/release.ts'
import { shownValue } from '../zoocfg/secrets.ts'
import { lint, RELEASE_DEFAULT } from '../lint/lint.ts'
import type { LintFinding } from '../lint/lint-rule.ts'
import { ServerView } from '../deployment/server-view.ts'
import type { DeployedServer } from '../deployment/deployment.ts'

/** The answers of one server. */
export interface ReportedSettings {
  /** For findings: `zk1:2181`. */
  readonly name: string
  /** Output of `conf`: settings by their zoo.cfg keys, and some statistics. */
  readonly conf: ReadonlyMap<string, string>
  /** Server, group and weight lines. */
  readonly members: readonly string[]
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
/** Servers append this subfolder to the folders in zoo.cfg. */
const DATA_FOLDER = /\/(?:version|zktune)-\d+$/

/** In the order of the answers. @param release decides which values are defaults */
export function runningSettings(
  reported: ReportedSettings,
  release: Release = RELEASE_DEFAULT,
): readonly RunningSetting[] {
  const view = new ServerView(filesOf(reported), release)
  const found = new Map<string, RunningSetting>()
  for (const [key, written] of reported.conf) {
    if (FIGURES.includes(key) || isUnset(key, written)) continue
    const knob = findKnob(key)
    const value = asWritten(key, written)
    const fallback = view.defaultOf(key)
    const isDefault = fallback !== undefined && String(fallback) === value
    const origin = isDerived(key, written, reported.conf) ? 'derived' : isDefault ? 'default' : 'given'
    found.set(key, { key, unit: knob?.unit ?? null, value: shownValue(key, value), origin })
  }
  for (const [name, value] of reported.properties ?? []) {
    const key = name.startsWith(PREFIX) ? name.slice(PREFIX.length) : name
    const knob = findKnob(key)
    if (knob === null || found.has(key)) continue
    found.set(key, { key, unit: knob.unit ?? null, value: shownValue(key, value), origin: 'property' })
  }
  return [...found.values()]
}

/** Lint findings about known settings. Settings that the server does not show are not reported as missing. */
export function lintRunning(
  servers: readonly ReportedSettings[],
  release: Release = RELEASE_DEFAULT,
): readonly LintFinding[] {
  const reported = new Map(servers.map((server) => [server.name, keysOf(server)]))
  return lint(servers.map(filesOf), release).filter(
    ({ key, file }) => key === null || reported.get(file)?.has(key) === true,
  )
}

function keysOf({ conf, members, properties }: ReportedSettings): ReadonlySet<string> {
  const names = [...(properties?.keys() ?? [])].map((name) => name.replace(/^zookeeper\./, ''))
  return new Set([...conf.keys(), ...members.map((line) => line.slice(0, line.indexOf('='))), ...names])
}

/** A zoo.cfg with the known settings of the server. */
export function reportedText(reported: ReportedSettings): string {
  return filesOf(reported).text
}

/** The input for lint. */
function filesOf({ name, conf, members, properties }: ReportedSettings): DeployedServer {
  const lines: string[] = []
  for (const [key, value] of conf) {
    if (FIGURES.includes(key) || isUnset(key, value) || isDerived(key, value, conf)) continue
    lines.push(propertyLine(key, asWritten(key, value)))
  }
  for (const [property, value] of properties ?? []) {
    const key = property.startsWith(PREFIX) ? property.slice(PREFIX.length) : null
    if (key !== null && findKnob(key) !== null && !conf.has(key)) lines.push(propertyLine(key, value))
  }
  const id = conf.get('serverId')
  return {
    file: name,
    text: [...lines, ...members, ''].join('\n'),
    ...(members.length === 0 || id === undefined ? {} : { myid: { file: 'myid', text: `${id}\n` } }),
  }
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
function isDerived(key: string, value: string, conf: ReadonlyMap<string, string>): boolean {
  const tickTimeMs = Number(conf.get('tickTime') ?? Number.NaN)
  if (key === 'minSessionTimeout') return Number(value) === 2 * tickTimeMs
  if (key === 'maxSessionTimeout') return Number(value) === 20 * tickTimeMs
  return key === 'dataLogDir' && value === conf.get('dataDir')
}
