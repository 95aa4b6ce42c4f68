import { ZktuneError } from '../../base/kernel/errors.ts'
import type { WorkloadFlags } from '../../library/call/options.ts'
import type { TraceOptions } from '../../tools/learn/trace-recorder.ts'

/** @returns null without `--trace`. @throws ZktuneError UsageConflict */
export function traceOptionsOf({ trace, keepPaths }: Pick<WorkloadFlags, 'trace' | 'keepPaths'>): TraceOptions | null {
  if (trace !== undefined) return { file: trace, keepsPaths: keepPaths === true }
  if (keepPaths !== true) return null
  throw new ZktuneError('UsageConflict', {
    where: '--keep-paths',
    what: 'it has an effect only on a trace, because a profile has no paths',
    mend: 'Add --trace FILE, or remove it.',
  })
}
