import { testTroubles } from '../../../integration/tools/doctor/diagnosed.ts'
import { TROUBLES } from '../../../integration/tools/doctor/troubles.ts'
import { RELEASE_3_9 } from '../../../releases/releases.ts'
import { casesFor, RELEASES_3_8_AND_3_9 } from '../../../releases/turns.ts'
import { testClientTroubles } from './client-troubles.ts'

for (const release of RELEASES_3_8_AND_3_9)
  testTroubles(release, casesFor(release, Object.keys(TROUBLES), RELEASES_3_8_AND_3_9))
testClientTroubles(RELEASE_3_9)
