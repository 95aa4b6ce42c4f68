import { beforeAll, describe, expect, test } from 'vitest'
import { securityPlan } from '../../../src/config/lint/security/security-plan.ts'
import { securityRisks } from '../../../src/config/lint/security/security-risks.ts'
import { CLEAN_STANDALONE, withLines } from '../../config/lint/cases.ts'
import { fixGroups, followFixes, openEnsemble } from '../../config/lint/following/fix-cases.ts'
import { followSteps } from '../../config/lint/following/operator.ts'
import { Production } from '../../config/lint/following/production.ts'
import { LiveApache } from '../../releases/live-apache.ts'
import { homeOf, RELEASE_3_9 } from '../../releases/releases.ts'

let apache: LiveApache

beforeAll(async () => {
  apache = await LiveApache.find(homeOf(RELEASE_3_9))
})

describe('the data and the session survive the fix of', () => {
  for (const group of fixGroups()) test(group.name, () => followFixes(apache, group))
})

test.each([
  ['digest.enabled=false', 'digest.enabled=true', 'exited with code'],
  ['dataDir=/srv/data # snapshots', 'dataDir=/srv/data', 'exited with code'],
  ['admin.enableServer=true', 'admin.enableServer=true\nadmin.forceHttps=true', 'the AdminServer does not listen'],
])('without its steps, the change from %j to %j fails', async (before, after, failure) => {
  await using production = await Production.open(apache, withLines(CLEAN_STANDALONE, before).join('\n'))
  production.text = withLines(CLEAN_STANDALONE, after).join('\n')
  await expect(production.restartEach().then(() => production.expectIntact())).rejects.toThrow(failure)
})

test('the plan of lint --security closes every risk of an open ensemble while its client works', async () => {
  const risksOf = (text: string) => securityRisks([{ file: 'zoo.cfg', text }], { major: 3, minor: 9 })
  await using production = await Production.open(apache, openEnsemble())
  // TLS between the servers opens the next risk: host names are not checked.
  for (let round = 0; round < 2; round++) {
    const risks = risksOf(production.text)
    for (const { rule, step } of securityPlan(risks)) {
      const risk = risks.find((each) => each.rule === rule)
      if (risk !== undefined) await followSteps(production, risk, [step.replace(/ Fix: .*/, '')])
    }
    await production.expectIntact()
  }
  expect(risksOf(production.text)).toEqual([])
})
