import { expect, test } from 'vitest'
import { readEngineSettings } from '../../../src/config/zoocfg/engine-settings.ts'
import type { Findings } from '../../../src/config/zoocfg/findings.ts'

function problemsOf(lines: Readonly<Record<string, string>>): readonly string[] {
  const settings = new Map(Object.entries(lines).map(([key, value]) => [key, { key, value, where: 'zoo.cfg:1' }]))
  const findings: Findings = { problems: [], remarks: [] }
  readEngineSettings(settings, findings)
  return findings.problems.map(({ what }) => what)
}

const ENFORCED = { 'enforce.auth.enabled': 'true' }
const SASL = { 'authProvider.sasl': 'org.apache.zookeeper.server.auth.SASLAuthenticationProvider' }

test.each([
  ['no scheme at all', ENFORCED, 'is empty'],
  ['an empty list', { ...ENFORCED, 'enforce.auth.schemes': ' , ' }, 'is empty'],
  ['an unknown scheme', { ...ENFORCED, 'enforce.auth.schemes': 'digest,key' }, 'requires key'],
  ['sasl without a provider', { ...ENFORCED, 'enforce.auth.schemes': 'sasl' }, 'requires sasl'],
  ['x509 without a TLS port', { ...ENFORCED, 'enforce.auth.schemes': 'x509' }, 'requires x509'],
  [
    'digest if it is disabled',
    { ...ENFORCED, 'enforce.auth.schemes': 'digest', 'DigestAuthenticationProvider.enabled': 'false' },
    'requires digest',
  ],
  ['SASL without a provider', { sessionRequireClientSASLAuth: 'true' }, 'no SASL provider'],
  ['two files with SASL users', { 'zktune.saslUsers': '/u', 'java.security.auth.login.config': '/j' }, 'both'],
  [
    'SASL between servers that is required but not enabled',
    { 'quorum.auth.learnerRequireSasl': 'true' },
    'quorum.auth.enableSasl is not',
  ],
  [
    'SASL that a server requires but does not use',
    { 'quorum.auth.enableSasl': 'true', 'quorum.auth.serverRequireSasl': 'true' },
    'quorum.auth.learnerRequireSasl is not',
  ],
  ['an unknown digest', { 'DigestAuthenticationProvider.digestAlg': 'MD2' }, '"MD2"'],
])('rejects %s', (_title, lines, text) => {
  expect(problemsOf(lines)).toEqual([expect.stringContaining(text)])
})

test.each([
  { ...ENFORCED, 'enforce.auth.schemes': 'digest, ip' },
  { ...ENFORCED, 'enforce.auth.schemes': 'x509', secureClientPort: '2281' },
  { ...ENFORCED, 'enforce.auth.schemes': 'sasl,digest', ...SASL },
  { 'enforce.auth.enabled': 'false' },
  { 'enforce.auth.schemes': 'nonsense' },
  { 'DigestAuthenticationProvider.digestAlg': 'sha-256' },
])('accepts %j', (lines) => {
  expect(problemsOf(lines)).toEqual([])
})

test('rejects probabilities of the connection throttle outside 0 to 1', () => {
  for (const name of ['drop_increase', 'drop_decrease', 'decrease_ratio']) {
    for (const value of ['-0.1', '1.1', 'much', '']) {
      expect(problemsOf({ [`connection_throttle_${name}`]: value })).toHaveLength(1)
    }
    expect(problemsOf({ [`connection_throttle_${name}`]: '0.5' })).toEqual([])
  }
})
