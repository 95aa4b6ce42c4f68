import { isSequentialMode } from '../wire/create-mode.ts'
import type { OpName } from '../wire/op-code.ts'
import { validateCreatePath } from '../wire/path.ts'
import { WireError } from '../wire/wire-error.ts'
import { createOperationOf, type CreateOptions } from './client-options.ts'
import { ZooKeeperError } from './zookeeper-error.ts'

/**
 * Rejects an invalid path before the request is sent, because servers treat invalid paths differently.
 * @param create options of a create request; its path may end with a slash when the mode is sequential
 * @throws ZooKeeperError BADARGUMENTS, with the reason
 */
export function checkPath(operation: OpName, path: string, create?: CreateOptions): void {
  const isSequential = create !== undefined && isSequentialMode(createOperationOf(create).flags)
  const problem = validateCreatePath(path, isSequential)
  if (problem !== null) throw new ZooKeeperError(WireError.badArguments, operation, path, `the path ${problem}`)
}
