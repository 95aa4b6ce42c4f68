import { equal } from 'node:assert/strict'
import { jarsOf } from '../../releases/releases.ts'
import { Worker } from './java-program.ts'
import { withoutLeader, type ProgramRun } from './program-run.ts'

const INSTANCES = 8
const SETTINGS = 50

/**
 * Runs a service of eight instances that use leader latches, caches, registrations and locks, replaces its leader, and kills the
 * leader of the ensemble.
 *
 * @param rounds how often each instance takes a lock, in each step
 * @throws when a recipe does not work
 */
export async function runCurator(run: ProgramRun, rounds: number): Promise<void> {
  const { connect, onStep } = run
  await using worker = new Worker(
    jarsOf('test/integration/engine/clients/curator.pom.xml', 'curator'),
    'CuratorWork.java',
    [connect],
  )
  const change = async (value: string): Promise<void> =>
    equal(await worker.do(`configure ${SETTINGS} ${value}`), String(INSTANCES))

  await onStep(`${INSTANCES} instances of a service start, elect a leader and register themselves`)
  equal(await worker.do(`start ${INSTANCES}`), String(INSTANCES))

  await onStep(`the leader writes ${SETTINGS} settings, which all instances cache`)
  await change('first')

  await onStep(`each instance takes a lock ${rounds} times, and changes a znode`)
  equal(await worker.do(`work ${rounds}`), String(INSTANCES * rounds))

  await onStep('the leading instance ends, and a new one starts')
  equal(await worker.do('replace'), String(INSTANCES))

  await onStep('the leader of the ensemble is killed, and the service continues without it')
  await withoutLeader(run, async () => {
    await change('second')
    equal(await worker.do(`work ${rounds}`), String(2 * INSTANCES * rounds))
  })
}
