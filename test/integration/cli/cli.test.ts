import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { closeSync, existsSync, mkdirSync, openSync, writeFileSync } from 'node:fs'
import { open } from 'node:fs/promises'
import { createServer } from 'node:net'
import { join } from 'node:path'

import { afterEach, beforeEach, describe, expect, test } from 'vitest'

import { leftIn, MAIN, processesIn, Run } from '../command-line.ts'
import { isRunning, until } from '../processes.ts'
import { has } from '../../support/machine.ts'
import { temporaryFolder } from '../../support/temporary-folder.ts'

interface Ready {
  readonly hosts: string
  readonly servers: readonly { id: number; pid: number; role: string; clientPort: number; config: string }[]
}

/** A stated load needs no calibration. */
const LONG_BENCH = 'bench --in-flight 16 --duration 60s --warmup 100ms'

let folder: string
const runs: Run[] = []

function zktune(words: string, environment: Record<string, string> = {}): Run {
  const run = new Run(words.split(' '), folder, environment)
  runs.push(run)
  return run
}

async function readyOf(run: Run): Promise<Ready> {
  await run.until('line that it is ready', () => run.stdout.endsWith('\n'))
  return JSON.parse(run.stdout) as Ready
}

beforeEach(() => {
  folder = temporaryFolder('cli-test')
})

afterEach(async () => {
  for (const run of runs.splice(0)) {
    run.child.kill('SIGKILL')
    await run.ended
  }
  for (const pid of processesIn(folder)) process.kill(pid, 'SIGKILL')
})

describe('zktune bench', () => {
  test('prints a summary on stdout and progress on stderr, and cleans up', async () => {
    const run = zktune('bench --profile small-cluster --duration 1s --warmup 300ms')
    expect(await run.ended).toBe(0)
    expect(run.stdout).toMatch(/^small-cluster handles [^]*\nsmall-cluster: 3 servers /)
    expect(run.stdout).toMatch(/\n\nat [\d,]+ ops\/s.* p50 +p90 +p99 .*\n.*\nread +[\d.,]+ ms.*\nwrite +[\d.,]+ ms/)
    expect(run.stdout).toMatch(/\nNext: zktune bench .*\n$/)
    expect(run.stdout.split('\n').length).toBeLessThanOrEqual(25)
    expect(run.stderr.split('\n')).toEqual(
      expect.arrayContaining([
        'starting 3 servers',
        'warming up (0.3 s)',
        'full load (0.3 s)',
        '90 % of full load (0.1 s)',
      ]),
    )
    expect(run.stderr).not.toContain('\x1b')
    expect(leftIn(folder)).toEqual([])
    expect(processesIn(folder)).toEqual([])
  })

  test('--json prints one document with plan, ensemble and phases', async () => {
    const run = zktune(
      'bench --profile standalone --closed --duration 1s --warmup 0 --seed 7 --workload write-heavy --json',
    )
    expect(await run.ended).toBe(0)
    const document = JSON.parse(run.stdout) as { phases: { operations: number; errors: object }[] }
    expect(document).toMatchObject({
      schemaVersion: 1,
      command: 'bench',
      seed: 7,
      partial: false,
      plan: { voters: 1, durationMs: 1000, warmupMs: 0, workload: { name: 'write-heavy' } },
      boots: [{ engine: 'builtin', servers: [{ id: 1, role: 'standalone' }] }],
      notHonoured: [],
    })
    expect(document.phases.map(({ errors }) => errors)).toEqual([{}])
    expect(document.phases[0]?.operations).toBeGreaterThan(0)
  })

  test('prints partial results and exits with 130 when interrupted during a measurement', async () => {
    const run = zktune(LONG_BENCH)
    await run.until('measuring', () => run.stderr.includes('full load'))
    run.child.kill('SIGINT')
    expect(await run.ended).toBe(130)
    expect(run.stdout).toMatch(/partial|interrupted/i)
    expect(leftIn(folder)).toEqual([])
    expect(processesIn(folder)).toEqual([])
  })

  test('prints one JSON document and exits with 130 when interrupted during startup', async () => {
    const run = zktune('bench --json')
    await run.until('startup', () => run.stderr.includes('3 servers'))
    run.child.kill('SIGTERM')
    expect(await run.ended).toBe(130)
    const document = JSON.parse(run.stdout) as { partial?: boolean; error?: { code: string } }
    expect(document.partial === true || document.error?.code === 'Interrupted').toBe(true)
    expect(leftIn(folder)).toEqual([])
    expect(processesIn(folder)).toEqual([])
  })

  test('exits at once after a second signal, and still removes its processes and folders', async () => {
    const run = zktune(LONG_BENCH)
    await run.until('measuring', () => run.stderr.includes('full load'))
    run.child.kill('SIGINT')
    run.child.kill('SIGTERM')
    expect(await run.ended).toBe(130)
    await until(() => processesIn(folder).length === 0)
    expect(leftIn(folder)).toEqual([])
  })

  test('leaves no process, port or folder after SIGKILL', async () => {
    const run = zktune(LONG_BENCH)
    await run.until('measuring', () => run.stderr.includes('full load'))
    run.child.kill('SIGKILL')
    await run.ended
    await until(() => processesIn(folder).length === 0)
    await until(() => leftIn(folder).length === 0)
  })
})

