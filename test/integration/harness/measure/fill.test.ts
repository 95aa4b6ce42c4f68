import { expect, test } from 'vitest'
import type { BenchResult } from '../../../../src/harness/measure/result/bench-result.ts'
import { zktune } from '../../../cli/zktune.ts'

async function znodesAfter(flags: string): Promise<number> {
  const words = `bench --servers 1 --workload fill --requests 300 --no-results --json ${flags}`
  const { boots } = JSON.parse((await zktune(...words.split(' '))).stdout) as BenchResult
  return boots[0]?.growth?.at(-1)?.znodes ?? expect.fail('the server reports no znodes')
}

test.each(['--generators 2', '--set mixOrder=even --set mix.sequential=50'])(
  'the warm-up leaves no znode with %s',
  async (flags) => {
    expect(await znodesAfter(`${flags} --warmup 300ms`)).toBe(await znodesAfter(`${flags} --warmup 0s`))
  },
)
