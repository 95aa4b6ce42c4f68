import { test } from 'vitest'
import { startEnsemble } from '../../../../src/harness/ensemble/start-ensemble.ts'
import { runSolr } from '../../../engine/programs/run-solr.ts'

test('SolrCloud works on the built-in engine, also while a node or the leader is missing', async () => {
  await using ensemble = await startEnsemble({ replicas: 3 })
  await runSolr({ ensemble, connect: ensemble.hosts, onStep: (step) => console.log(step) }, 2)
})
