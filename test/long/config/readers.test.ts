import { test } from 'vitest'
import { TESTED_JAVAS } from '../../../src/config/catalogue/java-options.ts'
import { expectAgreement } from '../../config/readers/agreement.ts'
import { COMPOSE_PROJECTS } from '../../config/readers/compose.ts'
import { JAVA_ENV_FILES, javaOf, jvmOptions } from '../../config/readers/java.ts'
import { SYSTEMD_ENV_FILES, SYSTEMD_UNITS } from '../../config/readers/systemd.ts'

const COUNT = 300
const OPTIONS = { timeout: 1_800_000 }

for (const format of [SYSTEMD_ENV_FILES, SYSTEMD_UNITS, COMPOSE_PROJECTS, JAVA_ENV_FILES])
  test(`reads ${format.name} as the real reader does`, OPTIONS, () => expectAgreement(format, COUNT))

// Each release gets other files.
for (const release of TESTED_JAVAS)
  test(`reads options as Java ${release} does`, OPTIONS, () =>
    expectAgreement(jvmOptions(release, javaOf(release)), COUNT),
  )
