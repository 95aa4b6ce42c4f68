import { parseRelease, versionText } from '../../config/catalogue/release.ts'
import type { DeployedServer } from '../../config/deployment/deployment.ts'
import { ServerView } from '../../config/deployment/server-view.ts'
import { isWorthTelling, releaseNotice, type ReleaseNotice } from '../../advice/releases/release-notice.ts'

/**
 * The known bugs for these servers, one notice for each release. A server whose release is only assumed gets none.
 *
 * @param version of all servers, if the user or the servers have told it; otherwise that of each server's image counts
 */
export function releaseNotices(
  servers: readonly DeployedServer[],
  version: string | undefined,
): readonly ReleaseNotice[] {
  const told = parseRelease(version ?? '')
  const views = servers.flatMap((server) => {
    const release = told ?? server.release
    return release === undefined ? [] : new ServerView({ ...server, release }, release)
  })
  const releases = new Map(views.map(({ release }) => [versionText(release), release]))
  return [...releases]
    .map(([text, release]) =>
      releaseNotice(release, { servers: views.filter((view) => versionText(view.release) === text) }),
    )
    .filter(isWorthTelling)
}