describe('zktune up', () => {
  test('prints one line when ready, survives the loss of a server, and accepts it again from zktune server', async () => {
    const run = zktune('up --json')
    const { hosts, servers } = await readyOf(run)
    expect(hosts).toBe(servers.map(({ clientPort }) => `127.0.0.1:${clientPort}`).join(','))
    expect(servers.map(({ role }) => role).sort()).toEqual(['follower', 'follower', 'leader'])
    const leader = servers.find(({ role }) => role === 'leader')
    if (leader === undefined) throw new TypeError('one server must be the leader')

    process.kill(leader.pid, 'SIGKILL')
    await run.until('note about the killed server', () =>
      run.stderr.includes(`Server ${leader.id} ended unexpectedly (SIGKILL); 2 of 3 servers are running.`),
    )
    expect(run.stderr).toContain(`zktune server ${leader.config}`)
    const back = zktune(`server ${leader.config}`)
    await run.until('note about its return', () => run.stderr.includes(`Server ${leader.id} is running again`))

    run.child.kill('SIGINT')
    expect(await run.ended).toBe(130)
    expect(await back.ended).toBe(130)
    expect(leftIn(folder)).toEqual([])
    expect(run.stdout.trimEnd().split('\n')).toHaveLength(1)
  })

  test('finds its data again with --data and keeps the folder', async () => {
    const words = `up --profile standalone --json --data ${join(folder, 'state')}`
    const first = zktune(words)
    const { servers } = await readyOf(first)
    first.child.kill('SIGINT')
    expect(await first.ended).toBe(130)
    const config = servers[0]?.config ?? ''
    expect(existsSync(config)).toBe(true)
    const second = zktune(words)
    expect((await readyOf(second)).servers[0]?.config).toBe(config)
  })

  test('uses free ports and prints a note when port 2181 is taken', async () => {
    const holder = createServer()
    // Another test may use the port for a while.
    for (let attempt = 0; attempt < 100 && !holder.listening; attempt++) {
      holder.listen(2181, '127.0.0.1')
      await once(holder, 'listening').catch(() => new Promise((resolve) => setTimeout(resolve, 100)))
    }
    try {
      const run = zktune('up --profile standalone --json')
      const { servers } = await readyOf(run)
      expect(run.stderr).toContain('127.0.0.1:2181 is in use. Using free ports instead.')
      expect(servers[0]?.clientPort).not.toBe(2181)
    } finally {
      holder.close()
    }
  })

  test('exits with 1 when the port given with --port is taken', async () => {
    const holder = createServer().listen(0, '127.0.0.1')
    await once(holder, 'listening')
    const address = holder.address()
    const port = typeof address === 'object' && address !== null ? address.port : 0
    const run = zktune(`up --profile standalone --port ${port}`)
    expect(await run.ended).toBe(1)
    expect(run.stderr).toContain(`127.0.0.1:${port}: `)
    holder.close()
  })
})

describe('started by npm', () => {
  test.each(['SIGTERM', 'SIGKILL'] as const)(
    'zktune up stops cleanly when npm gets %s and does not forward it',
    async (name) => {
      const npm = spawn('npm', ['exec', '--call', `${process.execPath} ${MAIN} up --json`], {
        // npm leaves its compile cache in TMPDIR.
        env: { ...process.env, TMPDIR: folder, NODE_DISABLE_COMPILE_CACHE: '1' },
        stdio: ['ignore', 'pipe', 'ignore'],
      })
      const [line] = (await once(npm.stdout, 'data')) as [Buffer]
      const { servers } = JSON.parse(line.toString()) as Ready
      npm.kill(name)
      await until(() => !servers.some(({ pid }) => isRunning(pid)))
      await until(() => processesIn(folder).length === 0)
      expect(leftIn(folder)).toEqual([])
    },
  )
})

describe('zktune server', () => {
  test('refuses to start on a folder with Apache ZooKeeper data and suggests a fix', async () => {
    mkdirSync(join(folder, 'version-2'))
    writeFileSync(join(folder, 'zoo.cfg'), `tickTime=2000\ndataDir=${folder}\nclientPort=0\n`)
    const run = zktune(`server ${join(folder, 'zoo.cfg')}`)
    expect(await run.ended).toBe(1)
    expect(run.stderr).toMatch(/version-2: the folder contains Apache ZooKeeper data/)
  })

  test('names a missing configuration file and exits with 2', async () => {
    const run = zktune('server none.cfg')
    expect(await run.ended).toBe(2)
    expect(run.stderr).toContain('none.cfg: file not found.')
  })
})

test.each([
  ['lint', 'SIGINT'],
  ['lint', 'SIGTERM'],
  ['doctor', 'SIGINT'],
] as const)('zktune %s ends at once on %s, even while it works', async (command, signal) => {
  const pipe = join(folder, 'zoo.cfg')
  spawnSync('mkfifo', [pipe])
  const run = zktune(`${command} ${pipe}`)
  // Opens when zktune opens the other end. It then waits for text that never comes.
  const writer = await open(pipe, 'w')
  run.child.kill(signal)
  await run.ended
  await writer.close()
  expect(run.child.signalCode).toBe(signal)
})

test.runIf(has('/dev/full'))('exits with 1 when the output cannot be written', () => {
  const full = openSync('/dev/full', 'w')
  const { status, stderr } = spawnSync(process.execPath, [MAIN, 'profiles'], { stdio: ['ignore', full, 'pipe'] })
  closeSync(full)
  expect(stderr.toString()).toMatch(/^output: writing failed: .*no space left/)
  expect(status).toBe(1)
})
