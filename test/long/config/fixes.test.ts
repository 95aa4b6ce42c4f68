import { beforeAll, describe, expect, test } from 'vitest'
import { Secret } from '../../../src/base/kernel/secret.ts'
import { ALL_KNOWN } from '../../../src/config/catalogue/knowledge.ts'
import type { TypedFinding } from '../../../src/advice/lint/lint-rule.ts'
import { securityPlan } from '../../../src/advice/lint/security/security-plan.ts'
import { securityRisks } from '../../../src/advice/lint/security/security-risks.ts'
import { CLEAN_STANDALONE, withLines } from '../../advice/lint/cases.ts'
import { fixGroups, followFixes, RISK_CASES } from '../../advice/lint/following/fix-cases.ts'
import { followIncident } from '../../advice/lint/following/incident.ts'
import { INCIDENTS } from '../../advice/lint/following/incident-cases.ts'
import { followSteps } from '../../advice/lint/following/operator.ts'
import { Production } from '../../advice/lint/following/production.ts'
import { LiveApache } from '../../releases/live-apache.ts'
import { homeOf, RELEASE_3_9 } from '../../releases/releases.ts'
import { loginIn } from './surroundings.ts'

let apache: LiveApache

beforeAll(async () => {
  apache = await LiveApache.find(homeOf(RELEASE_3_9))
})

describe('the data and the session survive the fix of', () => {
  for (const group of fixGroups()) test(group.name, () => followFixes(apache, group))
})

describe('the data and the session survive the fault and the fix of', () => {
  for (const incident of INCIDENTS)
    test(incident.faults.map(([rule]) => rule).join(', '), () => followIncident(apache, incident))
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

test.each(RISK_CASES)(
  'the plan of lint --security closes every risk of %s while a client works',
  async (_, text, expected) => {
    await using production = await Production.open(apache, text, (made) => {
      if (text.includes('enableSasl')) Object.assign(made.properties, loginIn(made.folder))
    })
    const risksNow = (): readonly TypedFinding[] =>
      securityRisks([{ file: 'zoo.cfg', knowledge: ALL_KNOWN, text: new Secret(production.text) }], {
        major: 3,
        minor: 9,
      })
    const closed = new Set<string>()
    for (let round = 0; round < 2; round++) {
      const risks = risksNow()
      for (const { rule, step } of securityPlan(risks)) {
        const risk = risks.find((each) => each.rule === rule)
        if (risk !== undefined) await followSteps(production, risk, [step.replace(/ Fix: .*/, '')])
        closed.add(rule)
      }
    }
    await production.expectIntact()
    expect(risksNow()).toEqual([])
    expect(closed).toEqual(new Set(expected))
  },
)
