/** Helm or an operator takes edits of its objects back, so each change goes into its values or its resource. */
import { findKnob } from '../catalogue/catalogue.ts'
import { propertyOf } from '../catalogue/jvm-property.ts'
import type { ClusterAddress } from '../formats/cluster-address.ts'
import type { ContainerFacts } from '../formats/described-container.ts'

export const HELM_RELEASE = 'Helm release'

export interface PodOwner {
  /** HELM_RELEASE, or the kind of the resource that people edit. */
  readonly kind: string
  readonly name: string
  /** Null: zktune does not know its fields. */
  readonly product: 'strimzi' | 'pravega' | 'solr' | 'stackable' | null
  /** The Helm release that has installed the resource of an operator. */
  readonly release?: string
}

/** Pods that do not get their settings from the files that zktune has. */
export interface ManagedPods {
  readonly address: ClusterAddress
  /** Null: the image or a script makes the settings. */
  readonly owner: PodOwner | null
  /** Absent: the pods have no single StatefulSet, or another program applies it. */
  readonly set?: Omit<NonNullable<ContainerFacts['statefulSet']>, 'hasService' | 'hidesUnreadyPods'> & {
    readonly hidesUnreadyPods: boolean
  }
}

interface Fields {
  /** By the key of a change, with the unit of the value. */
  readonly own: Readonly<Record<string, readonly [field: string, unit?: string]>>
  /** The map that takes any other line of zoo.cfg. */
  readonly lines: string
  /** The place of JVM options. */
  readonly options: string
  /** Matches the edits, as `key=value`, that the operator overrides or drops. */
  readonly forced: RegExp
  /** Set if the heap is always this part of the memory limit. */
  readonly heapShare?: number
}

const TIMING = ['tickTime', 'initLimit', 'syncLimit']
const HEAP = 'jvm.heapMiB'

/** Sources: the custom resource of each operator, and the code that writes its zoo.cfg and its JVM options. */
const FIELDS: Readonly<Record<NonNullable<PodOwner['product']>, Fields>> = {
  strimzi: {
    own: {
      ...limitsIn('spec.zookeeper.resources'),
      [HEAP]: ['-Xms and -Xmx in spec.zookeeper.jvmOptions', 'm'],
    },
    lines: 'spec.zookeeper.config',
    options: 'spec.zookeeper.jvmOptions.javaSystemProperties',
    forced:
      /^(server|data|clientPort|secureClientPort|authProvider|quorum\.auth|requireClientAuth|snapshot\.trust|standalone|reconfig|4lw|skipACL|electionPortBindRetry|ssl(?!\.(quorum\.)?(protocol|enabledProtocols|ciphersuites|hostnameVerification)=))/,
  },
  pravega: pravegaFields('spec.config', 'spec.pod'),
  solr: pravegaFields('spec.zookeeperRef.provided.config', 'spec.zookeeperRef.provided.zookeeperPodPolicy'),
  stackable: {
    own: {
      ...sameNames('spec.servers.config.', TIMING),
      'container.memoryMiB': ['spec.servers.config.resources.memory.limit', 'Mi'],
      'container.cores': ['spec.servers.config.resources.cpu.max'],
    },
    lines: 'spec.servers.configOverrides."zoo.cfg"',
    options: 'spec.servers.jvmArgumentOverrides.add',
    forced: /^(server\.|jvm\.heapMiB)/,
    heapShare: 0.8,
  },
}

export function isOperator(owner: PodOwner | null): boolean {
  return owner !== null && owner.kind !== HELM_RELEASE
}

export function ownerText({ owner }: ManagedPods): string {
  if (owner === null) return 'Make each change where the pods get that setting, such as their start script.'
  const place =
    owner.release === undefined
      ? 'Make each change there.'
      : `The Helm release ${owner.release} installs that resource, so make each change through its values.`
  const doubt =
    isOperator(owner) && owner.product === null
      ? ' zktune does not know its fields, or the settings that it forces.'
      : ''
  return `The ${owner.kind} ${owner.name} owns these pods, and reverts direct edits. ${place}${doubt}`
}

