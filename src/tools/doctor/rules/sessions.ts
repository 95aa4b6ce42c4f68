/** Sessions expire or get a shorter timeout, and clients cannot connect or log in. */
import { cappedTimeout, clientConnection, clientNames, sessionExpiry } from '../matchers/sessions.ts'
import { rule, SESSION_EFFECTS, type Rule } from '../rule.ts'

export const SESSION_RULES: readonly Rule[] = [
  rule({
    kind: 'capped-timeout',
    signals: ['given-timeout'],
    effects: SESSION_EFFECTS,
    match: cappedTimeout,
    raises: 'maxSessionTimeout',
    impact: { hasHurt: 'outage', else: 'risk' },
    certainty: 'certain',
    title: 'The server shortens the session timeout of the client',
    happened: ['The client asks for {asked} and gets {given}.', 'It was silent for {silence}.'],
    cause:
      'A server limits each session timeout to maxSessionTimeout, which is 20 × tickTime by default. It does not tell the application.',
    fix: [
      'Set {maxSessionTimeout=askedMs} on every server, and restart the client. The locks of a dead client then stay for up to {asked}.',
    ],
  }),
  rule({
    kind: 'session-expiry',
    signals: ['session-expired', 'late-client', 'client-expired', 'client-timeout'],
    effects: ['client-dropped'],
    match: sessionExpiry,
    raises: 'maxSessionTimeout',
    impact: { hasExpired: 'outage', else: 'errors' },
    certainty: { isOfClient: 'likely', else: 'possible' },
    title: {
      isPausedToExpiry: 'The client was paused, and its session expired',
      isOfClient: 'The client was paused',
      isMass: 'Many sessions expired at once',
      hasExpired: 'Sessions expire',
      else: 'The client hears nothing from its server',
    },
    happened: [
      {
        sessions: '{sessions} expired.',
        hasExpired: 'A session expired, with its ephemeral znodes and locks.',
        else: 'The client gave up its connection.',
      },
      {
        isCapped: 'The session timeout is {timeout}, the most that maxSessionTimeout allows.',
        else: 'The session timeout is {timeout}.',
      },
      'The longest silence was {silence}.',
      'The client at {clients} came back too late.',
    ],
    cause: {
      isOfClient:
        'The process of the client stood still, mostly in a garbage collection, in swap or at a CPU limit, and sent no pings.',
      isMass:
        'So many clients rarely stop together. A server stood still, the network failed, or the machine of these clients stopped.',
      else: 'The client was paused or died, its server stood still, or the network between them failed.',
    },
    fix: [
      {
        isOfClient: 'Remove the pauses of the client: check its GC log, its heap and its CPU limit.',
        hasClientAndServer:
          'Find out which side stood still: the logs show no pause, so turn on the GC log of the client and check the network.',
        else: 'Find out which side stood still: run zktune doctor with the logs of the servers and of the client together.',
      },
      'If the pauses cannot be avoided, raise the session timeout in the client[ to {wanted} ms]. maxSessionTimeout of the servers must allow it.',
    ],
    collect: [
      { hasGcLog: null, else: 'the GC log of the client' },
      {
        isOfClient: null,
        hasServerLog: null,
        '3.5.10+': 'the logs of the servers, with jvm.pause.monitor=true',
        else: 'the logs and the GC logs of the servers',
      },
    ],
    note: '{sessions} expired, and no client came back for one. That is normal when clients end without closing their session.',
  }),
]

/** For a client that lost its server, and no other rule knows why. */
export const CLIENT_RULES: readonly Rule[] = [
  rule({
    kind: 'unresolved-name',
    signals: ['client-unknown-host'],
    match: clientNames,
    impact: 'errors',
    certainty: 'certain',
    title: 'A name in the connect string of the client does not resolve',
    happened: [
      { names: 'The client found no address for {names}.', else: 'The client found no address for a server.' },
    ],
    cause: 'The name is misspelled, its container does not run, or the client is in another network or namespace.',
    fix: [
      'Try the name on the machine of the client: getent hosts NAME. Correct the connect string, or start that server.',
    ],
  }),
  rule({
    kind: 'client-connection',
    signals: ['client-unconnected', 'client-dropped'],
    match: clientConnection,
    impact: { hasExpired: 'outage', else: 'errors' },
    certainty: 'possible',
    title: {
      'client-unconnected': 'The client cannot connect to a server',
      isClosed: 'The server closes the connection of the client',
      else: 'The client has lost its connection, or gets none',
    },
    happened: [
      {
        'client-unconnected': 'The connection was refused or got no answer.',
        isClosed: 'The connection ended, and the client was not told why.',
        else: 'A request failed because there was no connection.',
      },
    ],
    cause: {
      'client-unconnected':
        'No server runs at this address and port, or a firewall is in between. In a container, localhost is the container itself.',
      isClosed:
        'The server has no quorum, the address of the client is at maxClientCnxns, a request is above jute.maxbuffer, or the server has lost its data. Only its log tells which.',
      else: 'No server runs at this address, or it restarted, has no quorum or closed the connection. Earlier lines of the client tell which.',
    },
    fix: [
      'On the machine of the client, run zktune doctor --from with the host:port list of its connect string.',
      { hasServerLog: null, else: 'Run zktune doctor with the logs of the servers.' },
    ],
    collect: [{ hasServerLog: null, else: 'the logs of the servers for the same minute' }],
    note: 'A client lost its connection and got it back. That is normal when its server restarts.',
  }),
]
