/** TLS and logins fail. The rule with the most exact reason takes the vaguer entries of the other side. */
import { SIGNALS, type SignalId } from '../../../config/signals/log-signals.ts'
import { failedConnection, ifPasted, type ReachFact } from '../matchers/stated.ts'
import { CONNECTION_EFFECTS } from '../../inputs/client-effects.ts'
import { rule, type Rule, type Text } from '../rule.ts'

type Reason = readonly [SignalId, title: string, ...fix: Text<ReachFact>[]]

const CLIENT_EFFECTS = [...CONNECTION_EFFECTS, 'client-timeout', 'error-exit'] as const
const VAGUE_TLS = ['tls-rejected', 'tls-failed', 'tls-aborted'] as const
const VAGUE_LOGINS = ['login-failed', 'sasl-failed', 'client-login-failed'] as const
const RELOAD = 'Restart each process whose store you changed. Restart servers one at a time.'
const RESTART = 'Restart the process: it reads its JAAS file and its keytab only when it logs in.'
const OTHER_SIDE: Text = { hasBothSides: null, else: 'the log of the other side for the same minute' }

const TLS_REASONS: readonly Reason[] = [
  [
    'tls-store',
    '{who} cannot load a key store or a trust store for TLS',
    'As the user of the process, open each store with its password: keytool -list -keystore FILE. A trust store needs a trustedCertEntry.',
    'Correct the location, the password and the type in the settings ssl.* for clients, and ssl.quorum.* between servers.',
    RELOAD,
  ],
  [
    'tls-expired',
    'A TLS certificate has expired or is not valid yet',
    'Compare the clock of the machine with the dates of each certificate and its CA: keytool -list -v -keystore FILE.',
    'Replace the certificate with a new one from the same CA.',
    RELOAD,
  ],
  [
    'tls-name',
    'A TLS certificate was issued for another name',
    {
      isBetweenServers:
        'Give each server a certificate whose subject alternative names have the host of its server line and the address from which it connects.',
      else: 'Issue the certificate again, with the name or address in the message among its subject alternative names.',
    },
    'If the name in the message comes from a wrong reverse lookup, correct DNS or /etc/hosts instead.',
    RELOAD,
  ],
  [
    'tls-untrusted',
    'A TLS certificate is not trusted',
    'Add the CA of the other side to the trust store of the side that complains: keytool -importcert -file CA -keystore FILE.',
    'If the CA has an intermediate certificate, put the whole chain into the key store of the other side.',
    RELOAD,
  ],
  [
    'tls-unfit',
    'A TLS certificate is not fit for its use',
    'Issue a new certificate with a current algorithm. For a server, its extended key usage needs serverAuth and clientAuth.',
    RELOAD,
  ],
  [
    'tls-no-certificate',
    'One side of a TLS connection presents no certificate',
    'Give that side a key store with a certificate whose CA is in the trust store of the other side.',
    {
      isBetweenServers: null,
      '3.5.7+': 'If clients are not meant to have certificates, set ssl.clientAuth=none on the servers.',
    },
  ],
  [
    'tls-protocol',
    'The two sides of a TLS connection find no common protocol',
    'Check that the server has a key store with a private key.',
    'Compare enabledProtocols and ciphersuites of both sides, or remove them. Update a Java that lacks TLS 1.2 or 1.3.',
  ],
  [
    'tls-without-netty',
    '{who} cannot use TLS for clients',
    'Set serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory, and start the server.',
  ],
]

