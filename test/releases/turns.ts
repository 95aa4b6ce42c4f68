import { testSeed } from '../support/test-seed.ts'
import { RELEASES } from './releases.ts'

export const RELEASES_3_8_AND_3_9 = RELEASES.filter((version) => /^3\.[89]\./.test(version))

/** Deals the cases to the releases by the seed, so that each runs once. With ZKTUNE_TEST_RELEASES=all, each release gets all. */
export function casesFor<Case>(version: string, cases: readonly Case[], releases = RELEASES): readonly Case[] {
  if (!releases.includes(version)) throw new RangeError(`${version} is not one of ${releases.join(', ')}`)
  if (process.env['ZKTUNE_TEST_RELEASES'] === 'all') return cases
  return cases.filter((_, index) => releases[(testSeed() + index) % releases.length] === version)
}
