import { testTroubles } from '../../../integration/tools/doctor/diagnosed.ts'
import { RELEASE_3_9, RELEASES } from '../../../releases/releases.ts'
import { testClientTroubles } from './client-troubles.ts'

for (const release of RELEASES.filter((version) => /^3\.[89]\./.test(version))) testTroubles(release)
testClientTroubles(RELEASE_3_9)
