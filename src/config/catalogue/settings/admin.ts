/** Four-letter words, the AdminServer and the audit log. */
import { SIMILAR } from '../apache-effect.ts'
import { after, storesStep } from '../precautions.ts'
import { bySwitch, isTrue, moveMonitoring, ordered, rolling } from '../procedures.ts'
import { honoured, notApplicable } from '../setting-support.ts'
import { turnedOff, turnedOn } from '../change-rule.ts'
import { knobRecords } from '../knob-record.ts'

export const ADMIN_SETTINGS = knobRecords('admin', [
  {
    key: '4lw.commands.whitelist',
    type: 'string',
    unit: 'csv',
    default: 'srvr',
    apache: {
      since: '3.4.10',
      summary: 'The four-letter commands that the server answers, separated by commas. * means all.',
      trade: 'wchc, wchp, dump and cons read large structures and can slow down a busy server.',
      risk: 'With *, anyone who reaches the client port can see session ids, paths and the configuration.',
      note: 'srvr is always allowed, and isro is allowed in read-only mode.',
      source: 'server/command/FourLetterCommands.java#isEnabled',
    },
    builtin: honoured('sets which four-letter commands are answered; srvr is always answered'),
    rollout: (change) => {
      const [before = [], now = []] = [change.before, change.after].map((list) =>
        list.split(',').map((word) => word.trim()),
      )
      const isKept =
        now.includes('*') || before.every((word) => word === 'srvr' || /[ #]/.test(word) || now.includes(word))
      return isKept
        ? null
        : after(
            'Health checks, monitoring and clients such as Solr fail if they use a removed command.',
            'Find out which commands they use, and keep these in the list.',
          )(change)
    },
    isSpeedNeutral: true,
  },
  {
    key: 'admin.enableServer',
    type: 'bool',
    default: false,
    earlierDefault: { before: '3.10', value: true },
    apache: {
      since: '3.5.0',
      summary: 'Starts the AdminServer, which answers commands over HTTP.',
      risk: 'By default it has no authentication and listens on all network interfaces.',
      note: 'The default is false only from 3.10.0 on. Up to 3.9, the AdminServer starts unless the value is exactly false. With the Debian package of 3.8.0, it does not start, because a Java library is missing.',
      source: 'server/admin/AdminServerFactory.java#ENABLE_ADMIN_SERVER_PROPERTY',
    },
    builtin: honoured(
      'starts an AdminServer that answers GET requests over HTTP. zktune up and zktune bench start one for each server, on a free port',
    ),
    rollout: (change) =>
      isTrue(change.to ?? '')
        ? after(
            'A standalone server exits if the AdminServer port is in use.',
            'Check that admin.serverPort (default 8080) is free.',
          )(change)
        : moveMonitoring(change),
    isSpeedNeutral: true,
  },
  {
    key: 'admin.serverAddress',
    type: 'string',
    unit: 'host',
    default: '0.0.0.0',
    engineDefault: '127.0.0.1',
    apache: {
      since: '3.5.1',
      summary: 'The address on which the AdminServer listens.',
      risk: 'The default is all network interfaces.',
      source: 'server/admin/JettyAdminServer.java#DEFAULT_ADDRESS',
    },
    builtin: honoured(
      'sets the address of the AdminServer. The default is 127.0.0.1, because it has no authentication',
    ),
    rollout: moveMonitoring,
    isSpeedNeutral: true,
  },
  {
    key: 'admin.serverPort',
    type: 'int',
    unit: 'port',
    default: 8080,
    min: 1,
    max: 65_535,
    apache: {
      since: '3.5.0',
      summary: 'The port of the AdminServer.',
      note: 'Other programs often use 8080. In an ensemble, the server then only logs an error; in standalone mode it exits with code 4.',
      source: 'server/admin/JettyAdminServer.java#DEFAULT_PORT',
    },
    builtin: honoured(
      'sets the port of the AdminServer. If the port is in use, the server logs an error and runs without AdminServer',
    ),
    rollout: moveMonitoring,
    isSpeedNeutral: true,
  },
  {
    key: 'admin.idleTimeout',
    type: 'duration-ms',
    unit: 'ms',
    default: 30_000,
    min: 1,
    apache: {
      since: '3.5.3',
      summary: 'How long an idle connection to the AdminServer stays open.',
      source: 'server/admin/JettyAdminServer.java#DEFAULT_IDLE_TIMEOUT',
    },
    builtin: honoured('closes HTTP connections that are idle for this time'),
    rollout: rolling,
    isSpeedNeutral: true,
  },
  {
    key: 'admin.commandURL',
    type: 'string',
    default: '/commands',
    apache: {
      since: '3.5.0',
      summary: 'The URL path under which the AdminServer offers its commands.',
      source: 'server/admin/JettyAdminServer.java#DEFAULT_COMMAND_URL',
    },
    builtin: honoured('sets the URL path of the commands'),
    rollout: moveMonitoring,
    isSpeedNeutral: true,
  },
  {
    key: 'admin.httpVersion',
    type: 'int',
    default: 11,
    apache: {
      since: '3.6.0',
      summary: 'The HTTP version of the AdminServer with TLS.',
      note: "Not in the administrator's guide.",
      source: 'server/admin/JettyAdminServer.java#DEFAULT_HTTP_VERSION',
    },
    builtin: notApplicable('apache-internal', 'it configures Jetty, which the built-in engine does not use'),
    rollout: rolling,
  },
  {
    key: 'admin.portUnification',
    type: 'bool',
    default: false,
    apache: {
      since: '3.6.0',
      summary: 'The AdminServer port accepts HTTP and HTTPS.',
      risk: 'Clients can still use HTTP, which is not encrypted.',
      source: 'server/admin/JettyAdminServer.java#JettyAdminServer',
    },
    builtin: honoured('the AdminServer port accepts HTTP and HTTPS, with the key store and trust store of ssl.quorum'),
    rollout: bySwitch(
      (change) =>
        change.other('ssl.quorum.keyStore.location') === null
          ? after(
              'Without a key store and a trust store, the AdminServer does not start.',
              storesStep('ssl.quorum'),
            )(change)
          : null,
      moveMonitoring,
    ),
  },
  {
    key: 'admin.forceHttps',
    type: 'bool',
    default: false,
    apache: {
      since: '3.6.3',
      summary: 'The AdminServer accepts only HTTPS. It uses the ssl.quorum key store and trust store.',
      risk: 'Without it, passwords for the AdminServer are sent unencrypted.',
      note: 'Available from 3.6.3; the guide says 3.7.1.',
      source: 'server/admin/JettyAdminServer.java#JettyAdminServer',
    },
    builtin: honoured('the AdminServer accepts only HTTPS, with the key store and trust store of ssl.quorum'),
    rollout: bySwitch(ordered, moveMonitoring),
  },
  {
    key: 'admin.needClientAuth',
    type: 'bool',
    default: false,
    apache: {
      since: '3.9.0',
      summary: 'Clients of the AdminServer must show a certificate (HTTPS only).',
      source: 'server/admin/JettyAdminServer.java#JettyAdminServer',
    },
    builtin: honoured(
      'over HTTPS, clients of the AdminServer must show a certificate that ssl.quorum.trustStore trusts',
    ),
    rollout: moveMonitoring,
  },
  {
    key: 'admin.rateLimiterIntervalInMS',
    type: 'duration-ms',
    unit: 'ms',
    default: 300_000,
    min: 0,
    onInvalid: 'class-load-failure',
    apache: {
      since: '3.9.0',
      summary: 'The shortest time between two snapshot or restore commands.',
      trade: 'These commands need much disk and CPU time.',
      source: 'server/admin/Commands.java#ADMIN_RATE_LIMITER_INTERVAL',
    },
    builtin: notApplicable(
      'by-design',
      'it limits the snapshot and restore commands, which the AdminServer of the built-in engine does not have',
    ),
    rollout: rolling,
  },
  {
    key: 'admin.snapshot.enabled',
    type: 'bool',
    default: true,
    apache: {
      since: '3.9.0',
      summary: 'Allows the snapshot command of the AdminServer.',
      risk: 'An authorized client can download the complete data.',
      source: 'server/admin/Commands.java#ADMIN_SNAPSHOT_ENABLED',
    },
    builtin: notApplicable(
      'by-design',
      'the AdminServer is read-only, because it has no authentication; it has no snapshot command',
    ),
    rollout: rolling,
  },
  {
    key: 'admin.restore.enabled',
    type: 'bool',
    default: true,
    apache: {
      since: '3.9.0',
      summary: 'Allows the restore command of the AdminServer.',
      risk: 'An authorized client can replace the data of a running server.',
      source: 'server/admin/Commands.java#ADMIN_RESTORE_ENABLED',
    },
    builtin: notApplicable(
      'by-design',
      'the AdminServer is read-only, because it has no authentication. Restoring the data of a single server would also make it differ from the others',
    ),
    rollout: rolling,
  },
  {
    key: 'audit.enable',
    type: 'bool',
    default: false,
    apache: {
      since: '3.6.0',
      summary: 'Writes a line to the audit log for each change.',
      trade: 'One log line per write. Put the audit log on another disk than the transaction log.',
      source: 'audit/ZKAuditProvider.java#AUDIT_ENABLE',
    },
    builtin: honoured(
      'logs each change that a client of this server requests, and each ephemeral znode that is deleted with its session. Password hashes in access control lists are not logged',
    ),
    onApache: SIMILAR,
    directions: { higher: 'changes are recorded', lower: 'less work for each write' },
    costs: [
      { kind: 'security', of: 'false', when: turnedOff, text: 'No log records who has changed a znode.' },
      { kind: 'disk', of: 'true', when: turnedOn, text: 'Each write adds a line to the audit log.' },
    ],
    rollout: rolling,
  },
  {
    key: 'audit.impl.class',
    type: 'string',
    unit: 'java-class',
    default: 'org.apache.zookeeper.audit.Slf4jAuditLogger',
    onInvalid: 'main-thread-death',
    apache: {
      since: '3.6.0',
      summary: 'The Java class that writes the audit log.',
      note: 'If the class cannot be loaded, the main thread ends during startup while other threads keep running (verified with 3.8.0, standalone).',
      source: 'audit/ZKAuditProvider.java#getAuditLogger',
    },
    builtin: notApplicable('jvm', 'it names a Java class'),
    rollout: rolling,
  },
  {
    key: 'jmx.log4j.disable',
    type: 'bool',
    default: false,
    apache: {
      since: '3.1.0',
      summary: 'Does not register log4j with JMX.',
      source: 'jmx/ManagedUtil.java#registerLog4jMBeans',
    },
    builtin: notApplicable('jvm'),
    rollout: rolling,
  },
  {
    key: 'jmx.log4j.mbean',
    type: 'string',
    default: 'log4j:hierarchy=default',
    apache: {
      since: '3.5.5',
      summary: 'The JMX name of log4j.',
      source: 'jmx/ManagedUtil.java#registerLog4jMBeans',
    },
    builtin: notApplicable('jvm'),
    rollout: rolling,
  },
])
