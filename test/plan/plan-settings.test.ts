import { expect, test } from 'vitest'
import { settingsOf } from '../../src/plan/model/plan-settings.ts'

const readerOf = (...lines: readonly (readonly [string, string])[]) =>
  settingsOf({ settings: lines.map(([key, value]) => ({ key, value })) })

test('takes the last line of a key, without blanks', () => {
  expect(readerOf(['forceSync', 'yes'], ['forceSync', 'no ']).written('forceSync')).toBe('no')
  expect(readerOf().written('forceSync')).toBeNull()
})

test('reads numbers as Apache does, and falls back to the default', () => {
  expect(readerOf(['jute.maxbuffer', '0x400000']).number('jute.maxbuffer')).toBe(4_194_304)
  expect(readerOf(['tickTime', '0500']).number('tickTime')).toBe(500)
  expect(readerOf(['snapCount', '10k']).number('snapCount')).toBe(100_000)
  expect(readerOf().number('nio.numWorkerThreads')).toBeNull()
})

test('reads a switch in any letter case, and falls back to the default', () => {
  expect(readerOf(['sslQuorum', 'TRUE']).isTrue('sslQuorum')).toBe(true)
  expect(readerOf(['sslQuorum', 'yes']).isTrue('sslQuorum')).toBe(false)
  expect(readerOf().isTrue('digest.enabled')).toBe(true)
})

test('does not compile with a misspelt key', () => {
  // @ts-expect-error The catalogue has snapCount.
  expect(readerOf().written('snapcount')).toBeNull()
})
