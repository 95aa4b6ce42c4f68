import { execFileSync } from 'node:child_process'

import { expect, test, vi } from 'vitest'

import { beginTutorial, blockOf } from '../../integration/tutorial-steps.ts'
import { homeOf } from '../../releases/releases.ts'

test('steps 5 to 7 of the tutorial recommend a change, rehearse it and find it applied', async () => {
  const { env, start, run } = await beginTutorial()
  // With the release in the cache of the tests, the command downloads nothing.
  const install = blockOf(5).script
  const release = homeOf(install.split(' ').at(-1) ?? '')
  env['XDG_CACHE_HOME'] = execFileSync('test/releases/cache', { encoding: 'utf8' }).trim()
  expect(await run(`${install} --maven`)).toContain(release)

  const advice = await run(blockOf(5, 1).script)
  if (!/^\+snapCount=/m.test(await run('cat advice/changes.diff')))
    await run('zktune recommend --resume advice --accept fewer-snapshots')
  expect(await run('cat advice/changes.diff'), advice).toMatch(/^\+snapCount=/m)
  await run('ls advice/report.html advice/plan/CHECKLIST.md')
  await run(blockOf(6).script)

  const up = start(`exec ${blockOf(7).script}`)
  await vi.waitFor(() => expect(up.output.stdout, up.output.stderr).toContain('\n'), 120_000)
  const { servers } = JSON.parse(up.output.stdout) as { servers: { adminPort: number }[] }
  env['ADMIN_PORT'] = String(servers[0]?.adminPort)
  const check = await run(blockOf(7, 1).script)
  expect(check).toMatch(/^snapCount .*\d +applied/m)
  expect(check).toMatch(/^autopurge\.purgeInterval .*not visible/m)
  up.child.kill('SIGINT')
  expect(await up.ended).toBe(130)
  // On a slow machine, the run with --resume adds more than ten minutes.
}, 2_100_000)

test('step 4 of the tutorial finds the proposed file worse', async () => {
  const { run } = await beginTutorial()
  const { script, shown } = blockOf(4)
  for (const text of [await run(script), shown.join('')]) expect(text).toMatch(/^Verdict: WORSE/m)
}, 300_000)

test('step 1 of the tutorial measures the file', async () => {
  const { run } = await beginTutorial()
  expect(await run(blockOf(1).script)).toMatch(/^zoo\.cfg handles .*\d ops\/s/m)
}, 300_000)