/** @param value null: the default @returns a clause; null: the operator is not known to override this edit */
export function whyForced(owner: PodOwner, key: string, value: string | null): string | null {
  const { forced, heapShare } = fieldsOf(owner) ?? {}
  if (forced?.test(`${key}=${value ?? ''}`) !== true) return null
  const what =
    key === HEAP && heapShare !== undefined ? `the heap to ${100 * heapShare} % of the memory limit` : `${key} itself`
  return `the operator of the ${owner.kind} ${owner.name} sets ${what}`
}

export function forcedHeapShare(owner: PodOwner | null): number | null {
  return fieldsOf(owner)?.heapShare ?? null
}

/** @param wanted null: the default @returns a sentence; null if zktune does not know the field */
export function ownerEdit({ owner }: ManagedPods, key: string, wanted: string | null): string | null {
  const fields = fieldsOf(owner)
  if (owner === null || fields === null) return null
  const { own, lines, options } = fields
  const why = whyForced(owner, key, wanted)
  if (why !== null) return `Leave ${key} as it is, because ${why}.`
  const knob = findKnob(key)
  const isLine = knob !== null && knob.inZooCfg !== false
  // An empty field gets the default of the operator, which is not that of ZooKeeper.
  const value = wanted ?? (Object.hasOwn(own, key) ? (knob?.default?.toString() ?? null) : null)
  const [field = isLine ? `${key} in ${lines}` : null, unit = ''] = Object.hasOwn(own, key) ? (own[key] ?? []) : []
  const rival = key === HEAP && unit === '' ? `, and remove any -Xms and -Xmx from ${options}` : ''
  if (field !== null) return value === null ? `Remove ${field}.` : `Set ${field} to ${value}${unit}${rival}.`
  const property = knob === null ? null : propertyOf(key)
  if (property === null) return null
  return value === null ? `Remove -D${property} from ${options}.` : `Set -D${property}=${value} in ${options}.`
}

function fieldsOf(owner: PodOwner | null): Fields | null {
  return isOperator(owner) && owner?.product ? FIELDS[owner.product] : null
}

/** The operator takes a 0 for an empty field. */
function pravegaFields(config: string, pod: string): Fields {
  return {
    own: {
      ...sameNames(`${config}.`, [
        ...TIMING,
        'commitLogCount',
        'globalOutstandingLimit',
        'maxClientCnxns',
        'maxCnxns',
        'maxSessionTimeout',
        'minSessionTimeout',
        'preAllocSize',
        'quorumListenOnAllIPs',
        'snapCount',
        'snapSizeLimitInKb',
      ]),
      ...limitsIn(`${pod}.resources`),
      'autopurge.purgeInterval': [`${config}.autoPurgePurgeInterval`],
      'autopurge.snapRetainCount': [`${config}.autoPurgeSnapRetainCount`],
      [HEAP]: [`ZK_SERVER_HEAP in ${pod}.env`],
    },
    lines: `${config}.additionalConfig`,
    options: `SERVER_JVMFLAGS in ${pod}.env`,
    forced:
      /^(server\.|4lw|dataDir|standalone|reconfig|skipACL|metricsProvider\.(className|httpPort|exportJvmInfo)|admin\.serverPort|dynamicConfigFile|(maxClientCnxns|autopurge\.purgeInterval)=0$)/,
  }
}

function sameNames(prefix: string, keys: readonly string[]): Fields['own'] {
  return Object.fromEntries(keys.map((key) => [key, [prefix + key]]))
}

function limitsIn(resources: string): Fields['own'] {
  return {
    'container.memoryMiB': [`${resources}.limits.memory and requests.memory`, 'Mi'],
    'container.cores': [`${resources}.limits.cpu`],
  }
}
