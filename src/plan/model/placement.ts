import type { Setting } from '../../config/zoocfg/findings.ts'

const FOLDERS = 'the run creates its own folders; use --data-dir and --log-dir to choose the device'
const PORTS = 'the run uses free ports of this machine'
const CERTIFICATES = 'the run creates its own temporary keys and certificates'
const USERS = 'the run creates its own SASL user'
const ADMINISTRATORS = 'in a run, the AdminServer and the metrics endpoint do not use TLS'
const ENSEMBLE = 'the run starts its own ensemble on this machine'

const REASONS = new Map<string, string>([
  ['dataDir', FOLDERS],
  ['dataLogDir', FOLDERS],
  ['clientPort', PORTS],
  ['clientPortAddress', PORTS],
  ['secureClientPort', PORTS],
  ['secureClientPortAddress', PORTS],
  ['client.portUnification', 'in a run, either all clients use TLS or none'],
  ...['ssl', 'ssl.quorum', 'metricsProvider.ssl'].flatMap((prefix) =>
    ['keyStore', 'trustStore'].flatMap((store) =>
      ['location', 'password', 'passwordPath', 'type'].map((part) => {
        return [`${prefix}.${store}.${part}`, prefix === 'metricsProvider.ssl' ? ADMINISTRATORS : CERTIFICATES] as const
      }),
    ),
  ),
  ...['ssl', 'ssl.quorum'].flatMap((prefix) =>
    ['client.keyStore', 'server.trustStore'].flatMap((store) =>
      ['location', 'password', 'passwordPath', 'type'].map(
        (part) => [`${prefix}.${store}.${part}`, CERTIFICATES] as const,
      ),
    ),
  ),
  ...['forceHttps', 'portUnification', 'needClientAuth'].map((part) => [`admin.${part}`, ADMINISTRATORS] as const),
  ...['httpsPort', 'ssl.need.client.auth', 'ssl.want.client.auth', 'ssl.enabledProtocols', 'ssl.ciphersuites'].map(
    (part) => [`metricsProvider.${part}`, ADMINISTRATORS] as const,
  ),
  ['java.security.auth.login.config', USERS],
  ['sasl.serverconfig', USERS],
  ['zktune.saslUsers', USERS],
  ['quorum.auth.learner.saslLoginContext', USERS],
  ['quorum.auth.server.saslLoginContext', USERS],
  ['dynamicConfigFile', ENSEMBLE],
  ['standaloneEnabled', ENSEMBLE],
  ['peerType', ENSEMBLE],
])

/** Why a run replaces the setting (folders, ports, hosts, certificates, users); null if it does not. */
export function placementReason(key: string): string | null {
  return REASONS.get(key) ?? (key.startsWith('server.') ? ENSEMBLE : null)
}

/** Whether the setting differs between servers, so that profiles cannot set it. */
export function isPlacement(key: string): boolean {
  return placementReason(key) !== null
}

/** For the check that settings fit together: a run gives its servers a TLS port if the clients use TLS. */
export function withTlsPort(settings: ReadonlyMap<string, Setting>, hasTls: boolean): ReadonlyMap<string, Setting> {
  const key = 'secureClientPort'
  return hasTls ? new Map(settings).set(key, { key, value: '0', where: 'the run' }) : settings
}
