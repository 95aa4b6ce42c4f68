/** Maps two deployments to the scratch servers of one ensemble. */
import { Secret } from '../../../base/kernel/secret.ts'
import { posix } from 'node:path'
import { ZktuneError } from '../../../base/kernel/errors.ts'
import { releaseOfVersion } from '../../../config/catalogue/release.ts'
import type { DeployedServer, Deployment } from '../../../config/deployment/deployment.ts'
import { ServerView } from '../../../config/deployment/server-view.ts'
import { outsideOf } from '../../../config/deployment/volumes.ts'
import { everyServer, readDeployment } from '../../../config/files/server-files.ts'
import { UserFiles } from '../../../config/files/user-files.ts'
import { RELEASE_DEFAULT } from '../../../config/lint/lint.ts'
import { ensembleSizeText } from '../../../config/profile/ensemble-size.ts'
import type { Plan } from '../../../config/profile/plan.ts'
import { revealedSettings } from '../../../config/profile/planned-setting.ts'
import { propertyLine } from '../../../config/zoocfg/properties.ts'
import { connectsWithTls } from '../../../harness/ensemble/server-config.ts'
import type { ServerSetup } from '../../../harness/ensemble/server-control.ts'
import { testPlan } from './test-setup.ts'

/** The servers before or after a change. */
export interface ChangeSide {
  readonly plan: Plan
  /** The user's files. Unless both sides have them, only the settings of the plans are compared. */
  readonly deployment?: Deployment | null
}

export interface DeployedSide extends ChangeSide {
  readonly deployment: Deployment
}

export interface PlannedChange {
  readonly before: DeployedSide
  readonly after: DeployedSide
  /** False if the deployments are made from the plans. */
  readonly hasFiles: boolean
  /** By id from 1. */
  readonly servers: readonly ServerChange[]
}

/** A server of the user in both deployments; null: that deployment lacks it. */
export interface ServerPair {
  readonly old: ServerView | null
  readonly next: ServerView | null
}

/** One test server before and after the change. */
export interface ServerChange {
  readonly from: ServerSetup
  readonly to: ServerSetup
  /** Null without deployments. */
  readonly views: readonly [before: ServerView, after: ServerView] | null
}

/** With every container: those that mount the same zoo.cfg can still differ. */
export function wholeDeployment(path: string): Deployment {
  const files = new UserFiles()
  return { ...readDeployment(path, files), servers: everyServer(path, files) }
}

/** @throws ZktuneError NotSupported for a change that is no rolling restart of servers on this machine */
export function plannedChange(givenBefore: ChangeSide, givenAfter: ChangeSide): PlannedChange {
  refuseOtherEnsemble(givenBefore.plan, givenAfter.plan)
  const hasFiles = [givenBefore, givenAfter].every(({ deployment = null }) => deployment !== null)
  const deployed = ({ plan, deployment }: ChangeSide): DeployedSide => ({
    // The old deployment has loaded the state.
    plan: givenBefore.plan.state === undefined ? plan : { ...plan, state: givenBefore.plan.state },
    deployment: (hasFiles ? deployment : null) ?? deploymentOf(plan),
  })
  const before = deployed(givenBefore)
  const after = deployed(givenAfter)
  const pairs = hasFiles ? serverPairs(before, after) : []
  const servers = Array.from({ length: before.plan.voters + before.plan.observers }, (_, index) => {
    const old = pairs[index]?.old ?? pairs[0]?.old ?? null
    const next = pairs[index]?.next ?? pairs[0]?.next ?? null
    if (old !== null && next !== null) refuseOtherMembers(old, next)
    const views = old === null || next === null ? null : ([old, next] as const)
    return { ...setupsOf(testPlan(before.plan, old), testPlan(after.plan, next), old, next), views }
  })
  return { before, after, hasFiles, servers }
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
  const viewOf = (server: DeployedServer | undefined, { plan }: DeployedSide): ServerView | null =>
    server === undefined
      ? null
      : new ServerView(server, releaseOfVersion(plan.apache?.version ?? null) ?? RELEASE_DEFAULT)
  return [...partners, ...left].map((partner, index) => ({
    old: viewOf(old[index] ?? shared(old), before),
    next: viewOf(partner, after),
  }))
}

function deploymentOf({ settings }: Plan): Deployment {
  const lines = revealedSettings(settings).map(({ key, value }) => `${propertyLine(key, value)}\n`)
  return { name: 'the profiles', servers: [{ file: 'the profiles', text: new Secret(lines.join('')) }] }
}

