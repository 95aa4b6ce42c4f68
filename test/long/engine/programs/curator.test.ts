import { test } from 'vitest'
import { startEnsemble } from '../../../../src/harness/ensemble/start-ensemble.ts'
import { runCurator } from '../../../engine/programs/run-curator.ts'

test('a service with Apache Curator works on the built-in engine, also while the leader is missing', async () => {
  await using ensemble = await startEnsemble({ replicas: 3 })
  await runCurator({ ensemble, connect: ensemble.hosts, onStep: (step) => console.log(step) }, 50)
})
