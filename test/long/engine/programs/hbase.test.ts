import { test } from 'vitest'
import { startEnsemble } from '../../../../src/harness/ensemble/start-ensemble.ts'
import { runHBase } from '../../../engine/programs/run-hbase.ts'

test('HBase works on the built-in engine, also while a master or the leader is missing', async () => {
  await using ensemble = await startEnsemble({ replicas: 3 })
  await runHBase({ ensemble, connect: ensemble.hosts, onStep: (step) => console.log(step) }, 2)
})
