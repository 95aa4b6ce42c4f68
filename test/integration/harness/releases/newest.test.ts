import { testRelease } from '../../../releases/release-tests.ts'
import { NEWEST_RELEASE } from '../../../releases/releases.ts'

// test/long/harness/releases runs all tests with every release.
testRelease(NEWEST_RELEASE, 'servers')
