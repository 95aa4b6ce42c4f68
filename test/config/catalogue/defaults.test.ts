import { describe, expect, test } from 'vitest'
import { allKnobs, ownKnobs } from '../../../src/config/catalogue/catalogue.ts'
import { readEngineSettings } from '../../../src/config/zoocfg/engine-settings.ts'
import type { EngineSettings } from '../../../src/config/zoocfg/engine-settings.ts'
import { engineSupport } from '../../../src/config/catalogue/engine-support.ts'
import { noFindings } from '../../../src/config/zoocfg/findings.ts'

/** Switches that make the settings behind them visible in `EngineSettings`. */
const SWITCHES: Readonly<Record<string, string>> = {
  'admin.enableServer': 'true',
  'admin.forceHttps': 'true',
  'client.portUnification': 'true',
  connection_throttle_tokens: '10',
  connection_throttle_weight_enabled: 'true',
  'messageTracker.Enabled': 'true',
  'metricsProvider.className': 'org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider',
  'metricsProvider.httpPort': '7000',
  'metricsProvider.httpsPort': '7001',
  'pathStats.enabled': 'true',
  'ssl.clientHostnameVerification': 'true',
  'zktune.gatewayPort': '8081',
}

/** Defaults that the catalogue describes as a formula, with the default tickTime and flushDelay. */
const COMPUTED: Readonly<Record<string, string>> = {
  minSessionTimeout: '6000',
  maxSessionTimeout: '60000',
  maxWriteQueuePollTime: '0',
}

const supported = [...allKnobs(), ...ownKnobs()].filter(({ key }) => engineSupport(key).honoured && !key.endsWith('.N'))

/** @param value null: without the setting */
function settingsWith(key: string, value: string | null): EngineSettings {
  const lines = new Map(Object.entries({ ...SWITCHES, [key]: value }))
  const settings = [...lines].flatMap(([name, text]) =>
    text === null ? [] : [{ key: name, value: text, where: name }],
  )
  const findings = noFindings()
  const read = readEngineSettings(new Map(settings.map((setting) => [setting.key, setting])), findings)
  expect(findings.problems).toEqual([])
  return read
}

describe('the built-in engine uses the default of the catalogue', () => {
  const literal = supported.flatMap(({ key, default: apache, engineDefault = apache }) => {
    const value = COMPUTED[key] ?? engineDefault
    return value === undefined || String(value).includes(' ') ? [] : [[key, String(value)] as const]
  })

  test.each(literal)('%s=%s', (key, value) => {
    expect(settingsWith(key, value)).toEqual(settingsWith(key, null))
  })
})

describe('the built-in engine differs from the default of Apache', () => {
  const described = supported.filter(({ engineDefault }) => String(engineDefault ?? '').includes(' '))

  test.each(described.filter(({ type }) => type !== 'string').map((knob) => [knob.key, String(knob.default)]))(
    '%s=%s',
    (key, value) => {
      expect(settingsWith(key, value)).not.toEqual(settingsWith(key, null))
    },
  )
})
