/** Links each bottleneck that a run can report to the changes that `recommend` tests for it, or to the reason why no setting helps. */
import type { LimitingSetting } from '../../../harness/measure/bottleneck/signs.ts'
import type { BottleneckCause } from '../../../harness/measure/result/bench-result.ts'
import type { Cause } from '../trials/logged-trial.ts'
import { returnName } from './candidate.ts'

interface Relief {
  /** The names of candidates: returns to a default, and entries of `KNOWN_CHANGES`. Each is tested if it fits the user's files. */
  readonly changes: readonly string[]
  /** Why no setting helps, or none is left if the changes do not fit. A clause. */
  readonly otherwise: string
}

export const BOTTLENECK_REMEDIES: Readonly<Record<Exclude<BottleneckCause, 'setting'> | LimitingSetting, Relief>> = {
  globalOutstandingLimit: {
    changes: [returnName('globalOutstandingLimit'), 'more-open-requests'],
    otherwise: 'a still higher limit lets requests fill the heap',
  },
  request_throttle_max_requests: {
    changes: [returnName('request_throttle_max_requests')],
    otherwise: 'only the removal of that limit helps',
  },
  maxBatchSize: {
    changes: [returnName('maxBatchSize'), 'larger-flushes'],
    otherwise: 'a still larger batch delays each of its writes',
  },
  flushDelay: { changes: [returnName('flushDelay')], otherwise: 'only a shorter delay helps' },
  snapshots: {
    changes: [returnName('snapCount'), returnName('snapSizeLimitInKb'), 'fewer-snapshots'],
    otherwise: 'still rarer snapshots make each restart and each election slow',
  },
  gc: {
    changes: ['heap-for-speed', 'parallel-collector', 'g1-collector'],
    otherwise: 'the servers need more memory or less data',
  },
  'cpu-limit': { changes: ['cpu-limit'], otherwise: 'the servers need a higher limit, and machines with room for it' },
  'disk-syncs': { changes: ['larger-flushes', 'larger-log-steps'], otherwise: 'the log needs a faster disk' },
  'round-trips': {
    changes: ['more-open-requests', 'async-sending'],
    otherwise: 'the voters must be closer to each other',
  },
  'leader-cpu': { changes: [], otherwise: 'the leader needs a faster CPU, or cheaper requests' },
  'follower-cpu': { changes: [], otherwise: 'that server needs a faster CPU, or fewer clients' },
  'all-cores': { changes: [], otherwise: 'the test servers and their clients share these cores' },
  'few-requests': { changes: [], otherwise: 'the clients must send more requests at once' },
  'load-generator': { changes: [], otherwise: 'the servers can handle more than this machine can send' },
  'fixed-rate': { changes: [], otherwise: 'the servers kept up with the load' },
  unclear: { changes: [], otherwise: 'no measurement points to a setting' },
}

/** The names of the changes for a bottleneck, and for the limits that held back requests beside it. */
export function remediesFor(bottleneck: Cause): readonly string[] {
  return [...new Set([bottleneck.setting ?? bottleneck.cause, ...(bottleneck.reachedLimits ?? [])])].flatMap(
    (name) => remedyNamed(name).changes,
  )
}

/** A clause for a result that has tested no change. */
export function whyNoRemedy({ cause, setting }: Cause): string {
  return remedyNamed(setting ?? cause).otherwise
}

/** A journal can have any name. */
function remedyNamed(name: string): Relief {
  return Object.entries(BOTTLENECK_REMEDIES).find(([key]) => key === name)?.[1] ?? BOTTLENECK_REMEDIES.unclear
}
