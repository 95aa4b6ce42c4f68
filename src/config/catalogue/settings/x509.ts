/** The settings that Apache's X509Util has twice: with the prefix `ssl` for clients, and with `ssl.quorum` between servers. */
import { knobRecords, type WrittenRecord } from '../knob-record.ts'
import { changeClientCertificates, changeTlsOf } from '../procedures.ts'
import { honoured, notApplicable, notYet } from '../setting-support.ts'

type Prefix = 'ssl' | 'ssl.quorum'
type Store = 'keyStore' | 'trustStore'

/** The four settings of each key store and trust store. */
const STORE_PARTS = {
  location: { type: 'path' },
  password: { type: 'string', isSecret: true },
  passwordPath: { type: 'path' },
  type: { type: 'enum', words: ['JKS', 'PEM', 'PKCS12', 'BCFKS'], onInvalid: 'refuse-on-use' },
} as const

type StorePart = keyof typeof STORE_PARTS

function sideOf(prefix: Prefix) {
  const bySide = <Value>(ofClients: Value, ofServers: Value): Value => (prefix === 'ssl' ? ofClients : ofServers)
  return {
    bySide,
    connections: bySide('client connections', 'connections between servers'),
    rollout: changeTlsOf(bySide('client', 'server')),
  }
}

export function x509Settings(prefix: Prefix) {
  const { bySide, connections, rollout } = sideOf(prefix)
  const withoutRevocation = notApplicable(
    'by-design',
    `certificates are not checked for revocation; a server with ${bySide('a TLS port', 'TLS between servers')} refuses to start with this setting`,
  )
  return knobRecords('security', [
    {
      key: `${prefix}.protocol`,
      type: 'string',
      default: 'TLSv1.2 in FIPS mode, otherwise the newest of TLSv1.3/TLSv1.2 of the runtime',
      engineDefault: 'TLS',
      apache: {
        since: '3.5.5',
        summary: `The TLS version for ${connections}.`,
        risk: 'Versions below TLSv1.2 are insecure.',
        note: 'The default is TLSv1.2 up to 3.8.x, and also in FIPS mode (default from 3.9 on).',
        source: 'common/X509Util.java#defaultTlsProtocol',
      },
      builtin: honoured(
        bySide(
          'sets the only accepted TLS version, if ssl.enabledProtocols is not set; TLS means TLSv1.2 and TLSv1.3',
          'sets the only accepted TLS version between servers, if ssl.quorum.enabledProtocols is not set; TLS means TLSv1.2 and TLSv1.3',
        ),
      ),
      rollout,
    },
    {
      key: `${prefix}.enabledProtocols`,
      type: 'string',
      unit: 'csv',
      default: 'protocols that the context enables',
      engineDefault: 'TLSv1.2,TLSv1.3',
      apache: {
        since: '3.5.5',
        summary: `The TLS versions that are accepted for ${connections}, separated by commas.`,
        risk: 'SSLv3, TLSv1 and TLSv1.1 are insecure.',
        source: 'common/X509Util.java#sslEnabledProtocolsProperty',
      },
      builtin: honoured(
        bySide(
          'sets the accepted TLS versions; overrides ssl.protocol',
          'sets the accepted TLS versions between servers; overrides ssl.quorum.protocol',
        ),
      ),
      rollout,
    },
    {
      key: `${prefix}.ciphersuites`,
      type: 'string',
      unit: 'csv',
      default: 'runtime defaults (fixed list up to 3.9)',
      engineDefault: 'suites with ephemeral keys',
      apache: {
        since: '3.5.5',
        summary: `The cipher suites for ${connections}, separated by commas.`,
        trade: 'AES-GCM suites are fast, because processors support them.',
        risk: 'Weak suites make the encryption useless.',
        source: 'common/X509Util.java#cipherSuitesProperty',
      },
      builtin: honoured(
        bySide(
          'sets the accepted cipher suites, best first. The server refuses to start with an unknown name',
          'sets the cipher suites between servers, in order of preference; by default, only suites with ephemeral keys',
        ),
      ),
      rollout,
    },
    ...storeSettings(prefix, 'keyStore', {
      content: 'the private key and certificate of the server,',
      location: bySide(
        'sets the private key and certificate of the server. PEM and PKCS12 are supported; for JKS and BCFKS, the error message shows the command that converts the file',
        'sets the private key and certificate of the server for TLS between servers, and for the AdminServer over HTTPS',
      ),
      password: bySide('sets the password of the key store', 'sets the password of this key store'),
    }),
    ...storeSettings(prefix, 'trustStore', {
      content: 'the trusted certificates',
      location: bySide(
        'sets the CA certificates for clients. By default, the server trusts the CA certificates of Node.js',
        'sets the CA certificates for other servers, and for clients of the AdminServer over HTTPS',
      ),
      password: bySide('sets the password of a PKCS12 trust store', 'sets the password of this trust store'),
    }),
    ...separateStoreSettings(prefix, 'client.keyStore', {
      content: 'the private key and certificate that the connecting side shows',
      method: 'buildClientKeyManager',
    }),
    ...separateStoreSettings(prefix, 'server.trustStore', {
      content: 'the certificates that the accepting side trusts',
      method: 'buildServerTrustManager',
    }),
    {
      key: `${prefix}.context.supplier.class`,
      type: 'string',
      unit: 'java-class',
      apache: {
        since: '3.5.5',
        summary: `A Java class that provides the complete TLS configuration for ${connections}.`,
        source: 'common/X509Util.java#sslContextSupplierClassProperty',
      },
      builtin: notApplicable('jvm', 'it names a Java class'),
      rollout,
    },
    {
      key: `${prefix}.hostnameVerification`,
      type: 'bool',
      default: true,
      apache: {
        since: '3.5.5',
        summary: `Checks the host name in the certificate of the other side, for ${connections}.`,
        risk: 'With false, anyone with a certificate of a trusted CA can impersonate a server.',
        source: 'common/X509Util.java#sslHostnameVerificationEnabledProperty',
      },
      builtin: honoured(
        bySide(
          'with false, ssl.clientHostnameVerification has no effect; it has no other effect on a server',
          'the certificate of another server must contain the host of its server.N line. With false, ssl.quorum.clientHostnameVerification has no effect either',
        ),
      ),
      rollout,
    },
    {
      key: `${prefix}.clientHostnameVerification`,
      type: 'bool',
      default: bySide(false, true),
      apache: {
        since: '3.9.4',
        summary: `Also checks the host name in the certificate of the side that connects, for ${connections}. Requires ${prefix}.hostnameVerification=true.`,
        source: 'common/X509Util.java#isClientHostnameVerificationEnabled',
      },
      builtin: honoured(
        bySide(
          'the certificate of a client must contain the IP address of the client; there are no DNS lookups',
          'a server that connects must show a certificate that contains the host of its server.N line. With false, any certificate of a trusted CA can take any server id',
        ),
      ),
      rollout,
    },
    {
      key: `${prefix}.allowReverseDnsLookup`,
      type: 'bool',
      default: false,
      ...bySide({}, { earlierDefault: { before: '3.10', value: true } }),
      apache: {
        since: '3.8.6',
        summary: `Allows reverse DNS lookups when host names are checked, for ${connections}.`,
        trade: 'A slow DNS server delays TLS handshakes.',
        risk: bySide(
          'The check then depends on DNS.',
          'With true, the holder of any trusted certificate can pose as a server if it controls reverse DNS (CVE-2026-24281).',
        ),
        note: 'The guide says 3.9.5; it is also available in 3.8.6.',
        source: 'common/X509Util.java#allowReverseDnsLookup',
      },
      builtin: notApplicable(
        'by-design',
        bySide(
          'the server compares the address of the client with its certificate, without DNS lookups',
          'a certificate must contain the host of the server.N line; addresses are never looked up',
        ),
      ),
      rollout,
    },
    {
      key: `${prefix}.crl`,
      type: 'bool',
      default: false,
      apache: {
        since: '3.5.5',
        summary: `Checks certificate revocation lists, for ${connections}.`,
        trade: 'Downloading a list can delay a TLS handshake.',
        note: 'From 3.10.0 on, the default is the value of the JVM property com.sun.net.ssl.checkRevocation.',
        source: 'common/X509Util.java#sslCrlEnabledProperty',
      },
      builtin: withoutRevocation,
      rollout,
    },
    {
      key: `${prefix}.ocsp`,
      type: 'bool',
      default: false,
      apache: {
        since: '3.5.5',
        summary: `Asks the issuer whether a certificate was revoked (OCSP), for ${connections}.`,
        trade: 'Each TLS handshake needs an additional request.',
        note: `From 3.10.0 on, it also requires ${prefix}.crl=true, and the default is the value of the security property ocsp.enable.`,
        source: 'common/X509Util.java#sslOcspEnabledProperty',
      },
      builtin: withoutRevocation,
      rollout,
    },
    {
      key: `${prefix}.clientAuth`,
      type: 'enum',
      default: 'need',
      words: ['none', 'want', 'need'],
      onInvalid: 'refuse-on-use',
      apache: {
        since: '3.5.5',
        summary: `Whether the side that connects must show a certificate, for ${connections}.`,
        risk: 'With none or want, connections without a certificate are accepted.',
        note: 'Does not work before 3.5.7.',
        source: 'common/X509Util.java#ClientAuth.fromPropertyValue',
      },
      builtin: honoured(
        bySide(
          'sets whether clients must (need), can (want) or need not (none) show a certificate. A certificate that is shown must be trusted',
          'with need, a server that connects must show a certificate. With want, the certificate is optional; with none, it is ignored. Both let any host join',
        ),
      ),
      rollout: bySide(changeClientCertificates, rollout),
    },
    {
      key: `${prefix}.handshakeDetectionTimeoutMillis`,
      type: 'duration-ms',
      unit: 'ms',
      default: 5000,
      min: 1,
      apache: {
        since: '3.5.5',
        summary: `How long the server waits to find out whether a connection uses TLS, on a port that accepts both, for ${connections}.`,
        note: 'Used for connections between servers; the Netty client port ignores it. Values below 1 mean 5000. The guide does not describe it.',
        source: 'common/X509Util.java#sslHandshakeDetectionTimeoutMillisProperty',
      },
      builtin: honoured(
        bySide(
          'with client.portUnification, a client that sends nothing for this time is treated as a client without TLS',
          'with portUnification, a connection that is silent for this time is treated as one without TLS',
        ),
      ),
      rollout,
    },
  ])
}

