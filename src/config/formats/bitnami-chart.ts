/** The values of Bitnami's chart that turn one rendering into another. Source: templates/statefulset.yaml of bitnami/zookeeper 13. */
import { isMap, isSeq, parseAllDocuments, parseDocument } from 'yaml'
import { isStatefulSet } from './stage-manifest.ts'

const VALUES: Readonly<Record<string, string>> = {
  JVMFLAGS: 'jvmFlags',
  ZOO_4LW_COMMANDS_WHITELIST: 'fourlwCommandsWhitelist',
  ZOO_AUTOPURGE_INTERVAL: 'autopurge.purgeInterval',
  ZOO_AUTOPURGE_RETAIN_COUNT: 'autopurge.snapRetainCount',
  ZOO_HEAP_SIZE: 'heapSize',
  ZOO_INIT_LIMIT: 'initLimit',
  ZOO_MAX_CLIENT_CNXNS: 'maxClientCnxns',
  ZOO_MAX_SESSION_TIMEOUT: 'maxSessionTimeout',
  ZOO_PRE_ALLOC_SIZE: 'preAllocSize',
  ZOO_SNAPCOUNT: 'snapCount',
  ZOO_SYNC_LIMIT: 'syncLimit',
  ZOO_TICK_TIME: 'tickTime',
}
/** Variables of the image that the chart does not write. */
const EXTRA = /^ZOO_(CFG_|MAX_CNXNS$|RECONFIG_ENABLED$|ENABLE_ADMIN_SERVER$|FIPS_MODE$)|^SERVER_JVMFLAGS$/

interface Container {
  readonly env?: readonly { readonly name: string; readonly value?: unknown }[]
  readonly resources?: unknown
}

interface Rendering extends Container {
  readonly replicas: unknown
}

/** The path of the values of a chart inside of others, from the comment that `helm template` writes. */
export function valuesPrefix(text: string): string {
  const [, path = ''] = /^# Source: (\S*zookeeper)\/templates\/statefulset/m.exec(text) ?? []
  return path
    .split('/charts/')
    .slice(1)
    .map((name) => `${name}.`)
    .join('')
}

/** @returns null if a changed variable has no known value */
export function bitnamiValues(
  before: string,
  after: string,
  set: string,
  container: string | null,
): { readonly names: readonly string[]; readonly text: string } | null {
  const old = renderingOf(before, set, container)
  const next = renderingOf(after, set, container)
  if (old === null || next === null) return null
  const differ = (one: unknown, other: unknown): boolean => JSON.stringify(one) !== JSON.stringify(other)
  const values = new Map<string, unknown>()
  if (differ(old.replicas, next.replicas)) values.set('replicaCount', next.replicas)
  // The value replaces the whole preset.
  if (differ(old.resources, next.resources)) values.set('resources', next.resources ?? {})
  for (const { name } of [...(next.env ?? []), ...(old.env ?? [])]) {
    const [was, is] = [old, next].map(({ env }) => env?.findLast((each) => each.name === name))
    if (!differ(was, is) || (name === 'ZOO_SERVERS' && values.has('replicaCount'))) continue
    const value = VALUES[name]
    // It stays a text: Helm renders the number 1000000 as 1e+06.
    if (value !== undefined) values.set(value, is?.value ?? '')
    else if (EXTRA.test(name))
      values.set(
        'extraEnvVars',
        next.env?.filter((each) => EXTRA.test(each.name)),
      )
    else return null
  }
  const document = parseDocument('', { compat: 'yaml-1.1' })
  document.contents = null
  for (const [name, value] of values) document.setIn((valuesPrefix(before) + name).split('.'), value)
  return values.size === 0 ? null : { names: [...values.keys()], text: document.toString({ lineWidth: 0 }) }
}

function renderingOf(text: string, name: string, container: string | null): Rendering | null {
  const set = [...parseAllDocuments(text)].find((document) => isStatefulSet(document, name))
  const containers = set?.getIn(['spec', 'template', 'spec', 'containers'])
  const own = isSeq(containers) ? containers.items.find((item) => isMap(item) && item.get('name') === container) : null
  return set === undefined || !isMap(own)
    ? null
    : { ...(own.toJS(set) as Container), replicas: set.getIn(['spec', 'replicas']) }
}
