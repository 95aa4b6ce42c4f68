import { ALL_KNOWN } from '../../config/catalogue/knowledge.ts'
import { exactRelease } from '../../config/catalogue/release.ts'
import { NEW_SERVERS_RELEASE } from '../../config/catalogue/tested-releases.ts'
import { dataLossIn } from '../../advice/releases/release-notice.ts'
import { newServerFiles } from '../../report/recommend/files/new-server-files.ts'
import { newEnsembleOf } from '../../report/recommend/recommendation-files.ts'
import {
  isForNewServers,
  type Recommendation,
  hasConfiguration,
} from '../../tools/recommend/decision/recommendation.ts'
import { releaseNotices } from '../config/release-notices.ts'

/** Trials run on any installed release, but new servers must not get one that loses data. @param stated by the user */
export function withSafeRelease(recommendation: Recommendation, stated: string | undefined): Recommendation {
  const release = exactRelease(recommendation.zookeeperVersion)
  const isKept =
    stated !== undefined || !isForNewServers(recommendation) || (release !== null && dataLossIn(release) === null)
  return isKept ? recommendation : { ...recommendation, zookeeperVersion: NEW_SERVERS_RELEASE }
}

/** The settings of a profile can expose a bug that every release has. */
export function withExposedBugs(recommendation: Recommendation): Recommendation {
  const isOpen = isForNewServers(recommendation) && hasConfiguration(recommendation)
  const ensemble = isOpen ? newEnsembleOf(recommendation) : null
  if (ensemble === null) return recommendation
  const [{ name, content }] = newServerFiles(ensemble)
  const releases = releaseNotices([{ file: name, text: content, knowledge: ALL_KNOWN }], ensemble.zookeeperVersion)
  const isExposed = releases.some(({ bugs }) => bugs.some(({ isSerious, onlyWith }) => isSerious && onlyWith === null))
  return isExposed ? { ...recommendation, releases } : recommendation
}
