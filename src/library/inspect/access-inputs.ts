/** Sorts the files of `inspect --access`. */
import { existsSync, statSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { gather } from '../../base/kernel/problems.ts'
import { secretFile } from '../../config/deployment/deployment.ts'
import { type ServerView, ownView } from '../../config/deployment/server-view.ts'
import { LOCAL_FILES } from '../../files/local-files.ts'
import { everyServer } from '../../files/server-files.ts'
import { UserFiles } from '../../files/user-files.ts'
import { findData } from '../../tools/fsck/data-folders.ts'
import { snapshotFormatOf } from '../../tools/fsck/data-sizes.ts'

interface AccessInputs {
  readonly views: readonly ServerView[]
  /** Data folders, snapshots, and configurations whose data is on this machine. */
  readonly data: readonly string[]
  readonly jaas: string | null
}

/** @throws ZktuneError for a file that is missing, or of no such kind */
export function accessInputs(paths: readonly string[]): AccessInputs {
  const data = paths.filter(
    (path) =>
      existsSync(path) &&
      (statSync(path).isDirectory() || (statSync(path).isFile() && snapshotFormatOf(path) !== null)),
  )
  const others = paths.filter((path) => !data.includes(path))
  const jaas =
    others.find((path) => !/\.ya?ml$/i.test(path) && /^[^#\n]*LoginModule\b/m.test(LOCAL_FILES.textOf(path) ?? '')) ??
    null
  const configurations = others.filter((path) => path !== jaas)
  return {
    views: configurations.flatMap(viewsOf),
    data: data.length > 0 ? data : configurations.filter((path) => gather([], () => findData(path, null)) !== null),
    jaas,
  }
}

/** The folder of a stage has the myid beside zoo.cfg. */
function viewsOf(path: string): readonly ServerView[] {
  const files = new UserFiles()
  const servers = everyServer(path, files)
  const myid = secretFile(files.bytes(join(dirname(path), 'myid')))
  return servers.map((server) => ownView(myid === null ? server : { ...server, myid }))
}
