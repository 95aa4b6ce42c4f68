import type { BottleneckCause } from '../../src/harness/measure/result/bench-result.ts'
import type { BenchRun } from '../bench-run.ts'
import type { Engine } from '../engines.ts'

interface PlantedBottleneck extends BenchRun {
  readonly name: string
  /** A cause, or the key of a setting. */
  readonly planted: BottleneckCause | 'flushDelay' | 'maxBatchSize' | 'globalOutstandingLimit'
  /** Absent: both. */
  readonly engine?: Engine
}

const CLOUD = ['--profile', 'cloud-ssd']

/** Ten for both engines. The log of the built-in engine has no GC pauses. */
export const CASES: readonly PlantedBottleneck[] = [
  { name: 'hard-disk', planted: 'disk-syncs', flags: ['--profile', 'hard-disk', '--in-flight', '4'] },
  { name: 'distant-servers', planted: 'round-trips', flags: ['--link-delay', '15ms', '--in-flight', '2'] },
  {
    name: 'flush-delay',
    planted: 'flushDelay',
    flags: ['--in-flight', '4'],
    profiles: { storage: '[settings]\nflushDelay=60' },
  },
  { name: 'small-batches', planted: 'maxBatchSize', flags: CLOUD, profiles: { storage: '[settings]\nmaxBatchSize=1' } },
  {
    name: 'outstanding-limit',
    planted: 'globalOutstandingLimit',
    flags: CLOUD,
    profiles: { storage: '[settings]\nglobalOutstandingLimit=4' },
  },
  {
    name: 'one-request',
    planted: 'few-requests',
    flags: ['--workload', 'read-heavy', '--sessions', '1', '--in-flight', '1'],
  },
  { name: 'one-core', planted: 'all-cores', flags: [], prefix: ['taskset', '--cpu-list', '0'] },
  {
    name: 'frequent-snapshots',
    planted: 'snapshots',
    flags: ['--profile', 'standalone'],
    profiles: {
      storage: '[settings]\nsnapCount=1000\nsnapshot.compression.method=gz',
      workload: '[workload]\nkeys=10000',
    },
  },
  {
    name: 'long-listings',
    planted: 'leader-cpu',
    flags: ['--profile', 'standalone'],
    profiles: {
      workload: '[workload]\nmix.children=1\nkeys=10000\nfolderSize=10000\nvalueSize=8\nsessions=2\ninFlight=4',
    },
  },
  {
    name: 'slow-generator',
    planted: 'load-generator',
    flags: ['--profile', 'standalone', '--in-flight', '2'],
    environment: { NODE_OPTIONS: `--import=${new URL('slow-generator.mjs', import.meta.url).href}` },
  },
  {
    name: 'small-heap',
    planted: 'gc',
    engine: 'apache',
    flags: ['--profile', 'standalone', '--heap', '64MiB'],
    profiles: { workload: '[workload]\nkeys=4300\nvalueSize=8KiB\ninFlight=2' },
  },
]
