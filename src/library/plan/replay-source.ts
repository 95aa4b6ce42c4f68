import { basename, resolve } from 'node:path'
import type { Profile } from '../../plan/profiles/profile.ts'
import { readProfile } from '../../plan/profiles/profile-text.ts'
import type { ReplayedTrace } from '../../plan/workload/recorded-load.ts'
import { readTraceHeader } from '../../harness/load/trace/trace-reader.ts'

/** The file of `--replay`, and the workload that resembles it. */
interface ReplaySource {
  readonly trace: ReplayedTrace
  /** Plans and warm-ups use it, unless `--workload` names another one. */
  readonly workload: Profile
}

/** @throws ZktuneError when the file is not a trace */
export function replaySourceOf(file: string): ReplaySource {
  const { requests, seconds, workload } = readTraceHeader(file)
  const name = /^[\w-]+/.exec(basename(file))?.[0] ?? 'trace'
  const lines = [
    '[profile]',
    `name=${name}`,
    'concern=workload',
    'description=a trace',
    'extends=mixed',
    '',
    '[workload]',
    ...Object.entries(workload ?? {}).map(([key, value]) => `${key}=${value}`),
  ]
  return {
    trace: { file: resolve(file), requestCount: requests, seconds },
    workload: readProfile({ file, name, text: `${lines.join('\n')}\n` }),
  }
}
