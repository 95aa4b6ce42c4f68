import { readPeerRelays, withPeerRelays } from '../../engine/process/peer-relays.ts'
import { runServer } from '../../engine/process/run-server.ts'
import { readServerFiles } from '../../engine/process/server-files.ts'
import { startServer } from '../../engine/process/start-server.ts'
import { readDiskArgument } from '../../base/kernel/disk-model.ts'
import { errorText } from '../../base/kernel/errors.ts'
import { gather } from '../../base/kernel/problems.ts'
import type { ExitCode } from '../shell/failure.ts'
import { EXIT } from '../shell/failure.ts'
import type { ServerFlags } from '../../library/call/options.ts'
import { readGivenFile } from '../../files/profile-files.ts'
import type { Remark } from '../../config/zoocfg/findings.ts'
import type { Shell } from '../shell/shell.ts'

/** Runs one server in this process until the signal. Its messages go to stderr. */
export async function server(file: string, flags: ServerFlags, shell: Shell): Promise<ExitCode> {
  const { progress, signal } = shell
  const reaches = readPeerRelays(flags.reaches ?? [])
  const disk = flags.slowDisk === undefined ? null : readDiskArgument(flags.slowDisk)
  readGivenFile(file, 'configuration') // gives a clear error when the file is missing
  const { settings, config, remarks } = readServerFiles(file)
  for (const remark of await cautioned(remarks, file)) progress.note(errorText(remark))
  for (const { key, reason } of config.notHonoured) progress.note(`${key} is ignored by the built-in engine: ${reason}`)
  await runServer({
    start: (hooks) =>
      startServer(withPeerRelays(settings, reaches), { ...hooks, onNote: (note) => progress.note(note) }, disk),
    orphanRemoves: [],
    signal,
  })
  progress.note('Stopped.')
  return EXIT.interrupted
}

/** Loading lint delays the start, so only a file with a mistake pays for it. */
async function cautioned(remarks: readonly Remark[], file: string): Promise<readonly Remark[]> {
  if (remarks.length === 0) return remarks
  const { withCautions } = await import('../../advice/lint/cautions.ts')
  const { readOneServer } = await import('../../files/server-files.ts')
  return gather([], () => withCautions(remarks, readOneServer(file))) ?? remarks
}
