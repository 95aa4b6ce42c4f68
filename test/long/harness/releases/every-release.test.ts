import { testRelease } from '../../../releases/release-tests.ts'
import { RELEASES } from '../../../releases/releases.ts'
import { REFUSALS } from '../../../config/lint/refusals.ts'

for (const version of RELEASES) testRelease(version, REFUSALS)
