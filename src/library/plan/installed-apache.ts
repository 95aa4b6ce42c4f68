import { installedVersion } from '../../harness/ensemble/apache/find-zookeeper.ts'
import type { Caller } from '../call/caller.ts'

/** Whether `--engine apache` works without more flags. */
export function hasApache({ environment }: Pick<Caller, 'environment'>): boolean {
  return installedVersion({ home: null, environment }) !== null
}
