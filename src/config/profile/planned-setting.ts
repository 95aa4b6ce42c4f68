import { Secret } from '../../base/kernel/secret.ts'
import { shownValue } from '../zoocfg/secrets.ts'
import type { Origin, PlannedSetting } from './plan.ts'

/** The only way to put a value from the user into a plan, so that a plan can be printed and saved as it is. */
export function plannedSetting(key: string, value: string, origin: Origin): PlannedSetting {
  const shown = shownValue(key, value)
  return shown === value ? { key, value, origin } : { key, value: shown, origin, secret: new Secret(value) }
}

/** The settings with their secrets, for servers and configuration files. */
export function revealedSettings(settings: readonly PlannedSetting[]): readonly PlannedSetting[] {
  return settings.map(({ key, value, origin, secret }) => ({ key, value: secret?.reveal() ?? value, origin }))
}
