/** Settings of the Java client, which people put into zoo.cfg by mistake. */
import type { Knob } from '../knob.ts'
import { rolling } from '../procedures.ts'
import { notApplicable } from '../setting-support.ts'
import { knobRecords, type KnobText, type WrittenRecord } from '../knob-record.ts'

type ClientSetting<Key extends string> = Pick<WrittenRecord<Key>, 'key' | keyof Omit<Knob, 'group'>> &
  Pick<KnobText, 'since' | 'summary' | 'note'>

const USUAL_NOTE = 'A setting of the Java client; servers ignore it.'

function clientSettings<const Key extends string>(settings: readonly ClientSetting<Key>[]) {
  return knobRecords<Key>(
    'client-side',
    settings.map(({ since, summary, note = USUAL_NOTE, ...knob }) => ({
      ...knob,
      inZooCfg: false,
      apache: { since, summary, note, source: 'client/ZKClientConfig.java#init' },
      builtin: notApplicable('client-side'),
      rollout: rolling,
    })),
  )
}

export const CLIENT_SIDE_SETTINGS = clientSettings([
  {
    key: 'client.secure',
    type: 'bool',
    default: false,
    since: '3.5.1',
    summary: 'The client uses TLS.',
  },
  {
    key: 'clientCnxnSocket',
    type: 'string',
    unit: 'java-class',
    default: 'NIO client socket class',
    since: '3.4.0',
    summary: 'The Java class for client connections. TLS requires Netty.',
  },
  {
    key: 'request.timeout',
    type: 'duration-ms',
    unit: 'ms',
    default: 0,
    min: 0,
    since: '3.5.5',
    summary: 'How long the client waits for a reply. 0 means no limit.',
  },
  {
    key: 'disableAutoWatchReset',
    type: 'bool',
    default: false,
    since: '3.0.0',
    summary: 'The client does not set its watches again after it reconnects.',
  },
  {
    key: 'sasl.client',
    type: 'bool',
    default: true,
    since: '3.4.6',
    summary: 'The client tries to authenticate with SASL.',
  },
  {
    key: 'sasl.clientconfig',
    type: 'string',
    default: 'Client',
    since: '3.4.3',
    summary: 'The section of the JAAS file for the client.',
  },
  {
    key: 'sasl.client.username',
    type: 'string',
    default: 'zookeeper',
    since: '3.4.6',
    summary: 'The first part of the Kerberos name of the server.',
  },
  {
    key: 'sasl.client.canonicalize.hostname',
    type: 'bool',
    default: true,
    since: '3.4.14',
    summary: 'The client converts the server name to its canonical name, for Kerberos.',
  },
  {
    key: 'sasl.client.allowReverseDnsLookup',
    type: 'bool',
    default: false,
    since: '3.10.0',
    summary: 'The client may use reverse DNS lookups for the Kerberos name of the server.',
    note: `${USUAL_NOTE} Not available in 3.8.6 and 3.9.5.`,
  },
  {
    key: 'server.principal',
    type: 'string',
    since: '3.5.7',
    summary: 'The complete Kerberos name of the server, for clients.',
    note: 'A setting of the Java client. In zoo.cfg, Apache reads the key as a server line and refuses to start.',
  },
  {
    key: 'shuffleDnsResponse',
    type: 'bool',
    default: false,
    since: '3.10.0',
    summary: 'The client uses the addresses of a host name in random order.',
  },
  {
    key: 'hostProvider.dnsSrvRefreshIntervalSeconds',
    type: 'int',
    unit: 's',
    default: 60,
    since: '3.10.0',
    summary: 'How often the client repeats DNS SRV lookups.',
  },
])
