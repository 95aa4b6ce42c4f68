import { COMMAND_FLAG } from '../../tree/command.ts'
import type { TreeSettings } from '../../../config/zoocfg/settings/tree-settings.ts'

/**
 * The settings that commands carry with them. They are decided here, before the command is proposed, so that replicas
 * with different settings apply it in the same way.
 *
 *
 * @returns a sum of COMMAND_FLAG bits
 */
export function commandFlagsOf(settings: TreeSettings): number {
  return (
    (settings.extendedTypesEnabled ? COMMAND_FLAG.extendedTypes : 0) |
    (settings.enforceQuota ? COMMAND_FLAG.enforceQuota : 0) |
    (settings.reconfigEnabled ? COMMAND_FLAG.reconfig : 0)
  )
}
