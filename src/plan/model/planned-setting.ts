import { Secret } from '../../base/kernel/secret.ts'
import { shownValue } from '../../config/zoocfg/secrets.ts'
import { originText } from './origin.ts'
import type { PlannedSetting, Origin } from './plan.ts'

/** The only way to put a value from the user into a plan, so that a plan can be printed and saved as it is. */
export function plannedSetting(key: string, value: string, origin: Origin): PlannedSetting {
  const shown = shownValue(key, value)
  const setting = { key, value: shown, origin: originText(origin), typedOrigin: origin }
  return shown === value ? setting : { ...setting, secret: new Secret(value) }
}

/** The settings with their secrets, for servers and configuration files. */
export function revealedSettings(settings: readonly PlannedSetting[]): readonly PlannedSetting[] {
  return settings.map(({ secret, ...setting }) => ({ ...setting, value: secret?.reveal() ?? setting.value }))
}
