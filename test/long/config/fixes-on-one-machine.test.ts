import { execFile } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'

import { expect, test } from 'vitest'
import { MACHINE_CASES } from '../../advice/lint/following/machine-cases.ts'
import { OneMachine } from '../../advice/lint/following/one-machine.ts'
import { LiveApache } from '../../releases/live-apache.ts'
import { homeOf, RELEASE_3_9 } from '../../releases/releases.ts'
import { has } from '../../support/machine.ts'

/** Only `inOwnNetwork` sets it. */
const OWN_NETWORK = 'ZKTUNE_TEST_OWN_NETWORK'

/** Runs one test of this file again, with its servers and its client in a new network namespace. */
async function inOwnNetwork(name: string): Promise<void> {
  const script = `ip link set lo up && unset ZKTUNE_TEST_TALLY && ${OWN_NETWORK}=1 exec npx vitest run --config vitest.long.ts --reporter=dot "$0" -t "$1"`
  const { stdout } = await promisify(execFile)('unshare', [
    '--net',
    'sh',
    '-c',
    script,
    fileURLToPath(import.meta.url),
    name,
  ])
  expect(stdout).toMatch(/Tests.*1 passed/)
}

for (const { rules, isOnlyAdvice, needsOwnNetwork = false, follow } of MACHINE_CASES) {
  const name = `the data and the session survive the fix of ${rules.join(', ')}`
  test.runIf(has(...(needsOwnNetwork ? (['network namespaces', 'iproute2'] as const) : [])))(name, async () => {
    const home = homeOf(RELEASE_3_9)
    if (needsOwnNetwork && process.env[OWN_NETWORK] === undefined) return inOwnNetwork(name)
    await using machine = await OneMachine.open(await LiveApache.find(home))
    await follow(machine)
    await machine.expectIntact()
    if (isOnlyAdvice !== true) expect(rules.flatMap((rule) => machine.finding(rule) ?? [])).toEqual([])
  })
}
