import { join } from 'node:path'
import { logsIn } from '../../fsck/apache-files.ts'
import { scanLog } from '../../fsck/apache-log.ts'
import { repeatsIn } from '../../fsck/apache-repeats.ts'
import type { TestEnsemble } from './test-servers.ts'

/** The Apache servers on which the rule `repeated-transactions` of `fsck` applies. */
export function serversWithRepeats(ensemble: TestEnsemble): readonly number[] {
  return ensemble.ids.filter((id) => {
    const { paths, setup } = ensemble.serverOf(id)
    if (setup.plan.apache === null) return false
    const files = logsIn(join(paths.dataLogDir ?? paths.dataDir, 'version-2'))
    return repeatsIn(files.map((file) => ({ ...file, ...scanLog(file.path, file.zxid) }))).length > 0
  })
}
