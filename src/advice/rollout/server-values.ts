/** Everything of a server that a restart can change, by key. */
import { findKnob } from '../../config/catalogue/catalogue.ts'
import { keyOfProperty } from '../../config/catalogue/jvm-property.ts'
import { versionText, type Release } from '../../config/catalogue/release.ts'
import type { DeployedServer } from '../../config/deployment/deployment.ts'
import { CORES_KEY, limitValues } from '../../config/deployment/limit-edits.ts'
import type { ServerView } from '../../config/deployment/server-view.ts'
import { volumeOf } from '../../config/deployment/volumes.ts'
import { isSettingVariable } from '../../config/formats/image-table.ts'
import { isMemberKey } from '../../config/zoocfg/members.ts'
import { plainValue, type Value } from './ensemble.ts'
import { COLLECTOR } from '../../config/deployment/jvm-options.ts'
import { tuningOf } from '../../config/deployment/tuning-options.ts'
import { cpuLimitOf } from '../../config/deployment/cpu-limit.ts'

type Entry = readonly [key: string, value: Value]

export const VOLUME_KEYS = ['container.volumeGiB', 'container.logVolumeGiB'] as const

/** False for the JVM, the container and the release, which no line of zoo.cfg can override. */
export function isSettingKey(key: string): boolean {
  return !/^(jvm\.(heapMiB|collector|gcThreads|options)$|container\.|release$)/.test(key)
}

/** A volume grows while its server runs. */
export function needsRestart(key: string): boolean {
  return !VOLUME_KEYS.some((each) => each === key)
}

export function serverValues(view: ServerView, release: Release | null): ReadonlyMap<string, Value> {
  return new Map<string, Value>([
    ...settings(view),
    ...jvmValues(view.files),
    ...[...limitValues(view.files)].map(([key, value]): Entry => [
      key === CORES_KEY ? cpuKeyOf(view.files) : key,
      plainValue(value),
    ]),
    ...cpuLimit(view.files),
    ...containerValues(view),
    ...(release === null ? [] : [['release', plainValue(versionText(release))] as const]),
  ])
}

function* settings(view: ServerView): Iterable<Entry> {
  for (const key of new Set([...view.lines.map((line) => line.key), ...view.optionKeys])) {
    if (isMemberKey(key) || (key === 'dynamicConfigFile' && view.dynamic !== null)) continue
    const setting = view.setting(key)
    if (setting.kind === 'default') continue
    // A secret can stand under any unknown key.
    const isShown = setting.kind === 'known' && findKnob(key) !== null
    yield [key, { whole: view.whole(key)?.reveal() ?? '', shown: isShown ? setting.value : null }]
  }
}

/** Also a limit that zktune can read, but not edit. */
function* cpuLimit(server: DeployedServer): Iterable<Entry> {
  const limit = cpuLimitOf(server)
  if (limit !== null) yield [cpuKeyOf(server), plainValue(limit.cores)]
}

/** A change of the limit needs other checks on Kubernetes. */
function cpuKeyOf({ container }: DeployedServer): string {
  return container?.platform === 'kubernetes' ? CORES_KEY : 'container.cpus'
}

function* jvmValues({ jvm = null }: DeployedServer): Iterable<Entry> {
  if (jvm === null) return
  if (jvm.heapMaxBytes !== null) yield ['jvm.heapMiB', plainValue(Math.round(jvm.heapMaxBytes / 2 ** 20))]
  const heapSize = jvm.heap.kind === 'known' ? jvm.heap.option.shown.slice('-Xmx'.length) : null
  const others = jvm.options
    .map(({ text }) => text.reveal())
    .filter((text) => !text.startsWith('-Xmx') && text !== `-Xms${heapSize}`)
    .filter((text) => keyOfProperty(/^-D([^=]+)/.exec(text)?.[1] ?? '') === null)
  // Any other option can hold a secret.
  const named = others.filter((text) => COLLECTOR.test(text) || tuningOf(text) !== null)
  if (others.length > 0) yield ['jvm.options', { whole: others.join(' '), shown: named.join(' ') || null }]
}

function* containerValues(view: ServerView): Iterable<Entry> {
  const { container, environment, made } = view.files
  if (container === undefined) return
  if (container.image !== null) yield ['container.image', plainValue(container.image)]
  const volumes = new Set(
    ['dataDir', 'dataLogDir'].flatMap((key) => view.written(key) ?? []).map((path) => volumeOf(container, path)),
  )
  for (const [index, key] of VOLUME_KEYS.entries()) {
    const sizeBytes = [...volumes][index]?.sizeBytes
    if (sizeBytes !== undefined) yield [key, plainValue(sizeBytes / 2 ** 30)]
  }
  const isCounted = (name: string): boolean =>
    /FLAGS$|_OPTS$|HEAP|_ID$/.test(name) || (made?.image !== undefined && isSettingVariable(made.image, name))
  const rest = [
    container.volumes.map(({ path, source, storage, isPersistent }) => [path, source, storage, isPersistent]),
    container.ports?.map(({ containerPort, hostPort }) => [containerPort, hostPort]),
    environment
      ?.reveal()
      .variables.flatMap(({ name, value }) => (isCounted(name) ? [] : `${name}=${value}`))
      .sort(),
  ]
  yield ['container.others', { whole: JSON.stringify(rest), shown: null }]
}
