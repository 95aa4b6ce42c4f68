/** Helm or an operator takes edits of its objects back, so each change goes into its values or its resource. */
import { findKnob } from '../catalogue/catalogue.ts'
import { propertyOf } from '../catalogue/jvm-property.ts'
import type { ClusterAddress } from '../formats/cluster-address.ts'

export interface PodOwner {
  /** `Helm release`, or the kind of the resource that people edit. */
  readonly kind: string
  readonly name: string
  /** Null: zktune does not know its fields. */
  readonly product: 'bitnami' | 'strimzi' | 'pravega' | 'stackable' | null
}

/** Pods that do not get their settings from the files that zktune has. */
export interface ManagedPods {
  readonly address: ClusterAddress
  /** Null: the image or a script makes the settings. */
  readonly owner: PodOwner | null
}

interface Fields {
  /** By the key of a change, with the unit of the value. */
  readonly own: Readonly<Record<string, readonly [field: string, unit?: string]>>
  /** The map that takes any other line of zoo.cfg. */
  readonly lines: string | null
  /** The place of JVM options. */
  readonly options: string
  /** The keys that the owner always writes itself. */
  readonly fixed?: RegExp
}

const TIMING = ['tickTime', 'initLimit', 'syncLimit']
const COMMON = [...TIMING, 'maxClientCnxns', 'maxSessionTimeout', 'preAllocSize', 'snapCount']

/** Sources: values.yaml of bitnami/zookeeper 13, and the custom resource of each operator. */
const FIELDS: Readonly<Record<NonNullable<PodOwner['product']>, Fields>> = {
  bitnami: {
    own: {
      ...sameNames('', [...COMMON, 'autopurge.purgeInterval', 'autopurge.snapRetainCount']),
      ...limitsIn('resources'),
      '4lw.commands.whitelist': ['fourlwCommandsWhitelist'],
      quorumListenOnAllIPs: ['listenOnAllIPs'],
      maxCnxns: ['ZOO_MAX_CNXNS in extraEnvVars'],
      'jvm.heapMiB': ['heapSize'],
    },
    lines: null,
    options: 'jvmFlags',
  },
  strimzi: {
    own: {
      ...limitsIn('spec.zookeeper.resources'),
      'jvm.heapMiB': ['-Xms and -Xmx in spec.zookeeper.jvmOptions', 'm'],
    },
    lines: 'spec.zookeeper.config',
    options: 'spec.zookeeper.jvmOptions.javaSystemProperties',
    fixed:
      /^(server|data|clientPort|secureClientPort|authProvider|quorum\.auth|snapshot\.trust|standalone|reconfig|4lw|ssl)/,
  },
  pravega: {
    own: {
      ...sameNames('spec.config.', [
        ...COMMON,
        'commitLogCount',
        'globalOutstandingLimit',
        'maxCnxns',
        'minSessionTimeout',
        'quorumListenOnAllIPs',
        'snapSizeLimitInKb',
      ]),
      ...limitsIn('spec.pod.resources'),
      'autopurge.purgeInterval': ['spec.config.autoPurgePurgeInterval'],
      'autopurge.snapRetainCount': ['spec.config.autoPurgeSnapRetainCount'],
      'jvm.heapMiB': ['ZK_SERVER_HEAP in spec.pod.env'],
    },
    lines: 'spec.config.additionalConfig',
    options: 'SERVER_JVMFLAGS in spec.pod.env',
    fixed: /^(4lw|dataDir|standalone|reconfig|skipACL|metricsProvider|dynamicConfigFile)/,
  },
  stackable: {
    own: {
      ...sameNames('spec.servers.config.', TIMING),
      'container.memoryMiB': ['spec.servers.config.resources.memory.limit', 'Mi'],
      'container.cores': ['spec.servers.config.resources.cpu.max'],
      'jvm.heapMiB': ['-Xmx in spec.servers.jvmArgumentOverrides.add', 'm'],
    },
    lines: 'spec.servers.configOverrides."zoo.cfg"',
    options: 'spec.servers.jvmArgumentOverrides.add',
  },
}

export function ownerText({ owner }: ManagedPods): string {
  if (owner === null) return 'Make each change where the pods get that setting, such as their start script.'
  const subchart =
    owner.product === 'bitnami'
      ? ' If another chart includes ZooKeeper, its values stand below "zookeeper". The value resources replaces the whole resourcesPreset.'
      : ''
  return `The ${owner.kind} ${owner.name} owns these pods, and takes direct edits back. Make each change there.${subchart}`
}

/** @param value null: the default @returns a sentence; null if zktune does not know the field */
export function ownerEdit({ owner }: ManagedPods, key: string, value: string | null): string | null {
  if (!owner?.product) return null
  const { own, lines, options, fixed } = FIELDS[owner.product]
  if (fixed?.test(key) === true) return `Leave ${key} as it is, because the operator writes it.`
  const knob = findKnob(key)
  const isLine = lines !== null && knob !== null && knob.inZooCfg !== false
  const [field = isLine ? `${key} in ${lines}` : null, unit = ''] = Object.hasOwn(own, key) ? (own[key] ?? []) : []
  const rival = key === 'jvm.heapMiB' && unit === '' ? `, and remove any -Xms and -Xmx from ${options}` : ''
  if (field !== null) return value === null ? `Remove ${field}.` : `Set ${field} to ${value}${unit}${rival}.`
  const property = knob === null ? null : propertyOf(key)
  if (property === null) return null
  return value === null ? `Remove -D${property} from ${options}.` : `Set -D${property}=${value} in ${options}.`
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
