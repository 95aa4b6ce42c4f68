/** The limits of the test keys, logins, addresses, folders and waits that stand in for those of the user. */
import { effectiveOptions } from './deployment-facts.ts'
import { namesLogFile } from './logging-options.ts'
import type { FileFindings } from './new-findings.ts'
import type { PlannedChange } from './planned-change.ts'
import { hasSameTiming, longestTickMs, QUIET_TICK_MAX_MS } from './quiet-period.ts'
import type { Difference } from './rehearsal.ts'
import { HEARTBEATS } from './request-names.ts'

/** By the name of a tested difference. */
const STAND_INS: readonly (readonly [names: RegExp, warning: string])[] = [
  [
    /Store\.location$/,
    'Test certificates stood in for your stores. Check their passwords, host names and authorities.',
  ],
  [
    /^(java\.security\.auth\.login\.config|quorum\.auth\.enableSasl|authProvider\.)/,
    'A test user with a password stood in for your JAAS file. Check its sections and users.',
  ],
  [/^server\./, 'The test servers had their own addresses. Check that your servers and clients reach the new ones.'],
]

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
  return { errors: [], untested, warnings }
}
