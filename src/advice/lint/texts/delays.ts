/** The texts of the rules in `checks-delays.ts`. A trial can have chosen these values, so no fix changes them. */
import * as fix from '../fix-class.ts'
import type { RuleText } from '../lint-rule.ts'

export const DELAY_RULES = [
  {
    id: 'setting-delays-requests',
    severity: 'info',
    enforcement: 'advice',
    when: 'flushDelay is 6 to 50, maxBatchSize or request_throttle_max_requests is 1 to 9, or the root logger is at DEBUG or TRACE',
    why: 'Requests can wait for this setting, although the server has headroom.',
    mend: 'Keep it if a measurement has shown that it helps. To see its cost, give zktune doctor this file and --from host:port.',
    rollout: fix.ROLLING,
    releases: '>=3.6',
    source: 'SyncRequestProcessor.run, RequestThrottler.run',
    tried: '3.9.7',
  },
  {
    id: 'cpu-limit-delays-requests',
    severity: 'info',
    enforcement: 'advice',
    when: 'a container or a unit has a CPU limit below one core',
    why: 'A server that reaches the limit is paused for the rest of the 100 ms period.',
    mend: 'Raise the limit if nr_throttled grows in its cpu.stat. zktune doctor reads that file beside mntr.',
    rollout: fix.ROLLING,
    source: 'Linux, CFS bandwidth control',
    tried: '3.9.7',
  },
] as const satisfies readonly RuleText[]
