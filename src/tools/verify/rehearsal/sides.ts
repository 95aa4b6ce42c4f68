import { ZktuneError } from '../../../base/kernel/errors.ts'
import { releaseOfVersion, versionText } from '../../../config/catalogue/release.ts'
import type { DeployedServer, Deployment } from '../../../config/deployment/deployment.ts'
import { ServerView } from '../../../config/deployment/server-view.ts'
import { RELEASE_DEFAULT } from '../../../advice/lint/lint.ts'
import type { RunPlan } from '../../../plan/model/plan.ts'

/** The servers before or after a change. */
export interface ChangeSide {
  readonly plan: RunPlan
  /** The user's files. Unless both sides have them, only the settings of the plans are compared. */
  readonly deployment?: Deployment | null
}

export interface DeployedSide extends ChangeSide {
  readonly deployment: Deployment
}

export type SideName = 'before' | 'after'

export interface Sides extends Readonly<Record<SideName, DeployedSide>> {
  /** False if the deployments are made from the plans. */
  readonly hasFiles: boolean
}

/** A script asks for the same few views many times. */
const views = new WeakMap<DeployedServer, ServerView>()

/** The server in the release of a side. @param server default: the one from which the plan is made */
export function viewOn(
  { plan, deployment }: DeployedSide,
  server: DeployedServer | undefined = deployment.servers[0],
): ServerView {
  if (server === undefined) throw new RangeError('a deployment has at least one server')
  const release = releaseOfVersion(plan.apache?.version ?? null) ?? RELEASE_DEFAULT
  const known = views.get(server)
  if (known !== undefined && versionText(known.release) === versionText(release)) return known
  const view = new ServerView(server, release)
  views.set(server, view)
  return view
}

export function cannotRehearse(why: string, mend: string): ZktuneError {
  return new ZktuneError('NotSupported', { where: 'rehearsal', what: `cannot rehearse this change: ${why}`, mend })
}
