/** Rehearses a recommendation as `zktune verify --change-to` would. */
import { ZktuneError } from '../../base/kernel/errors.ts'
import type { Deployment } from '../../config/deployment/deployment.ts'
import { acceptedLosses } from '../../config/deployment/offer.ts'
import type { Plan } from '../../config/profile/plan.ts'
import { rehearsalProfiles } from '../../report/recommend/check-command.ts'
import { listedChanges } from '../../tools/recommend/listed-changes.ts'
import type { Recommendation, RehearsedChanges } from '../../tools/recommend/recommendation.ts'
import type { ChangeSide } from '../../tools/verify/rehearsal/planned-change.ts'
import { rehearse, REHEARSAL_SESSIONS } from '../../tools/verify/rehearsal/rehearse.ts'
import type { Caller } from '../call/caller.ts'
import { readPlan } from '../plan/plan-source.ts'
import type { RecommendFlags } from '../call/options.ts'
import { changedDeployment, type GivenFiles } from './changed-deployment.ts'
import { withStartingJvm } from './starting-jvm.ts'

/** No rolling restart makes these changes. Their steps are in the recommendation. */
const NOT_BY_RESTART = ['size', 'observers', 'security', 'dataLogDir']

/** @throws ZktuneError when there is nothing to rehearse, or the user's deployment does not run */
export async function rehearseChanges(
  recommendation: Recommendation,
  {
    given,
    flags,
    timeLimitMs,
  }: { readonly given: GivenFiles; readonly flags: RecommendFlags; readonly timeLimitMs?: number | undefined },
  { progress, signal }: Caller,
): Promise<RehearsedChanges> {
  const { plan, tuning, host, seed, quick, offers = [] } = recommendation
  const isByRestart = ({ key }: { readonly key: string }): boolean => !NOT_BY_RESTART.includes(key)
  const changes = tuning.changes.filter(isByRestart)
  const restarted = {
    ...recommendation,
    recommendedPlan: plan,
    tuning: { ...tuning, changes },
    offers: offers.map((offer) => ({ ...offer, changes: offer.changes.filter(isByRestart) })),
    ...(quick === undefined ? {} : { quick: { ...quick, changes: quick.changes.filter(isByRestart) } }),
  }
  const { before, after } = changedDeployment(restarted, given)
  // The rehearsal runs on the release of the trials.
  const zookeeperHome = plan.apache?.wanted?.hasChosenHome === true ? plan.apache.zookeeperHome : flags.zookeeperHome
  const { heap, dataDir, servers, keep = false } = flags
  const planOf = ({ name, servers: [server] }: Deployment): Plan => {
    const source = {
      engine: 'apache',
      javaEnv: true,
      profile: rehearsalProfiles(plan),
      config: name,
      seed: String(seed),
      sessions: String(REHEARSAL_SESSIONS),
      ...(zookeeperHome ? { zookeeperHome } : {}),
      ...(servers === undefined ? {} : { servers }),
      ...(heap === undefined ? {} : { heap }),
      ...(dataDir === undefined ? {} : { dataDir }),
    }
    const read = readPlan(source, [], server ?? null)
    // The heap must fit this machine, as in the trials.
    const heapBytes = withStartingJvm(read, host, null).apache?.heapBytes ?? null
    return { ...read, apache: read.apache && { ...read.apache, heapBytes } }
  }
  const sideOf = (deployment: Deployment): ChangeSide => ({ plan: planOf(deployment), deployment })
  if (listedChanges(restarted).length === 0) {
    const what = 'no rolling restart makes these changes'
    throw new ZktuneError('NotSupported', { where: 'rehearsal', what, mend: 'Follow their steps.' })
  }
  progress.note('Rehearsing the changes: a rolling restart with data and clients, and the way back.')
  const rehearsed = await rehearse(sideOf(before), sideOf(after), {
    signal,
    keep,
    // A search turns the syncs off only at the user's request.
    accepted: [
      ...(changes.some(({ key }) => key === 'forceSync') ? ['force-sync-off'] : []),
      ...acceptedLosses(offers),
    ],
    ...(timeLimitMs === undefined ? {} : { timeLimitMs }),
    onProgress: (step) => {
      if (progress.isInteractive) progress.show(step)
    },
  })
  signal.throwIfAborted()
  const { verdict, reason, longestOutageMs } = rehearsed
  const tested = rehearsed.differences.filter(({ untested }) => untested === null).map(({ name }) => name)
  const notRehearsed = listedChanges(recommendation).flatMap(({ key }) => (tested.includes(key) ? [] : [key]))
  return { verdict, reason, notRehearsed, longestOutageMs }
}
