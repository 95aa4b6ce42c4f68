/**
 * A killed server cannot remove a file `initialize` that was created just before its end. That file must not give
 * the server a vote after its data has been moved away.
 */
import { existsSync, rmSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { INITIALIZE_FLAG } from '../server/initialize-flag.ts'
import type { ServerSettings } from '../server/settings.ts'
import { STATE_FOLDER } from '../server/stored-state.ts'
import { PID_FILE } from './pid-file.ts'

/** The creation of a file also changes its folder, up to one tick of the kernel's clock later. */
const SAME_MOMENT_MS = 10

/** Removes the file if the last process was killed, and the file is older than the loss of the data. Call it before the pid file is written. */
export function withoutLeftoverFlag(settings: ServerSettings, onNote: (note: string) => void): ServerSettings {
  const { dataDir, dataLogDir } = settings
  const path = join(dataDir, INITIALIZE_FLAG)
  const flag = statSync(path, { throwIfNoEntry: false })
  if (flag === undefined || !existsSync(join(dataDir, PID_FILE))) return settings
  const lostDataLater = (folder: string): boolean =>
    !existsSync(join(folder, STATE_FOLDER)) &&
    (statSync(folder, { throwIfNoEntry: false })?.mtimeMs ?? 0) > flag.ctimeMs + SAME_MOMENT_MS
  if (![dataDir, dataLogDir].some(lostDataLater)) return settings
  rmSync(path)
  onNote(`removed ${path}: it is older than the loss of the data. Create it again to let this server vote without data`)
  return { ...settings, isInitial: false }
}
