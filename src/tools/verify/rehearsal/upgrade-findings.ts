/** The effects of another release that no step shows. */
import { exactRelease } from '../../../config/catalogue/release.ts'
import { releaseDifferences } from '../../../advice/releases/release-diff.ts'
import { hasQuorumSasl } from '../../../harness/ensemble/run-users.ts'
import type { FileFindings } from './new-findings.ts'
import { isUpgrade, type PlannedChange } from './planned-change.ts'
import type { NotRehearsed } from './rehearsal.ts'
import { hasJaas } from './test-security.ts'

/** Switches for features that no step uses, with the reason. */
const UNUSED_FEATURES: Readonly<Record<string, string>> = {
  'readonlymode.enabled': 'no step takes the quorum away, so no server is read-only',
  reconfigEnabled: 'no step changes the members',
  enforceQuota: 'the test data has no quotas',
}

const SASL_LOGINS: NotRehearsed = {
  name: 'SASL logins in the new release',
  reason: 'the run does not read your JAAS file, and its own login uses DIGEST-MD5 with fips-mode=false',
  risk: 'With fips-mode=true, the default since 3.9, newer releases refuse logins with a password.',
}

export function upgradeFindings(change: PlannedChange): FileFindings {
  if (!isUpgrade(change)) return { errors: [], untested: [], warnings: [] }
  const { before, after, servers } = change
  const view = change.hasFiles ? (servers[0]?.to.view ?? null) : null
  const hasLogin = [before, after].some(({ plan }) => plan.clients.auth === 'sasl' || hasQuorumSasl(plan.settings))
  const unused = [
    ...(hasLogin || (view !== null && hasJaas(view)) ? [SASL_LOGINS] : []),
    ...Object.entries(UNUSED_FEATURES)
      .filter(([key]) => view?.isTrue(key) === true)
      .map(([key, reason]) => ({ name: `${key} in the new release`, reason })),
  ]
  const from = exactRelease(before.plan.apache?.version ?? null)
  const to = exactRelease(after.plan.apache?.version ?? null)
  if (from === null || to === null) return { errors: [], untested: unused, warnings: [] }
  const known = releaseDifferences([from, to], after.deployment.servers[0] ?? null)
  const [oldName, newName] = known.releases
  return {
    errors: [],
    untested: [
      ...unused,
      ...known.removed.map((name) => ({ name, reason: `${newName} does not read this setting` })),
      ...known.newBugs
        .filter(({ isSerious }) => isSerious)
        .map(({ id, title }) => ({
          name: id,
          reason: `${newName} has this bug, and ${oldName} does not`,
          risk: title,
        })),
    ],
    warnings: [
      ...known.defaults.map(({ key, values: [was, is] }) => `The default of ${key} changes from ${was} to ${is}.`),
      ...known.changes.map((text) => `Only in ${known.isDowngrade ? oldName : newName}: ${text}`),
    ],
  }
}
