import { installedVersion } from '../../harness/ensemble/apache/find-zookeeper.ts'
import type { Shell } from '../shell/shell.ts'

/** Whether `--engine apache` works without more flags. */
export function hasApache({ environment }: Pick<Shell, 'environment'>): boolean {
  return installedVersion({ home: null, environment }) !== null
}
