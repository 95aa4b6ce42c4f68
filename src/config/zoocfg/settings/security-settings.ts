import type { Setting } from '../findings.ts'
import type { SettingReader } from '../setting-reader.ts'
import { readSaslSettings, SASL_PROVIDER, type SaslSettings } from './sasl-settings.ts'
import { DIGEST_ALGORITHMS, findDigestAlgorithm } from '../../catalogue/digest-algorithms.ts'

/** Authentication and access control of clients. */
export interface SecuritySettings {
  /** Access control is off. */
  readonly skipAcl: boolean
  /** The server of the client also checks access rights, before the leader does. */
  readonly checksAclEagerly: boolean
  /** Null: the scheme digest is off. */
  readonly digest: DigestSettings | null
  /** Clients must authenticate with one of these schemes first; empty if authentication is optional. */
  readonly requiredSchemes: readonly string[]
  readonly sasl: SaslSettings
}

export interface DigestSettings {
  /** As node:crypto spells it. */
  readonly algorithm: string
  /** `user:hash` of the superuser; null if there is none. */
  readonly superDigest: string | null
}

const PREFIX = 'DigestAuthenticationProvider'

export function readSecuritySettings(from: SettingReader): SecuritySettings {
  const digest = readDigest(from)
  const sasl = readSaslSettings(from)
  return {
    // Apache accepts only the exact word.
    skipAcl: from.get('skipACL')?.value === 'yes',
    checksAclEagerly: from.lenientSwitch('enableEagerACLCheck'),
    digest,
    requiredSchemes: readRequiredSchemes(from, digest !== null, sasl),
    sasl,
  }
}

function readDigest(from: SettingReader): DigestSettings | null {
  if (!from.lenientSwitch(`${PREFIX}.enabled`)) return null
  const named = from.get(`${PREFIX}.digestAlg`)
  const algorithm = named === null ? 'sha1' : findDigestAlgorithm(named.value)?.inNode
  if (named !== null && typeof algorithm !== 'string') {
    from.problem(
      named,
      `${PREFIX}.digestAlg is "${named.value}", ${algorithm === null ? 'which zktune cannot compute' : 'an unknown algorithm'}`,
      `Write one of ${DIGEST_ALGORITHMS.flatMap(({ name, inNode }) => (inNode === null ? [] : name)).join(', ')}, the same on every server.`,
    )
  }
  return { algorithm: algorithm ?? 'sha1', superDigest: from.get(`${PREFIX}.superDigest`)?.value ?? null }
}

/** Like Apache, refuses a scheme that no client can use, because it would lock out all clients. */
function readRequiredSchemes(from: SettingReader, hasDigest: boolean, sasl: SaslSettings): readonly string[] {
  const needsSasl = from.get('sessionRequireClientSASLAuth')
  const enabled = from.get('enforce.auth.enabled')
  if (needsSasl !== null && from.lenientSwitch('sessionRequireClientSASLAuth')) {
    // As in Apache, the other two settings have no effect then.
    checkSasl(from, needsSasl, 'sessionRequireClientSASLAuth is true', sasl)
    return ['sasl']
  }
  if (enabled === null || !from.lenientSwitch('enforce.auth.enabled')) return []
  const listed = from.get('enforce.auth.schemes')
  const schemes = (listed?.value ?? '')
    .split(',')
    .map((scheme) => scheme.trim())
    .filter((scheme) => scheme !== '')
  if (schemes.length === 0) {
    from.problem(
      enabled,
      'enforce.auth.enabled is true, but enforce.auth.schemes is empty',
      'Add the schemes, for example enforce.auth.schemes=digest, or delete the line.',
    )
  }
  const known = new Set(['ip', ...(hasDigest ? ['digest'] : []), ...(from.get('secureClientPort') ? ['x509'] : [])])
  for (const scheme of schemes) {
    if (known.has(scheme) || listed === null) continue
    if (scheme === 'sasl') {
      checkSasl(from, listed, 'enforce.auth.schemes requires sasl', sasl)
      continue
    }
    from.problem(
      listed,
      `enforce.auth.schemes requires ${scheme}, but this server does not support it`,
      `Use only these schemes: ${[...known].join(', ')}.`,
    )
  }
  return [...new Set(schemes)]
}

function checkSasl(from: SettingReader, setting: Setting, claim: string, sasl: SaslSettings): void {
  if (sasl.isRegistered) return
  const mend = `Add authProvider.sasl=${SASL_PROVIDER}.`
  from.problem(setting, `${claim}, but there is no SASL provider`, mend)
}
