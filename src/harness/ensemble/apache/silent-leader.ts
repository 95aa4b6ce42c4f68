/** With `leaderServes=no`, a leader of Apache ZooKeeper answers `srvr` like a server without a quorum. Only its log tells them apart. */
import { fileText } from '../../../base/io/file-text.ts'
import type { ServerPaths } from '../run-folders.ts'

/** @param paths of a running server that serves no clients */
export async function isSilentLeader({ config, output }: ServerPaths): Promise<boolean> {
  if (!/^leaderServes=no$/m.test(await fileText(config))) return false
  const log = await fileText(output)
  return log.lastIndexOf('Have quorum of supporters') > log.lastIndexOf(' LOOKING\n')
}
