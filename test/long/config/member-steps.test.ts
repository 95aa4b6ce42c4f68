/** The plan for another server list, followed on Apache 3.9 with data. */
import { expect, test } from 'vitest'
import { followMemberPlan } from '../../advice/lint/following/member-plan.ts'
import { fileWith, THREE } from '../../advice/rollout/deployments.ts'
import { Production } from '../../advice/lint/following/production.ts'
import { LiveApache } from '../../releases/live-apache.ts'
import { homeOf, RELEASE_3_9 } from '../../releases/releases.ts'

test.each([
  ['one server to three', '', THREE],
  ['three other servers', THREE, '4=zk4 5=zk5 6=zk6'],
  ['three other addresses', THREE, '1=zk4 2=zk5 3=zk6'],
])('the data survives the steps for %s', async (_, before, after) => {
  // The comment reserves the ports of an ensemble.
  const text = `# server.2\n${fileWith(before)}`
  await using production = await Production.open(await LiveApache.find(homeOf(RELEASE_3_9)), text)
  production.text = `# server.2\n${fileWith(after)}`
  await followMemberPlan(production)
  for (const id of production.ids) expect(production.textOf(id)).toBe(`# server.2\n${fileWith(after)}`)
  await production.expectIntact()
})
