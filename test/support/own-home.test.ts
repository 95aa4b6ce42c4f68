import { execFileSync } from 'node:child_process'
import { expect, test } from 'vitest'
import { releaseCache } from '../../src/harness/ensemble/apache/release-cache.ts'

test('tests and their child processes have a temporary home', () => {
  const ofChild = execFileSync(process.execPath, ['-p', 'os.homedir()'], { encoding: 'utf8' })
  for (const folder of [ofChild, releaseCache({}), releaseCache(process.env)]) expect(folder).toContain('test-home-')
})
