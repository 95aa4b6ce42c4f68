/** The texts of the rules in `checks-heap.ts`. */
import * as fix from '../fix-class.ts'
import type { RuleText } from '../lint-rule.ts'

export const HEAP_RULES = [
  {
    id: 'whole-heap-vs-ram',
    severity: 'warning',
    enforcement: 'advice',
    when: 'the heap is larger than 75 % of the memory, or smaller than 3 times the newest snapshot',
    why: 'With too much heap the machine swaps, and all requests wait. With too little heap, long GC pauses disconnect servers and clients.',
    mend: 'Set the heap to at least 3 times the snapshot size and at most 75 % of the memory. Check it under load.',
    rollout: fix.NEW_HEAP,
    source: 'advice',
  },
  {
    id: 'jvm-option-lost',
    severity: 'warning',
    enforcement: 'silent',
    when: 'a JVM option does not reach Java, or is overridden by another one, such as -XX:MaxRAMPercentage by the -Xmx of the start script',
    why: 'The server runs without the option.',
    mend: 'Put the option once into a variable that the start script reads, with quotes around the whole value, or delete it.',
    rollout: fix.LOST_OPTION,
    source: 'bin/zkEnv.sh, bin/zkServer.sh',
  },
  {
    id: 'initial-heap-above-max',
    severity: 'error',
    enforcement: 'jvm-refusal',
    when: '-Xms is larger than -Xmx, which the start script can set',
    why: 'The heap cannot start above its maximum.',
    mend: 'Set -Xmx to at least the size of -Xms.',
    message: 'Initial heap size set to a larger value than the maximum heap size',
    rollout: fix.ROLLING,
    source: 'HotSpot, GCArguments',
  },
] as const satisfies readonly RuleText[]
