/** Maps two deployments to the scratch servers of one ensemble. */
import { Secret } from '../../../base/kernel/secret.ts'
import type { DeployedServer, Deployment } from '../../../config/deployment/deployment.ts'
import type { ServerView } from '../../../config/deployment/server-view.ts'
import { everyServer, readDeployment } from '../../../files/server-files.ts'
import { UserFiles } from '../../../files/user-files.ts'
import { ALL_KNOWN } from '../../../config/catalogue/knowledge.ts'
import type { RunPlan } from '../../../plan/model/plan.ts'
import { revealedSettings } from '../../../plan/model/planned-setting.ts'
import { planChange } from '../../../advice/rollout/plan-change.ts'
import { propertyLine } from '../../../config/zoocfg/properties.ts'
import { connectsWithTls } from '../../../harness/ensemble/server-config.ts'
import { scriptOf, type Planner, type Script } from './script.ts'
import { cannotRehearse, viewOn, type ChangeSide, type DeployedSide, type Sides } from './sides.ts'
import { TestServers, type TestServer } from './test-servers.ts'

export interface PlannedChange extends Sides {
  /** In the order of `serverPairs`. */
  readonly servers: readonly ServerChange[]
  readonly script: Script
}

/** A server of the user in both deployments; null: that deployment lacks it. */
export interface ServerPair {
  readonly old: ServerView | null
  readonly next: ServerView | null
}

/** The test servers for a pair. The first server of a deployment stands in for one that it lacks. */
export interface ServerChange {
  readonly from: TestServer
  readonly to: TestServer
}

/** With every container: those that mount the same zoo.cfg can still differ. */
export function wholeDeployment(path: string): Deployment {
  const files = new UserFiles()
  return { ...readDeployment(path, files), servers: everyServer(path, files) }
}

/** @throws ZktuneError NotSupported for a change that servers on this machine cannot make */
export function plannedChange(
  givenBefore: ChangeSide,
  givenAfter: ChangeSide,
  planner: Planner = planChange,
): PlannedChange {
  refuseOtherEnsemble(givenBefore.plan, givenAfter.plan)
  const hasFiles = [givenBefore, givenAfter].every(({ deployment = null }) => deployment !== null)
  const deployed = ({ plan, deployment }: ChangeSide): DeployedSide => ({
    // The old deployment has loaded the state.
    plan: givenBefore.plan.state === undefined ? plan : { ...plan, state: givenBefore.plan.state },
    deployment: (hasFiles ? deployment : null) ?? deploymentOf(plan),
  })
  const before = deployed(givenBefore)
  const after = deployed(givenAfter)
  const sides = { before, after, hasFiles }
  const mapping = new TestServers(sides)
  const script = scriptOf(sides, mapping, planner)
  const servers = serverPairs(before, after).map(({ old, next }) => {
    const id = (old ?? next)?.id ?? 1
    return { from: mapping.whole('before', id, old?.files), to: mapping.whole('after', id, next?.files) }
  })
  return { ...sides, servers, script }
}

export function isUpgrade({ before, after }: PlannedChange): boolean {
  return before.plan.apache?.zookeeperHome !== after.plan.apache?.zookeeperHome
}

/** Containers pair by their names, other servers by their order. A single zoo.cfg stands for all servers. */
export function serverPairs(before: DeployedSide, after: DeployedSide): readonly ServerPair[] {
  const old = before.deployment.servers
  const next = after.deployment.servers
  const nameOf = ({ container }: DeployedServer): string | null => container?.name ?? null
  const namesake = (server: DeployedServer, others: readonly DeployedServer[]): DeployedServer | undefined =>
    others.find((other) => nameOf(server) !== null && nameOf(other) === nameOf(server))
  const shared = (servers: readonly DeployedServer[]): DeployedServer | undefined =>
    servers.length === 1 && servers[0]?.container === undefined ? servers[0] : undefined
  const left = next.filter((server) => namesake(server, old) === undefined)
  const partners = old.map((server) => namesake(server, next) ?? left.shift() ?? shared(next))
  return [...partners, ...left].map((partner, index) => ({
    old: viewIfAny(old[index] ?? shared(old), before),
    next: viewIfAny(partner, after),
  }))
}

function deploymentOf({ settings }: RunPlan): Deployment {
  const lines = revealedSettings(settings).map(({ key, value }) => `${propertyLine(key, value)}\n`)
  return {
    name: 'the profiles',
    servers: [{ file: 'the profiles', knowledge: ALL_KNOWN, text: new Secret(lines.join('')) }],
  }
}

function viewIfAny(server: DeployedServer | undefined, side: DeployedSide): ServerView | null {
  return server === undefined ? null : viewOn(side, server)
}

function refuseOtherEnsemble(before: RunPlan, after: RunPlan): void {
  if ([before, after].some((plan) => plan.remote !== null || plan.hosts !== undefined))
    throw cannotRehearse('it restarts only servers that zktune starts on this machine', 'Rehearse with a zoo.cfg.')
  if (before.engine !== after.engine)
    throw cannotRehearse('the engines cannot read the data of each other', 'Use the same engine for both.')
  if (before.links.length > 0 && connectsWithTls(before.settings) !== connectsWithTls(after.settings))
    throw cannotRehearse(
      'a simulated network cannot follow a change of sslQuorum',
      'Rehearse without the --link flags.',
    )
}
