import type { Tree } from '../programs/service.ts'

/** Three servers with an application. */
export interface Ensemble {
  /** A subclass of Service.java. */
  readonly program: string
  readonly pace: number
  readonly tree: Tree
  readonly heap: string
  /** The differences from zoo_sample.cfg. */
  readonly settings: readonly string[]
}

const DAILY_PURGE = ['autopurge.snapRetainCount=3', 'autopurge.purgeInterval=24']

export const ENSEMBLES: Readonly<Record<string, Ensemble>> = {
  // The sample file, unchanged.
  'large-tree': {
    program: 'Offsets',
    pace: 1,
    tree: { znodes: 400_000, valueBytes: 200 },
    heap: '1000m',
    settings: [],
  },
  // The heap of Kafka's start script, and the limits of Apache's guide for beginners.
  'many-watches': {
    program: 'Mirrors',
    pace: 1,
    tree: { znodes: 20_000, valueBytes: 200 },
    heap: '512m',
    settings: ['initLimit=5', 'syncLimit=2', 'maxClientCnxns=0'],
  },
  'busy-disk': {
    program: 'Tables',
    pace: 1,
    tree: { znodes: 200_000, valueBytes: 200 },
    heap: '4g',
    settings: DAILY_PURGE,
  },
  // Settings that are common with Pravega's image for Kubernetes.
  'frequent-snapshots': {
    program: 'Offsets',
    pace: 0.5,
    tree: { znodes: 100_000, valueBytes: 500 },
    heap: '1000m',
    settings: ['syncLimit=2', 'snapCount=10000', 'autopurge.snapRetainCount=3', 'autopurge.purgeInterval=1'],
  },
  // The data has outgrown the heap.
  'small-heap': {
    program: 'State',
    pace: 1,
    tree: { znodes: 100_000, valueBytes: 200 },
    heap: '256m',
    settings: DAILY_PURGE,
  },
  'needs-nothing': {
    program: 'Registry',
    pace: 0.1,
    tree: { znodes: 3_000, valueBytes: 200 },
    heap: '512m',
    settings: DAILY_PURGE,
  },
}
