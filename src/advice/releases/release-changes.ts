/** Changes between releases that are no new setting and no new default of the catalogue. */
import { FIPS_NAMES_SINCE } from './fips-names.ts'
import type { Condition } from './known-bug.ts'

interface ReleaseChange {
  /** The first release with the change, of each line that got it. Ascending. */
  readonly since: readonly [string, ...string[]]
  /** How the newer release behaves. */
  readonly text: string
  /** All must hold. */
  readonly exposedBy: readonly Condition[]
  /** It matters only to a file that sets this key. */
  readonly key?: string
}

export const RELEASE_CHANGES: readonly ReleaseChange[] = [
  {
    since: ['3.5.0'],
    text: 'The AdminServer starts, and listens on port 8080.',
    exposedBy: ['admin-server'],
  },
  {
    since: ['3.5.3'],
    text: 'The only four-letter word that works without 4lw.commands.whitelist is srvr.',
    exposedBy: [],
  },
  {
    since: ['3.5.5'],
    text: 'A server with a transaction log but no snapshot does not start, unless snapshot.trust.empty is true.',
    exposedBy: [],
  },
  {
    since: ['3.6.0'],
    text: 'A server does not start with another electionAlg than 3.',
    exposedBy: [],
    key: 'electionAlg',
  },
  {
    since: ['3.7.0'],
    text: 'A read-only server accepts new sessions only with localSessionsEnabled=true. Such sessions expire at each election.',
    exposedBy: [],
    key: 'readonlymode.enabled',
  },
  {
    since: ['3.8.0'],
    text: 'The binary release logs with Logback: it reads logback.xml, and ignores log4j.properties.',
    exposedBy: [],
  },
  {
    since: ['3.8.4', '3.9.2'],
    text: 'exists needs the permission to read the znode.',
    exposedBy: [],
  },
  {
    since: ['3.9.2'],
    text: 'TLS 1.3 is the default protocol if Java has it.',
    exposedBy: ['tls'],
  },
  {
    since: ['3.9.3'],
    text: 'The AdminServer ignores the header X-Forwarded-For by default.',
    exposedBy: ['admin-server'],
  },
  {
    since: ['3.8.6', '3.9.5'],
    text: 'The check of host names uses no reverse DNS for client connections, unless ssl.allowReverseDnsLookup is true.',
    exposedBy: ['tls'],
  },
  {
    since: [FIPS_NAMES_SINCE],
    text: 'Servers check host names also in FIPS mode. A server cannot join unless its certificate names its host and its address.',
    exposedBy: ['quorum-fips'],
  },
  {
    since: ['3.10.0'],
    text: 'Java, not ZooKeeper, chooses the default cipher suites.',
    exposedBy: ['tls'],
  },
  { since: ['3.10.0'], text: 'The server needs Java 17 or newer.', exposedBy: [] },
]
