import { oneForEachRule, testRelease } from '../../../releases/release-tests.ts'
import { NEWEST_RELEASE, OLDEST_RELEASE } from '../../../releases/releases.ts'

for (const version of [OLDEST_RELEASE, NEWEST_RELEASE]) testRelease(version, oneForEachRule())
