/** Apache starts with the unchanged files of `recommend --quick --profile`, and only with the files that its steps ask for. */
import { execFile } from 'node:child_process'
import { copyFileSync, mkdirSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { promisify } from 'node:util'
import { expect, test } from 'vitest'
import { recommend } from '../../../../src/index.ts'
import type { SetupStep } from '../../../../src/tools/recommend/facts/new-servers.ts'
import { homeOf, NEWEST_RELEASE, RELEASE_3_9 } from '../../../releases/releases.ts'
import { has } from '../../../support/machine.ts'
import { folderWith } from '../../../tools/doctor/diagnosis-of.ts'

const run = promisify(execFile)
const TLS = { use_ssl: true, ca: 'certs/servers-ca.pem' }
const MUTUAL = { ...TLS, certfile: 'certs/client-cert.pem', keyfile: 'certs/client-key.pem' }
const SASL = { sasl_options: { mechanism: 'DIGEST-MD5', username: 'app', password: 'sesame' } }

/** Makes the file that a step names, in `supplied-N` for each server. */
async function supply({ text, lines = [] }: SetupStep, folder: string, ids: readonly number[]): Promise<void> {
  const [, name] = /\/etc\/zookeeper\/([\w-]+\.\w+)/.exec(text) ?? []
  if (name === undefined) return
  // The step asks for the addresses of the user's hosts.
  const [program, ...words] = lines[0]?.replaceAll('192.0.2.', '10.9.0.').split(' ') ?? []
  if (program === 'zktune') await run(process.execPath, [resolve('dist/cli/main.js'), ...words], { cwd: folder })
  for (const id of ids) {
    const target = join(folder, `supplied-${id}`, name)
    if (name.endsWith('.pem'))
      copyFileSync(join(folder, 'certs', name.replace('server.', `server-zookeeper-${id}.`)), target)
    else writeFileSync(target, lines.join('\n').replaceAll('NAME', 'app').replaceAll('PASSWORD', 'sesame'))
  }
}

test.runIf(has('network namespaces', 'iproute2')).each([
  ['small-cluster batched-sync mtls-everything', RELEASE_3_9, MUTUAL, TLS],
  ['observers small-snapshots sasl-client', RELEASE_3_9, SASL, {}],
  ['standalone compressed-snapshots tls-client', NEWEST_RELEASE, TLS, {}],
])('%s serves kazoo on %s, and refuses a stranger', async (profiles, release, client, stranger) => {
  const output = join(folderWith({}), 'new')
  const result = await recommend({ quick: true, profile: profiles.split(' '), output })
  const { voters, observers, steps } =
    ('basis' in result ? result.newServers : undefined) ?? expect.fail('no new servers')
  const ids = Array.from({ length: voters + observers }, (_, index) => index + 1)
  for (const id of ids) mkdirSync(join(output, `supplied-${id}`))
  for (const step of steps) await supply(step, output, ids)

  const port = Number(/port (\d+)/.exec(steps.at(-1)?.text ?? '')?.[1])
  const scripts = join((await run('test/releases/source')).stdout.trim(), 'bin')
  const namespaces = ['--net', '--pid', '--mount-proc', '--kill-child']
  const servers = [
    'bash',
    join(import.meta.dirname, 'new-servers.sh'),
    String(ids.length),
    scripts,
    join(homeOf(release), 'lib'),
  ]
  const kazoo = ['/usr/bin/python3', join(import.meta.dirname, 'new_servers.py')]
  const values = [ids.length, port, client, stranger].map((value) => JSON.stringify(value))
  const { stdout } = await run('unshare', [...namespaces, ...servers, ...kazoo, ...values], {
    cwd: output,
    timeout: 300_000,
    killSignal: 'SIGKILL',
  })
  expect(stdout).toBe(`${ids.length} written\nstranger refused\n`)
})
