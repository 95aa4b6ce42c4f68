/** The limits of the test keys, logins, addresses, folders and waits that stand in for those of the user. */
import type { ServerView } from '../../../config/deployment/server-view.ts'
import { effectiveOptions } from './deployment-facts.ts'
import { namesLogFile } from './logging-options.ts'
import type { FileFindings } from './new-findings.ts'
import type { PlannedChange } from './planned-change.ts'
import { hasSameTiming, longestTickMs, QUIET_TICK_MAX_MS } from './quiet-period.ts'
import type { Difference } from './rehearsal.ts'
import { HEARTBEATS, KERBEROS } from './request-names.ts'

/** By the name of a tested difference. */
const STAND_INS: readonly (readonly [names: RegExp, warning: string])[] = [
  [
    /Store\.location$/,
    'The rehearsal used test certificates instead of your stores. Check their passwords, host names and authorities.',
  ],
  [
    /^(java\.security\.auth\.login\.config|quorum\.auth\.enableSasl|authProvider\.)/,
    'The rehearsal used a test user with a password instead of your JAAS file. Check its sections and users.',
  ],
  [/^server\./, 'The test servers had their own addresses. Check that your servers and clients reach the new ones.'],
]

const MEMBERS_AND_LOGINS = /^server\.|auth|sasl|kerberos|krb5|jaas/i

export function standInFindings(
  { before, after, servers, script }: PlannedChange,
  differences: readonly Difference[],
): FileFindings {
  const tested = differences.filter(({ untested }) => untested === null)
  const warnings = STAND_INS.filter(([names]) =>
    tested.some((each) => each.after !== null && names.test(each.name)),
  ).map(([, warning]) => warning)
  const options = servers.flatMap(({ to }) => (to.jvmOptions.length === 0 ? [] : effectiveOptions(to.view)))
  if (options.some(({ text }) => namesLogFile(text.reveal())))
    warnings.push(
      'The test servers wrote the log of the JVM into their own folder. Java does not start if yours is missing.',
    )
  if (before.plan.clients.auth !== 'none' && after.plan.clients.auth === 'none')
    warnings.push(
      'The test znodes admit everyone. A client without a login cannot use your znodes whose ACL names a user.',
    )
  const hasLongTick =
    !hasSameTiming(before.plan, after.plan) && longestTickMs(before.plan, after.plan) > QUIET_TICK_MAX_MS
  const untested =
    hasLongTick && script.first.length > 1
      ? [{ name: HEARTBEATS, reason: 'a tick is longer than the quiet period' }]
      : []
  const hasKerberos = servers.some(({ from, to }) => usesKerberos(from.view) || usesKerberos(to.view))
  if (hasKerberos && differences.some(({ name }) => MEMBERS_AND_LOGINS.test(name)))
    untested.push({
      name: KERBEROS,
      reason: 'the rehearsal used passwords instead of Kerberos, which also checks hosts, principals and keytabs',
    })
  else if (hasKerberos) warnings.push('The rehearsal used passwords instead of Kerberos.')
  return { errors: [], untested, warnings }
}

/** zktune does not read the JAAS file, so only settings and options tell. */
function usesKerberos(view: ServerView): boolean {
  const keys = [...view.lines.map(({ key }) => key), ...(view.jvm?.properties.keys() ?? [])]
  return keys.some((key) => /kerberos|krb5|auth_to_local|^jaasLoginRenew$/i.test(key))
}
