import { copyFileSync, existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'

import { afterEach, beforeEach, expect, test } from 'vitest'
import { trialsIn } from '../../../../src/tools/recommend/trials/saved-rounds.ts'

import { leftIn, processesIn, Run } from '../../../integration/command-line.ts'
import { temporaryFolder } from '../../../support/temporary-folder.ts'

let folder: string
let runs: Run[]

beforeEach(() => {
  folder = temporaryFolder('recommend-test')
  runs = []
})

afterEach(async () => {
  for (const run of runs) {
    run.child.kill('SIGKILL')
    await run.ended
  }
  for (const pid of processesIn(folder)) process.kill(pid, 'SIGKILL')
})

function recommend(...words: string[]): Run {
  const run = new Run(['recommend', ...words], folder)
  runs.push(run)
  return run
}

function savedTrials(journal: string): ReturnType<typeof trialsIn> {
  const lines = readFileSync(journal, 'utf8').split('\n').slice(1, -1)
  return trialsIn(lines.map((line): unknown => JSON.parse(line)))
}

/** Waits until this process has finished `count` trials. */
async function ended(run: Run, count: number): Promise<void> {
  await run.until(`${count} trials`, () => (run.stderr.match(/^trial /gm) ?? []).length >= count)
}

test('recommend continues with the interrupted trial after SIGKILL, and prints the resume command after Ctrl-C', async () => {
  const config = join(folder, 'start.cfg')
  const text = 'tickTime=2000\nmaxBatchSize=200\nssl.keyStore.password=s3cr3t\n'
  writeFileSync(config, text)
  const output = join(folder, 'state-of-test-advice')
  const flags = [
    '--engine',
    'builtin',
    '--profile',
    'standalone',
    '--config',
    config,
    '--workload',
    'write-heavy',
    '--seed',
    '5',
  ]
  const short = [
    '--objective',
    'throughput',
    '--duration',
    '300ms',
    '--warmup',
    '100ms',
    '--budget',
    '30 trials',
    '--output',
    output,
  ]
  const first = recommend(...flags, ...short, '--pin', 'DigestAuthenticationProvider.superDigest=super:s3cr3t')
  await ended(first, 1)
  first.child.kill('SIGKILL')
  await first.ended
  const journal = join(output, 'journal.ndjson')
  const before = savedTrials(journal)
  expect(before.length).toBeGreaterThanOrEqual(1)

  // Resumes twice from the same journal; both must run the same next trial.
  const copy = join(folder, 'copy.ndjson')
  copyFileSync(journal, copy)
  const next: object[] = []
  for (let round = 0; round < 2; round++) {
    copyFileSync(copy, journal)
    const resumed = recommend('--resume', output)
    await resumed.until('a further saved trial', () => savedTrials(journal).length > before.length)
    resumed.child.kill('SIGINT')
    expect(await resumed.ended).toBe(130)
    expect(resumed.stderr).toContain(`zktune recommend --resume ${output}`)
    const after = savedTrials(journal)
    expect(after.slice(0, before.length)).toEqual(before)
    next.push(after[before.length]?.configuration ?? {})
  }
  expect(next[0]).toEqual(next[1])
  expect(existsSync(join(output, 'zoo.cfg'))).toBe(false)
  expect(readFileSync(config, 'utf8')).toBe(text)
  expect(readFileSync(journal, 'utf8')).not.toContain('s3cr3t')
  // The servers of the killed process exit by themselves. The other processes leave nothing behind.
  await expect.poll(() => processesIn(folder), { timeout: 20_000 }).toEqual([])
  expect(leftIn(folder).filter((name) => name.startsWith('zktune')).length).toBeLessThanOrEqual(1)
})
