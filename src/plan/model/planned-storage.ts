import { limitsLogSize } from '../../config/catalogue/known-since.ts'
import { plannedRelease } from '../gaps/server-gaps.ts'
import type { RunPlan } from './plan.ts'
import { revealedSettings } from './planned-setting.ts'
import { SettingReader } from '../../config/zoocfg/setting-reader.ts'
import { readStorageSettings, type StorageSettings } from '../../config/zoocfg/settings/storage-settings.ts'

/** The settings of a plan, by Apache's rules on either engine, because a user's file is for Apache. */
export function plannedStorage(plan: RunPlan): StorageSettings {
  const settings = revealedSettings(plan.settings).map(({ key, value, origin }) => ({ key, value, where: origin }))
  const reader = new SettingReader(new Map(settings.map((each) => [each.key, each])), { problems: [], remarks: [] })
  const storage = readStorageSettings(reader)
  const isLimited = limitsLogSize(plannedRelease(plan))
  const snapSizeLimitBytes = isLimited ? storage.snapSizeLimitBytes : null
  // Without the setting, the built-in engine purges after each snapshot, and Apache never.
  return { ...storage, snapSizeLimitBytes, purgeIntervalMs: storage.purgeIntervalMs ?? 0 }
}
