import { sizeText } from '../../../base/text/numbers.ts'
import type { TreeSize } from '../../../harness/measure/recovery.ts'
import { jvmFlags } from '../../../config/profile/jvm-options.ts'
import type { Plan } from '../../../config/profile/plan.ts'
import { findKnob } from '../../../config/catalogue/catalogue.ts'
import { treeText } from '../../../tools/recommend/tree-size.ts'

const MIB = 2 ** 20
/** For an idle JVM and queued requests. */
const BASE_BYTES = 512 * MIB
/** Factor for objects, strings and maps around a value, and for the copies that a snapshot or a resync holds. */
const HEAP_PER_VALUE = 4
const OVERHEAD_PER_ZNODE_BYTES = 500
/** Without them, a JVM with one core or little memory uses the serial collector, whose pauses are longer. */
const GC_OPTIONS: readonly string[] = ['-XX:+UseG1GC', '-XX:MaxGCPauseMillis=100']
/** The page cache for log and snapshots needs the rest. */
const HEAP_SHARE_MAX = 0.5

export interface HeapAdvice {
  readonly heapMiB: number
  readonly why: string
}

/** Heap size for Apache ZooKeeper, from the size of the data tree with a margin. */
export function heapFor(size: TreeSize, memoryBytes: number): HeapAdvice {
  const tree = size.znodes * (size.valueBytes + OVERHEAD_PER_ZNODE_BYTES)
  const wanted = BASE_BYTES + HEAP_PER_VALUE * tree
  const limit = HEAP_SHARE_MAX * memoryBytes
  const heapMiB = Math.ceil(Math.min(Math.max(wanted, 1024 * MIB), limit) / (64 * MIB)) * 64
  const takes = `a tree of ${treeText(size)} needs about ${sizeText(tree)}`
  const why = `${takes}; the heap is ${HEAP_PER_VALUE} times that plus ${sizeText(BASE_BYTES)}, at least 1 GiB and at most half of the memory`
  return { heapMiB, why }
}

/** The settings of a plan that Apache ZooKeeper reads only as JVM properties of the same name. */
export function jvmProperties({ settings }: Pick<Plan, 'settings'>): Plan['settings'] {
  return settings.filter(({ key }) => findKnob(key)?.inZooCfg === false)
}

/** The heap of the recommended servers: the measured size, or more if the tree needs it. */
export function recommendedHeap({ apache }: Pick<Plan, 'apache'>, tree: TreeSize, memoryBytes: number): HeapAdvice {
  const advice = heapFor(tree, memoryBytes)
  const measuredMiB = Math.round((apache?.heapBytes ?? 0) / MIB)
  return measuredMiB <= advice.heapMiB ? advice : { heapMiB: measuredMiB, why: 'as measured' }
}

/** The garbage collector and its threads, as measured. */
export function collectorOptions({ apache }: Pick<Plan, 'apache'>): readonly string[] {
  const measured = jvmFlags(apache?.jvm)
  return measured.length === 0 ? GC_OPTIONS : measured
}

/**
 * conf/java.env, which zkEnv.sh reads: options of the JVM, and settings that zoo.cfg does not support.
 *
 * @param evidence lines about the changes of JVM options, with their measured effect
 */
export function javaEnv(plan: Plan, tree: TreeSize, memoryBytes: number, evidence: readonly string[] = []): string {
  const { heapMiB, why } = recommendedHeap(plan, tree, memoryBytes)
  const flags = [
    `-Xms${heapMiB}m`,
    `-Xmx${heapMiB}m`,
    ...collectorOptions(plan),
    // The file is a shell script.
    ...jvmProperties(plan).map(({ key, value }) => `-D${key}=${value}`.replaceAll(/["$`\\]/g, '\\$&')),
  ]
  return [
    `# Heap size: ${why}.`,
    ...evidence.map((line) => `# ${line}`),
    '# A GC pause longer than syncLimit * tickTime causes a failover.',
    `SERVER_JVMFLAGS="${flags.join(' ')}"`,
    '# zkEnv.sh derives its own -Xmx from this value.',
    `ZK_SERVER_HEAP=${heapMiB}`,
    '',
  ].join('\n')
}
