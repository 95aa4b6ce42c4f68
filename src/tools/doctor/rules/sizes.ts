/** Requests, replies and records above jute.maxbuffer, and other protocols that look like them. */
import { grouped } from '../../../base/text/numbers.ts'
import { MAX_BUFFER_BYTES } from '../../../config/signals/metric-signals.ts'
import {
  foreignProtocol,
  impossibleRecord,
  kafkaClient,
  largeRecord,
  largeReply,
  largeRequest,
} from '../matchers/sizes.ts'
import { CONNECTION_EFFECTS, DROP_EFFECTS } from '../../inputs/client-effects.ts'
import { EXIT_EFFECTS, LASTING_MS, rule, type Rule } from '../rule.ts'
import { DELETE_ZNODES } from './data-steps.ts'

const DEFAULT_LIMIT = `${grouped(MAX_BUFFER_BYTES)} bytes`
const RECORD = { signals: ['large-record'], effects: [...EXIT_EFFECTS, 'join-timeout'], withinMs: LASTING_MS } as const

export const RECORD_RULES: readonly Rule[] = [
  rule({
    ...RECORD,
    kind: 'damaged-data',
    needs: ['server ERROR'],
    match: impossibleRecord,
    impact: 'outage',
    certainty: 'likely',
    title: '{who} read an impossible length',
    happened: ['A record claims to have {size}.'],
    cause: 'A data file is damaged, or another protocol arrived at the quorum port.',
    fix: ['Check the data with zktune fsck DATADIR, and follow its fix. Do not raise jute.maxbuffer to this length.'],
  }),
  rule({
    ...RECORD,
    kind: 'large-record',
    needs: ['server ERROR', 'snapshot'],
    match: largeRecord,
    raises: 'jute.maxbuffer',
    impact: 'outage',
    certainty: { hasSnapshot: 'certain', else: 'likely' },
    title: '{who} cannot read a record above jute.maxbuffer',
    happened: ['A record in the data or from another server has {size}, more than this server accepts.'],
    cause:
      'A session with very many ephemeral znodes was closed, or a server with a larger jute.maxbuffer wrote the record. The data is probably intact, but a damaged file can show such a length too.',
    fix: [
      {
        hasSnapshot: null,
        else: 'Check the data with zktune fsck DATADIR. If it finds a damaged file, follow its fix instead.',
      },
      'Start every server with {-Djute.maxbuffer=wanted}. Do not delete the data: the record is valid.',
      'Change the application so that one session holds fewer ephemeral znodes, or shorter paths.',
    ],
  }),
]