const LOGIN_REASONS: readonly Reason[] = [
  [
    'jaas-file',
    '{one} cannot use its JAAS file',
    'Check the file in -Djava.security.auth.login.config. The last option of a section and its closing brace each need a semicolon.',
    'A server needs the section Server and a client the section Client. Logins between servers need QuorumServer and QuorumLearner.',
    RESTART,
  ],
  [
    'kerberos-clock',
    'Kerberos logins fail: the clocks differ',
    'Synchronize the clocks of the clients, the servers and the KDC with NTP.',
  ],
  [
    'kerberos-kdc',
    'Kerberos logins fail: the KDC is not reached',
    'Check the realm and its kdc line in /etc/krb5.conf, or in the file of -Djava.security.krb5.conf. Try kinit on the same machine.',
    'Open port 88 to the KDC. If only TCP is open, set udp_preference_limit = 1 in krb5.conf.',
  ],
  [
    'kerberos-principal',
    'Kerberos logins fail: the KDC does not accept a principal',
    'Find the principal in the log of the KDC. Create or unlock it, or correct it in the JAAS file.',
    'For "Server not found": connect to the full host name in the principal of the server, and check its reverse lookup. If the service is not called zookeeper, set -Dzookeeper.sasl.client.username in the client.',
  ],
  [
    'kerberos-encryption',
    'Kerberos logins fail: no common encryption type',
    'Compare klist -ekt KEYTAB with permitted_enctypes in krb5.conf, and create the keytab again with AES keys.',
  ],
  [
    'kerberos-keytab',
    'Kerberos logins fail: there is no valid key in the keytab',
    'As the user of the process, run klist -kt KEYTAB and kinit -kt KEYTAB PRINCIPAL, with the values from the JAAS file.',
    'Correct the path, the permissions or the principal. If the key has changed in the KDC, export the keytab again.',
    RESTART,
  ],
  [
    'kerberos-ticket',
    'Kerberos logins fail: there is no valid ticket',
    'Let the process log in with a keytab: useKeyTab=true and useTicketCache=false in its JAAS file. With a ticket cache, run kinit again.',
    RESTART,
  ],
  [
    'sasl-mechanism',
    'Logins fail: the two sides have no common SASL mechanism',
    'Use the same login module in the JAAS files of both sides, and check that the server has its section.',
    {
      '3.8.2+':
        'If the message names FIPS mode and you need DIGEST-MD5, start both sides with -Dzookeeper.fips-mode=false.',
    },
  ],
  [
    'sasl-password',
    'Logins fail: a SASL user or password is wrong',
    {
      isBetweenServers:
        'Make username and password in the section QuorumLearner of each server match an option user_NAME="PASSWORD" in QuorumServer of all others.',
      else: 'Make username and password in the section Client match an option user_NAME="PASSWORD" in the section Server of every server.',
    },
    RESTART,
  ],
  [
    'login-refused',
    '{one} does not accept the name of a login',
    'Compare the name in the message with the server lines, with -Dzookeeper.security.auth_to_local, or with ensembleAuthName.',
  ],
  [
    'no-auth-provider',
    '{one} has no provider for a login scheme',
    'Correct the scheme in the client, or specify its class in an authProvider line on every server. SASL needs org.apache.zookeeper.server.auth.SASLAuthenticationProvider.',
  ],
  [
    'login-required',
    'A login is required, and the other side has none',
    {
      isBetweenServers:
        'Give every server quorum.auth.enableSasl=true, quorum.auth.learnerRequireSasl=true and a section QuorumLearner.',
      else: 'Give the client a login of the scheme that the server requires. For SASL, that is a section Client in its JAAS file.',
    },
  ],
]

const FAILURE = {
  needs: ['server WARN', 'client WARN'] as const,
  match: failedConnection,
  impact: { isOutage: 'outage', else: 'errors' },
  happened: [
    {
      hasExited: 'The error ended the start.',
      isBlocking: 'The servers reach each other, but their connections fail, so they find no leader.',
      isBetweenServers: 'Connections between servers fail, as logged by {who}.',
      else: 'The failure was logged by {who}.',
    },
    'It concerns {subjects}.',
  ],
} as const

function stated(kind: 'tls' | 'login', others: readonly SignalId[], [signal, title, ...fix]: Reason): Rule {
  const effects = [...others, ...CLIENT_EFFECTS]
  return rule({
    ...FAILURE,
    kind,
    signals: [signal],
    effects,
    certainty: 'certain',
    title,
    cause: SIGNALS[signal].meaning,
    fix,
  })
}

const CHECK_CERTIFICATES =
  'Check the dates, the names and the CA of both certificates: keytool -list -v -keystore FILE.'

export const TLS_RULES: readonly Rule[] = [
  ...TLS_REASONS.map((reason) => stated('tls', VAGUE_TLS, reason)),
  rule({
    ...FAILURE,
    kind: 'tls',
    signals: ['tls-rejected', 'tls-failed'],
    effects: [...VAGUE_TLS, ...CLIENT_EFFECTS],
    certainty: 'likely',
    title: { 'tls-rejected': 'The other side refuses the TLS handshake of {who}', else: 'TLS handshakes fail' },
    cause: {
      'tls-rejected':
        'The certificate of this side is missing, expired, not trusted or made for another name, or the protocols differ.',
      else: 'A certificate or a store is wrong, or the other side does not answer with TLS.',
    },
    fix: [CHECK_CERTIFICATES, 'If that shows nothing, start one side with -Djavax.net.debug=ssl:handshake.'],
    collect: [OTHER_SIDE],
  }),
]

/** Other rules can explain these entries, such as the one for a side without TLS. */
export const ABORTED_HANDSHAKE = rule({
  ...FAILURE,
  kind: 'tls',
  signals: ['tls-aborted'],
  effects: CLIENT_EFFECTS,
  match: ifPasted,
  certainty: 'possible',
  title: 'TLS handshakes fail',
  cause: SIGNALS['tls-aborted'].meaning,
  fix: ['If the lines come at the interval of a health check, they do no harm.', CHECK_CERTIFICATES],
  collect: [OTHER_SIDE],
  note: 'Connections ended during the TLS handshake, without an error of a certificate. That is normal for port checks.',
})

export const LOGIN_RULES: readonly Rule[] = [
  ...LOGIN_REASONS.map((reason) =>
    stated('login', [...VAGUE_LOGINS, 'curator-login', 'login-required', 'no-auth', 'invalid-acl'], reason),
  ),
  rule({
    ...FAILURE,
    kind: 'login',
    signals: VAGUE_LOGINS,
    effects: [...CLIENT_EFFECTS, 'curator-login', 'no-auth', 'invalid-acl'],
    certainty: 'likely',
    title: 'Logins fail',
    cause: 'A password, a keytab or a principal is wrong, or one side does not have SASL.',
    fix: ['Compare the JAAS files of both sides. For Kerberos, check the principal and the clocks.'],
    collect: [OTHER_SIDE],
  }),
]
