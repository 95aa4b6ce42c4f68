import { readdirSync } from 'node:fs'
import { join } from 'node:path'

const LOG_NAME = /^log\.([0-9a-f]+)$/
/** Names of files that a server ignores, such as those with a temporary suffix, do not match. */
const SNAPSHOT_NAME = /^snapshot\.([0-9a-f]+)(\.gz|\.snappy)?$/

export interface ApacheFile {
  readonly path: string
  /** From the name. */
  readonly zxid: number
}

/** The files of a transaction log, oldest first. */
export function logsIn(folder: string): readonly ApacheFile[] {
  return filesIn(folder, LOG_NAME)
}

/** Newest first, which is the order in which a server tries them. */
export function snapshotsIn(folder: string): readonly ApacheFile[] {
  return filesIn(folder, SNAPSHOT_NAME).reverse()
}

function filesIn(folder: string, pattern: RegExp): ApacheFile[] {
  return readdirSync(folder)
    .flatMap((name) => {
      const [, zxid] = pattern.exec(name) ?? []
      return zxid === undefined ? [] : [{ path: join(folder, name), zxid: Number.parseInt(zxid, 16) }]
    })
    .sort((one, other) => one.zxid - other.zxid)
}