function setupsOf(
  before: Plan,
  after: Plan,
  old: ServerView | null,
  next: ServerView | null,
): Pick<ServerChange, 'from' | 'to'> {
  const written = [foldersOf(before, old), foldersOf(after, next)] as const
  const wasMounted = mounted(written[0], old)
  const isMounted = mounted(written[1], next)
  const [was, is] = wasMounted === null || isMounted === null ? written : [wasMounted, isMounted]
  // Equal paths get the same scratch folder. Earlier entries win.
  const names = [
    [was.data, 'data'],
    [was.log, 'log'],
    [is.data, 'new-data'],
    [is.log, 'new-log'],
  ] as const
  const nameOf = (path: string): string => names.find(([known]) => known === path)?.[1] ?? ''
  const setupOf = (plan: Plan, { data, log }: Folders, hasOtherClientPort: boolean): ServerSetup => {
    return { plan, dataDir: nameOf(data), dataLogDir: log === data ? null : nameOf(log), hasOtherClientPort }
  }
  const { tls, hasOtherClientPort } = clientPortOf(before, after, old, next)
  // The clients keep their login, so the servers keep their user.
  const auth = before.clients.auth === 'sasl' ? 'sasl' : after.clients.auth
  return {
    from: setupOf(before, was, false),
    to: setupOf({ ...after, clients: { tls, auth } }, is, hasOtherClientPort),
  }
}

interface Folders {
  readonly data: string
  readonly log: string
}

/** The paths as the server would open them: `/data/` is `/data`, and `/data # comment` is not. They are only compared. */
function foldersOf({ logParent, splitsLog }: Plan, view: ServerView | null): Folders {
  const normal = (path: string): string => posix.normalize(`${path}/`)
  const data = normal(view?.whole('dataDir')?.reveal() ?? '')
  const log = logParent ?? view?.whole('dataLogDir')?.reveal() ?? (splitsLog ? `${data}log` : data)
  return { data, log: normal(log) }
}

/** The places of the folders outside of a container, so that another volume is another folder; null: unknown. */
function mounted(folders: Folders, view: ServerView | null): Folders | null {
  const [data, log] = [folders.data, folders.log].map((path) => view && outsideOf(view, path))
  return data && log ? { data: posix.normalize(data.path), log: posix.normalize(log.path) } : null
}

/**
 * A scratch server has one client port. It stands for the port that the old clients use, as long as the new deployment
 * listens there.
 */
function clientPortOf(
  before: Plan,
  after: Plan,
  old: ServerView | null,
  next: ServerView | null,
): { readonly tls: Plan['clients']['tls']; readonly hasOtherClientPort: boolean } {
  const planned = { tls: after.clients.tls, hasOtherClientPort: false }
  if (old === null || next === null) return planned
  const was = portsOf(old)
  const is = portsOf(next)
  const hasTls = before.clients.tls !== 'none'
  const used = hasTls ? (was.secure ?? was.plain) : was.plain
  if (used !== is.plain && used !== is.secure) return { ...planned, hasOtherClientPort: true }
  const keepsTls = hasTls && (used === is.secure || next.isTrue('client.portUnification'))
  if (!keepsTls) return planned
  const isAnonymous = next.written('ssl.clientAuth')?.toLowerCase() === 'none'
  return { ...planned, tls: isAnonymous ? 'server' : 'mutual' }
}

/** The ports of all members are one text, because a zoo.cfg does not say which member reads it. */
function portsOf(view: ServerView): { readonly plain: string; readonly secure: string | null } {
  const listed = (kind: 'client' | 'secureClient'): string =>
    [...new Set(view.members.servers.flatMap((server) => server[kind]?.port ?? []))].sort().join()
  return {
    plain: view.line('clientPort')?.value ?? listed('client'),
    secure: view.line('secureClientPort')?.value ?? (listed('secureClient') || null),
  }
}

function refuseOtherEnsemble(before: Plan, after: Plan): void {
  if ([before, after].some((plan) => plan.remote !== null || plan.hosts !== undefined))
    throw refusal('it restarts only servers that zktune starts on this machine', 'Rehearse with a zoo.cfg.')
  if (before.engine !== after.engine)
    throw refusal('the engines cannot read the data of each other', 'Use the same engine for both.')
  if (before.voters !== after.voters || before.observers !== after.observers)
    throw otherMembers(`from ${ensembleSizeText(before)} to ${ensembleSizeText(after)}`)
  if (before.links.length > 0 && connectsWithTls(before.settings) !== connectsWithTls(after.settings))
    throw refusal('a simulated network cannot follow a change of sslQuorum', 'Rehearse without the --link flags.')
}

function refuseOtherMembers(old: ServerView, next: ServerView): void {
  const [was, is] = [old, next].map(({ members }) =>
    members.servers
      .toSorted((one, other) => one.id - other.id)
      .map(({ id, role }) => (role === 'observer' ? `${id} (observer)` : id))
      .join(', '),
  )
  if (was !== is && was !== '' && is !== '') throw otherMembers(`from the servers ${was} to ${is}`)
}

function otherMembers(how: string): ZktuneError {
  return refusal(
    `the members change ${how}`,
    'Use the same server.N ids and roles in both files to rehearse the other changes.',
  )
}

function refusal(why: string, mend: string): ZktuneError {
  return new ZktuneError('NotSupported', { where: 'rehearsal', what: `cannot rehearse this change: ${why}`, mend })
}
