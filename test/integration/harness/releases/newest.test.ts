import { oneForEachRule, testRelease } from '../../../releases/release-tests.ts'
import { NEWEST_RELEASE } from '../../../releases/releases.ts'

// test/long/harness/releases has every release, with all configurations of each rule.
testRelease(NEWEST_RELEASE, oneForEachRule())
