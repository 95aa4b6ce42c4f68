/** The data and the clients in the inputs of a diagnosis, as `--from` would read them. */
import { gather } from '../../base/kernel/problems.ts'
import { mergedFacts } from '../../config/production/merge.ts'
import type { Facts } from '../../config/production/production.ts'
import { isKeeper } from '../../harness/ensemble/answers/answer-values.ts'
import type { DataFiles } from '../../tools/doctor/input/data-files.ts'
import type { Inputs } from '../../tools/doctor/input/read-inputs.ts'
import { answerFacts } from '../../tools/production/answer-facts.ts'
import { dataFacts } from '../../tools/production/data-facts.ts'
import { serverCountIn } from '../../tools/sizing/provision-of.ts'

export function productionFacts({ answers, dataFolders, deployments }: Inputs, data: DataFiles): Facts {
  // The diagnosis itself reports damaged files.
  const ofData = gather([], () => dataFacts(data.sizes, dataFolders).facts)
  const ofZooKeeper = answers.filter(({ answer }) => !isKeeper(answer))
  return mergedFacts([ofData ?? {}, answerFacts(ofZooKeeper, serverCountIn(deployments[0] ?? null))])
}
