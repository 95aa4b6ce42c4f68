import { runAgent } from '../../harness/hosts/agent/run-agent.ts'
import type { ExitCode } from '../shell/failure.ts'
import { EXIT } from '../shell/failure.ts'
import type { Shell } from '../shell/shell.ts'

/** Standard output belongs to the messages, so nothing else is printed. */
export async function agent({ version, signal, streams }: Shell): Promise<ExitCode> {
  await runAgent({ ...streams(), version, signal })
  return EXIT.done
}