/** @param texts the content of the file, and the effect of two of the settings on the built-in engine */
function storeSettings(
  prefix: Prefix,
  store: Store,
  texts: { readonly content: string; readonly location: string; readonly password: string },
): WrittenRecord<`${Prefix}.${Store}.${StorePart}`>[] {
  const { bySide, connections, rollout } = sideOf(prefix)
  const [noun, field] = store === 'keyStore' ? ['key store', 'sslKeystore'] : ['trust store', 'sslTruststore']
  const setting = (part: StorePart) =>
    ({ key: `${prefix}.${store}.${part}`, group: 'security', ...STORE_PARTS[part], rollout }) as const
  return [
    {
      ...setting('location'),
      apache: {
        since: bySide('3.5.1', '3.5.5'),
        summary: `The file with ${texts.content} for ${connections}.`,
        source: `common/X509Util.java#${field}LocationProperty`,
      },
      builtin: honoured(texts.location),
    },
    {
      ...setting('password'),
      apache: {
        since: bySide('3.5.1', '3.5.5'),
        summary: `The password of the ${noun} for ${connections}.`,
        risk: `The password is in clear text. Prefer ${store}.passwordPath.`,
        source: `common/X509Util.java#${field}PasswdProperty`,
      },
      builtin: honoured(texts.password),
    },
    {
      ...setting('passwordPath'),
      apache: {
        since: '3.8.0',
        summary: `A file with the password of the ${noun} for ${connections}. It overrides ${store}.password.`,
        source: `common/X509Util.java#${field}PasswdPathProperty`,
      },
      builtin: honoured('reads the password from the first line of this file; overrides the password setting'),
    },
    {
      ...setting('type'),
      apache: {
        since: '3.5.5',
        summary: `The format of the ${noun} for ${connections}. By default, the file extension decides.`,
        source: `common/X509Util.java#${field}TypeProperty`,
      },
      builtin: honoured('sets the format (PEM or PKCS12), regardless of the file extension'),
    },
  ]
}

/** From 3.10 on, one end of a connection can have its own store. @param method of X509Util that reads the settings */
function separateStoreSettings(
  prefix: Prefix,
  store: 'client.keyStore' | 'server.trustStore',
  { content, method }: { readonly content: string; readonly method: string },
): WrittenRecord<`${Prefix}.${typeof store}.${StorePart}`>[] {
  const { connections, rollout } = sideOf(prefix)
  const usual = `${prefix}.${store.replace(/^\w+\./, '')}`
  const location = `${prefix}.${store}.location`
  const setting = (part: StorePart, summary: string) =>
    ({
      key: `${prefix}.${store}.${part}`,
      ...STORE_PARTS[part],
      apache: { since: '3.10.0', summary, source: `common/X509Util.java#${method}` },
      builtin: notYet(`the built-in engine uses only ${usual}.${part}`),
      rollout,
    }) as const
  return [
    setting('location', `A separate file with ${content}, for ${connections}. Without it, ${usual}.location is used.`),
    setting('password', `The password of ${location}.`),
    setting('passwordPath', `A file with the password of ${location}.`),
    setting('type', `The format of ${location}.`),
  ]
}