export const SIZE_RULES: readonly Rule[] = [
  rule({
    kind: 'foreign-protocol',
    needs: ['server WARN'],
    signals: ['kafka-request', 'large-request'],
    match: kafkaClient,
    impact: 'errors',
    certainty: { isNamed: 'certain', else: 'likely' },
    title: 'A Kafka client connects to the client port of ZooKeeper',
    happened: [
      {
        isNamed: 'The length {length} is a part of the name of its library.',
        else: 'The first message had the form of a request of Kafka.',
      },
      'Other connections are not affected.',
    ],
    cause: 'Its bootstrap server has the port of ZooKeeper, not that of a broker.',
    fix: [
      'Give bootstrap.servers or --bootstrap-server the port of a broker, usually 9092. Only zookeeper.connect takes the port of ZooKeeper.',
      'Do not raise jute.maxbuffer: no message of this size exists.',
    ],
  }),
  rule({
    kind: 'foreign-protocol',
    needs: ['server WARN'],
    signals: ['early-length', 'large-request', 'large-reply', 'foreign-peer', 'wrong-tls'],
    effects: ['tls-aborted', 'tls-failed', 'tls-rejected', ...CONNECTION_EFFECTS],
    match: foreignProtocol,
    impact: { isClient: 'errors', isProbe: 'risk', else: 'errors' },
    certainty: { isTls: 'certain', isHttp: 'certain', isClient: 'likely', else: 'possible' },
    title: {
      isReply: 'The client talks to a port that is not meant for ZooKeeper clients of its kind',
      isOnlyTls: 'Only one side uses TLS at the {port} port',
      else: 'Another protocol arrives at the {port} port',
    },
    happened: [
      {
        length:
          'The first bytes of a connection were read as the length {length}[; they are the start of {protocols}].',
        else: 'The handshake failed.',
      },
      'The sender is {subjects}.',
      'Other connections are not affected.',
    ],
    cause: {
      isTls: 'A port takes either TLS or plain connections, and the other side uses the wrong kind.',
      isClient: 'A client of ZooKeeper has the election port in its connect string, not the client port.',
      isReply: 'The connect string has the port of another program, such as the AdminServer.',
      else: 'A health check, a metrics scraper, a proxy or a port scanner uses a port of ZooKeeper.',
    },
    fix: [
      {
        isClient:
          'Find the sender in the line "Received connection request" before these, and give it the clientPort of the servers.',
        isProbe: 'At the client port, let health checks send the four-letter word srvr.',
        isWrongPort: 'Use the clientPort of the servers in the connect string.',
        '3.5.5+':
          'Point clients with TLS to secureClientPort, and all others to clientPort. Between servers, sslQuorum must be the same on all.',
        else: 'This release has no TLS. Turn it off in the client, or upgrade the servers.',
      },
      { isTls: null, isClient: null, isReply: null, '3.5+': 'Point HTTP checks to /commands/ruok of the AdminServer.' },
      { isTls: null, isClient: null, isReply: null, '3.6+': 'Point Prometheus to metricsProvider.httpPort.' },
      'Do not raise jute.maxbuffer: no message of this size exists.',
    ],
    note: {
      isProbe:
        'A few connections spoke another protocol, as those of a port scanner do. They harm no client. Do not raise jute.maxbuffer for them.',
      else: 'The number {length} in "Len error" is probably not a length, but a part of a request. With Netty, a server reads on after it has closed a connection, as it does for an election. Do not raise jute.maxbuffer.',
    },
  }),
  rule({
    kind: 'large-request',
    needs: ['server WARN', 'snapshot'],
    signals: ['large-request', 'large-proposal'],
    effects: [...DROP_EFFECTS, 'client-expired'],
    match: largeRequest,
    raises: 'jute.maxbuffer',
    impact: { 'large-request': 'errors', else: 'risk' },
    certainty: { 'large-request': 'certain', else: 'likely' },
    title: {
      'large-request': 'A client sends requests above jute.maxbuffer',
      else: 'Writes are close to jute.maxbuffer',
    },
    happened: [
      {
        limit: 'The largest request had {size}; the limit is {limit}.',
        else: `The largest request had {size}; the default limit is ${DEFAULT_LIMIT}.`,
      },
      'The sender is {senders}.',
      'Above the limit the server closes the connection, and the client sees only a connection loss.',
    ],
    cause:
      'The limit applies to a whole request: a value, a multi, or all watches that a client sets again after a reconnect.',
    fix: [
      'If you can, make the application write less in one request: split a multi, or shrink the value. If the error follows each reconnect, set fewer watches in one session, or upgrade the client library: the Java client splits them from 3.4.7.',
      'Otherwise start every server with {-Djute.maxbuffer=wanted}, and after them every Java client. Large writes delay all other clients.',
    ],
  }),
  rule({
    kind: 'large-reply',
    needs: ['client WARN', 'snapshot', 'zk_max_client_response_size'],
    signals: ['large-reply'],
    effects: [...DROP_EFFECTS, 'client-expired'],
    match: largeReply,
    impact: { hasFailed: 'errors', else: 'risk' },
    certainty: { hasFailed: 'certain', else: 'likely' },
    title: {
      hasFailed: "A reply is above the client's jute.maxbuffer",
      isAbove: 'A reply is too large for Java clients with default settings',
      else: 'A reply is almost too large for Java clients with default settings',
    },
    happened: [
      'The reply has {size}[, at or below {subjects}].',
      `From 3.6, a Java client accepts ${DEFAULT_LIMIT} by default, and closes its connection above that.`,
    ],
    cause:
      'The limit of the client applies to a whole reply, such as a value or a list of children. The server logs nothing.',
    fix: [
      'Start the JVM of the client with -Djute.maxbuffer={wanted}. zkCli.sh takes it from CLIENT_JVMFLAGS. The servers need no change.',
      `A growing list outgrows each limit, so spread the children over several parents, or keep fewer. ${DELETE_ZNODES}`,
    ],
    collect: [
      {
        subjects: null,
        hasSnapshot: null,
        else: 'a snapshot from dataDir/version-2, in which zktune doctor finds the znode',
      },
    ],
  }),
]
