/** The prediction for one server, from its files and its data folder. */
import type { ServerView } from '../../config/deployment/server-view.ts'
import { stated } from '../../config/production/production.ts'
import { predict, type ResourcePrediction } from '../sizing/prediction.ts'
import { provisionOf } from '../sizing/provision-of.ts'

export function predictedFor({ files, release, dataDir }: ServerView): ResourcePrediction {
  const snapshotBytes = dataDir?.snapshotSizeBytes ?? null
  const facts = snapshotBytes === null ? {} : { snapshotBytes: stated(snapshotBytes, files.file) }
  return predict(facts, provisionOf({ servers: [files] }, facts, undefined, release))
}
