import type { RunPlan } from '../../plan/model/plan.ts'
import { apacheEngine } from './apache/apache-engine.ts'
import { findZooKeeper } from './apache/find-zookeeper.ts'
import { requireClasses } from './apache/required-classes.ts'
import type { Ensemble } from './ensemble.ts'
import { connectEnsemble } from './remote/remote-ensemble.ts'
import { startPlannedEnsemble } from './start-ensemble.ts'
import type { RunOptions } from './ensemble-options.ts'

/**
 * Checks that the software for the plan's engine is installed and runs. Useful before other work that precedes the
 * start.
 * @throws ZktuneError see `apacheEngine`
 */
export async function requireEngine({ apache, settings }: RunPlan): Promise<void> {
  if (apache === null) return
  await apacheEngine({ ...apache, environment: process.env })
  requireClasses(settings, findZooKeeper({ home: apache.zookeeperHome, environment: process.env }))
}

/**
 * Starts the ensemble of a plan, or connects to a remote one.
 * @throws ZktuneError see `startEnsemble`; for a remote ensemble, see `connectEnsemble`
 */
export async function openEnsemble(plan: RunPlan, options: RunOptions = {}): Promise<Ensemble> {
  if (plan.remote === null) return await startPlannedEnsemble(plan, options)
  return await connectEnsemble(plan.remote, { ...options, provesUser: plan.clients.auth === 'digest' })
}
