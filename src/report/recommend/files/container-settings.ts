/** The common part of the files for containers: the settings that they can hold, and their notation. */

import { findKnob } from '../../../config/catalogue/catalogue.ts'
import { ignoredBy } from '../../../config/catalogue/known-since.ts'
import { releaseOfVersion } from '../../../config/catalogue/release.ts'
import { kubernetesYaml } from '../../../base/text/kubernetes-yaml.ts'
import { placementReason } from '../../../config/profile/placement.ts'
import type { Plan } from '../../../config/profile/plan.ts'
import { collectorOptions, jvmProperties } from './java-env.ts'

export interface ContainerInput {
  /** The recommended zoo.cfg, and the measured settings that it does not contain. */
  readonly settings: ReadonlyMap<string, string>
  /** The plan of the recommended configuration. */
  readonly plan: Pick<Plan, 'voters' | 'observers' | 'settings' | 'clients' | 'apache'>
  /** The release that will run: `3.8` or `3.9.6`. */
  readonly zookeeperVersion: string
  readonly heapMiB: number
  /** Cores that the measured servers could use. */
  readonly cores: number
}

export interface ContainerFile {
  readonly name: string
  readonly about: string
  readonly text: string
}

type Pair = readonly [key: string, value: string]

interface HeldSettings {
  /** For zoo.cfg. */
  readonly settings: readonly Pair[]
  /** Options for the JVM besides the heap: `-XX:+UseG1GC`, `-Djute.maxbuffer=4194304`. */
  readonly jvmOptions: readonly string[]
  /** The other settings, each with its reason. */
  readonly leftOut: readonly string[]
}

export const [CLIENT_PORT, QUORUM_PORT, ELECTION_PORT] = [2181, 2888, 3888] as const
const WHITELIST = '4lw.commands.whitelist'
const TLS = /^ssl|secure|portUnification|forceHttps|httpsPort|needClientAuth/i
/** Platforms provide these in their own way. */
const PROVIDED = /^(?:server\.\d+|clientPort|dataDir|dataLogDir|dynamicConfigFile|standaloneEnabled|peerType)$/

/** @param refusal why this platform cannot hold a setting, as a clause; null if it can */
export function heldSettings(
  { settings, plan, zookeeperVersion }: ContainerInput,
  refusal: (key: string, value: string) => string | null,
): HeldSettings {
  const release = releaseOfVersion(zookeeperVersion)
  const held: Pair[] = []
  const jvmOptions = [...collectorOptions(plan)]
  const leftOut: string[] = []
  const properties = jvmProperties(plan)
  for (const { key, value } of properties) {
    const reason = generalRefusal(key) ?? (/\s/.test(value) ? 'JVM options in variables cannot contain spaces' : null)
    if (reason === null) jvmOptions.push(`-D${key}=${value}`)
    else leftOut.push(`${key}: ${reason}`)
  }
  for (const [key, value] of settings) {
    if (PROVIDED.test(key) || properties.some((property) => property.key === key)) continue
    const reason =
      findKnob(key)?.inZooCfg === false
        ? 'it has no effect in zoo.cfg; Apache reads it only as a JVM property'
        : (generalRefusal(key) ?? (release === null ? null : ignoredBy(key, release)) ?? refusal(key, value))
    if (reason === null) held.push([key, value])
    else leftOut.push(`${key}: ${reason}`)
  }
  return { settings: held, jvmOptions, leftOut }
}

/** Why no platform can hold a setting; null if one can. */
function generalRefusal(key: string): string | null {
  const knob = findKnob(key)
  if (/^(group|weight)\./.test(key)) return 'the platform generates the list of servers'
  if (knob?.group === 'zktune') return 'only the built-in engine has it'
  if (TLS.test(key)) return 'it needs keys and certificates in the container'
  if (knob?.isSecret === true) return 'it is a secret'
  if (knob?.type === 'path') return 'the file is not in the container'
  if (/^quorum\.auth\./.test(key)) return 'it needs a JAAS file in the container'
  return placementReason(key) === null ? null : 'the platform defines addresses and ports'
}

/** The measured value, or the default that the measured servers used; null without one. */
export function effectiveValue({ settings }: ContainerInput, key: string): string | null {
  const fallback = findKnob(key)?.default
  return settings.get(key) ?? (fallback === undefined ? null : String(fallback))
}

/** The settings, with the four-letter word `srvr` allowed, which readiness probes need. */
export function withStatusWord(settings: readonly Pair[]): readonly Pair[] {
  return settings.map(([key, value]) => {
    const words = value.split(',').map((word) => word.trim())
    return key !== WHITELIST || words.includes('*') || words.includes('srvr') ? [key, value] : [key, `${value},srvr`]
  })
}

/** Options of the server's JVM. The shell of a container's `zkCli.sh` does not use them. */
export function serverJvmFlags({ heapMiB }: ContainerInput, { jvmOptions }: HeldSettings): string {
  return [`-Xms${heapMiB}m`, `-Xmx${heapMiB}m`, ...jvmOptions].join(' ')
}

export function yamlFile(
  input: ContainerInput,
  notes: readonly string[],
  leftOut: readonly string[],
  documents: readonly object[],
): string {
  const lines = [
    'Generated by zktune recommend.',
    measuredText(input),
    ...notes,
    ...(leftOut.length === 0 ? [] : ['Left out:', ...leftOut.map((text) => `  ${text}`)]),
  ]
  return lines.map((line) => `# ${line}\n`).join('') + kubernetesYaml(documents)
}

function measuredText({ plan: { apache }, zookeeperVersion }: ContainerInput): string {
  return apache === null
    ? `Measured with the built-in engine, for ZooKeeper ${zookeeperVersion}.`
    : `Measured with Apache ZooKeeper ${apache.version ?? zookeeperVersion}.`
}

export function serverIds({ voters, observers }: ContainerInput['plan']): readonly number[] {
  return Array.from({ length: voters + observers }, (_, index) => index + 1)
}

export function serverLine(id: number, host: string, { voters }: ContainerInput['plan']): string {
  const role = id <= voters ? '' : ':observer'
  return `server.${id}=${host}:${QUORUM_PORT}:${ELECTION_PORT}${role};${CLIENT_PORT}`
}
