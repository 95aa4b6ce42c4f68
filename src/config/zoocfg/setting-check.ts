import { readEngineSettings } from './engine-settings.ts'
import type { Findings, NotHonoured, Setting } from './findings.ts'
import { SASL_PROVIDER } from './settings/sasl-settings.ts'
import { checkOtherSettings } from './zoo-cfg.ts'

/** Settings without which a setting would be an error. */
const NEEDED_WITH: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  // The two session timeouts are compared with each other, so the other one is a wide limit.
  minSessionTimeout: { maxSessionTimeout: String(2 ** 31 - 1) },
  maxSessionTimeout: { minSessionTimeout: '0' },
  'enforce.auth.enabled': { 'enforce.auth.schemes': 'ip' },
  sessionRequireClientSASLAuth: { 'authProvider.sasl': SASL_PROVIDER },
  'quorum.auth.learnerRequireSasl': { 'quorum.auth.enableSasl': 'true' },
  'quorum.auth.serverRequireSasl': { 'quorum.auth.enableSasl': 'true', 'quorum.auth.learnerRequireSasl': 'true' },
}

/**
 * Checks a single setting of an incomplete configuration, such as a profile. `readEngineSettings` checks whether the settings
 * of the complete configuration fit together.
 *
 * @returns why the built-in engine ignores it; null if it does not
 */
export function checkSetting(setting: Setting, findings: Findings): NotHonoured | null {
  const settings = new Map([[setting.key, setting]])
  for (const [key, value] of Object.entries(NEEDED_WITH[setting.key] ?? {}))
    settings.set(key, { ...setting, key, value })
  readEngineSettings(settings, findings)
  return checkOtherSettings([setting], findings)[0] ?? null
}
