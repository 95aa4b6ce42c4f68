/** The serious bugs of the releases that the inputs name. */
import { parseRelease, type Release, versionText } from '../../config/catalogue/release.ts'
import type { Deployment } from '../../config/deployment/deployment.ts'
import { ServerView } from '../../config/deployment/server-view.ts'
import type { Setup } from '../../advice/releases/exposure.ts'
import { isWorthTelling, releaseNotice, type ReleaseNotice } from '../../advice/releases/release-notice.ts'
import type { EvidenceSet } from './evidence-set.ts'
import type { InputAnswer } from '../inputs/read-inputs.ts'

type Seen = NonNullable<Setup['seen']>

/** For the last release of each server, or else for the tags of the images. */
export function releaseNotices(
  evidence: EvidenceSet,
  deployments: readonly Deployment[],
  seen: Seen,
): readonly ReleaseNotice[] {
  const servers = deployments.flatMap((each) => each.servers)
  const reported = evidence.lastReported('release').flatMap((text) => parseRelease(text) ?? [])
  const known: readonly Release[] = reported.length > 0 ? reported : servers.flatMap(({ release }) => release ?? [])
  return [...new Map(known.map((release) => [versionText(release), release])).values()]
    .map((release) =>
      releaseNotice(release, { servers: servers.map((server) => new ServerView(server, release)), seen }),
    )
    .filter(isWorthTelling)
}

/** The conditions of bugs that logs and answers show. */
export function seenConditions(evidence: EvidenceSet, answers: readonly InputAnswer[]): Seen {
  const factories = evidence.lastReported('serverCnxnFactory')
  const roles = answers.flatMap(({ answer }) => answer.counters.get('server_state') ?? [])
  const isEnsemble = evidence.all('looking', 'elected').length > 0 || roles.some((role) => role !== 'standalone')
  const isSingle =
    evidence.all('standalone').length + evidence.lineCount('single-start') > 0 || roles.includes('standalone')
  return {
    ...(isEnsemble || isSingle ? { ensemble: isEnsemble } : {}),
    ...(factories.length > 0 ? { netty: factories.some((name) => name.includes('Netty')) } : {}),
  }
}
