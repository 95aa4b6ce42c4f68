import { expect, test } from 'vitest'
import { noFindings } from '../../../src/config/zoocfg/findings.ts'
import { SettingReader } from '../../../src/config/zoocfg/setting-reader.ts'
import { readTlsSettings, type TlsSettings } from '../../../src/config/zoocfg/settings/tls-settings.ts'

function read(lines: Readonly<Record<string, string>>): {
  readonly tls: TlsSettings
  readonly problems: string[]
  readonly remarks: string[]
} {
  const settings = new Map(Object.entries(lines).map(([key, value]) => [key, { key, value, where: 'zoo.cfg' }]))
  const findings = noFindings()
  const tls = readTlsSettings(new SettingReader(settings, findings), findings)
  return { tls, problems: findings.problems.map(({ what }) => what), remarks: findings.remarks.map(({ what }) => what) }
}

test('uses TLS 1.2 and 1.3 with forward secrecy and client certificates by default', () => {
  const { tls, problems, remarks } = read({})
  expect([problems, remarks]).toEqual([[], []])
  expect(tls).toMatchObject({
    clientAuth: 'need',
    versions: ['TLSv1.2', 'TLSv1.3'],
    verifiesClientAddress: false,
    unifiesPorts: false,
    detectionTimeoutMs: 5_000,
    handshakesMax: 10_000,
    reloadsCertificates: false,
    checksRevocation: null,
  })
  expect(tls.cipherSuites.map(({ iana }) => iana).filter((name) => !/^TLS_(ECDHE_|AES|CHACHA)/.test(name))).toEqual([])
})

test('prefers ssl.enabledProtocols to ssl.protocol, like Apache', () => {
  expect(read({ 'ssl.protocol': 'TLSv1.2' }).tls.versions).toEqual(['TLSv1.2'])
  expect(read({ 'ssl.protocol': 'TLSv1.3' }).tls.versions).toEqual(['TLSv1.3'])
  expect(read({ 'ssl.protocol': 'TLS' }).tls.versions).toEqual(['TLSv1.2', 'TLSv1.3'])
  const both = { 'ssl.protocol': 'TLSv1.2', 'ssl.enabledProtocols': ' TLSv1.3 , TLSv1.2 ' }
  expect(read(both).tls.versions).toEqual(['TLSv1.2', 'TLSv1.3'])
})

test('ignores old TLS versions with a warning, and rejects unknown ones', () => {
  const old = read({ 'ssl.enabledProtocols': 'TLSv1.1,TLSv1.2' })
  expect(old.tls.versions).toEqual(['TLSv1.2'])
  expect(old.remarks).toEqual([expect.stringContaining('TLSv1.1')])
  expect(read({ 'ssl.enabledProtocols': 'TLSv1,TLSv1.1' }).problems).toHaveLength(1)
  expect(read({ 'ssl.enabledProtocols': 'TLSv1.4' }).problems).toEqual([expect.stringContaining('"TLSv1.4"')])
  expect(read({ 'ssl.protocol': 'QUIC' }).problems).toEqual([expect.stringContaining('"QUIC"')])
})

test('reads cipher suites by their Java names, in order', () => {
  const list = 'TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384,TLS_AES_128_GCM_SHA256,TLS_RSA_WITH_AES_128_CBC_SHA'
  expect(read({ 'ssl.ciphersuites': list }).tls.cipherSuites.map(({ openssl }) => openssl)).toEqual([
    'ECDHE-RSA-AES256-GCM-SHA384',
    'TLS_AES_128_GCM_SHA256',
    'AES128-SHA',
  ])
  expect(read({ 'ssl.ciphersuites': 'ECDHE-RSA-AES256-GCM-SHA384' }).problems).toEqual([
    expect.stringContaining('"ECDHE-RSA-AES256-GCM-SHA384"'),
  ])
  const neverMet = { 'ssl.ciphersuites': 'TLS_AES_128_GCM_SHA256', 'ssl.enabledProtocols': 'TLSv1.2' }
  expect(read(neverMet).problems).toEqual([expect.stringContaining('TLSv1.2')])
})

test('accepts need, want and none in any case for ssl.clientAuth', () => {
  expect(read({ 'ssl.clientAuth': 'WANT' }).tls.clientAuth).toBe('want')
  expect(read({ 'ssl.clientAuth': '' }).tls.clientAuth).toBe('need')
  expect(read({ 'ssl.clientAuth': 'maybe' }).problems).toEqual([expect.stringContaining('"maybe"')])
})

test('checks the address of clients only if both settings are true', () => {
  const on = { 'ssl.clientHostnameVerification': 'true' }
  expect(read(on).tls.verifiesClientAddress).toBe(true)
  expect(read({ ...on, 'ssl.hostnameVerification': 'false' }).tls.verifiesClientAddress).toBe(false)
})
