/** A tree whose snapshots are large enough to delay requests. */
import { execFile } from 'node:child_process'
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { expect, onTestFinished, test, vi } from 'vitest'
import type { BenchResult } from '../../../src/harness/measure/result/bench-result.ts'
import { costsOf } from '../../../src/harness/measure/result/metric.ts'
import { zktune } from '../../cli/zktune.ts'
import { written, ZOO_CFG } from '../../files/folder.ts'
import { temporaryFolder } from '../../support/temporary-folder.ts'

const MAIN = fileURLToPath(new URL('../../../zktune.mjs', import.meta.url))
const LOAD = ['--tree', '20000x1KiB', '--size', '200B', '--rate', '1000', '--warmup', '200ms']
const TIMEOUT_MS = 120_000

const cfg = (snapCount: number): string => written({ 'zoo.cfg': [...ZOO_CFG, `snapCount=${snapCount}`] })

test('a run that is too short for a snapshot says so, and measures no cycle', async () => {
  const { code, stdout } = await zktune('bench', cfg(20_000), ...LOAD, '--duration', '500ms')
  expect(code).toBe(0)
  expect(stdout.replaceAll(/\s+/g, ' ')).toMatch(/too short for a snapshot cycle, which takes about [23]\d s/)
})

test(
  'a short cycle is measured whole, for a threshold',
  async () => {
    const flags = ['--duration', '500ms', '--threshold', 'cycle.p99<1us', '--json']
    const { code, stdout } = await zktune('bench', cfg(1_000), ...LOAD, ...flags)
    expect(code).toBe(99)
    const { value, cycle } =
      costsOf(JSON.parse(stdout) as BenchResult).find(({ metric }) => metric === 'cycle.p99') ?? {}
    expect(value).toBeGreaterThan(1)
    expect(cycle?.isEstimate).toBe(false)
    // A server draws its limit from 500 to 1,000 writes, and half of the requests write.
    expect(cycle?.intervalMs).toBeGreaterThan(1_200)
    expect(cycle?.intervalMs).toBeLessThan(1_800)
  },
  TIMEOUT_MS,
)

test(
  'servers without a core of their own get no p99 over a cycle, unless it is named',
  async () => {
    const words = ['bench', cfg(1_000), ...LOAD, '--verbose']
    const core = /Cpus_allowed_list:\s+(\d+)/.exec(readFileSync('/proc/self/status', 'utf8'))?.[1] ?? '0'
    const { stdout } = await promisify(execFile)('taskset', ['--cpu-list', core, process.execPath, MAIN, ...words])
    const text = stdout.replaceAll(/\s+/g, ' ')
    expect(text).toMatch(/Each server writes a snapshot every [\d.]+ s\. .*too few free cores/)
    expect(text).not.toMatch(/whole cycles|slowest request|written in/)
  },
  TIMEOUT_MS,
)

test(
  'ages the heap of Apache before it times a snapshot',
  async () => {
    const folder = temporaryFolder('aged-heap')
    vi.stubEnv('TMPDIR', folder)
    onTestFinished(() => {
      vi.unstubAllEnvs()
    })
    const servers = ['--engine', 'apache', '--servers', '1', '--heap', '256MiB', '--keep']
    const { code } = await zktune(
      'bench',
      ...servers,
      ...LOAD,
      '--duration',
      '200ms',
      '--threshold',
      'snapshot.duration<1h',
    )
    expect(code).toBe(0)
    const log = readdirSync(folder, { recursive: true, encoding: 'utf8' }).find((path) => path.endsWith('gc.log'))
    expect(readFileSync(join(folder, log ?? ''), 'utf8')).toMatch(/Pause Full \(System\.gc\(\)\)[^]*Pause Young/)
  },
  TIMEOUT_MS,
)

test.each([
  ['bench', [20_000]],
  ['compare', [20_000, 200_000]],
])('%s refuses a tree that does not fit the machine, and says how much fits', async (command, snapCounts) => {
  const { code, stderr } = await zktune(command, ...snapCounts.map(cfg), '--tree', '9000000x500KiB')
  expect(code).toBe(2)
  expect(stderr.replaceAll(/\s+/g, ' ')).toMatch(/--tree: .* too little .* 9,000,000 znodes.* at most [\d,]+ znodes/)
})
