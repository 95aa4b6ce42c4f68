/** The start of a server: its settings, and the reasons for which it gives up. */
import {
  BUILTIN,
  cause,
  clientHarmless,
  effect,
  generalCause,
  harmless,
  ifLong,
  routine,
  setting,
  state,
} from './signal.ts'

const INVALID = 'Invalid config, exiting'

/** In `setting`, the groups are named after the settings. A `_` stands for a dot. */
export const START_SIGNALS = {
  started: state('The process of a server starts.', 'autopurge.snapRetainCount set to', {
    text: 'for clients on ',
    line: /listening for clients on /,
    releases: BUILTIN,
  }),
  setting: setting(
    'A setting in force.',
    ...['tickTime', 'initLimit', 'syncLimit', 'minSessionTimeout', 'maxSessionTimeout', 'autopurge.purgeInterval'].map(
      (key) => ({ text: `${key} set to `, line: new RegExp(`${key} set to (?<${key.replace('.', '_')}>\\d+)`) }),
    ),
    {
      text: 'Created server with tickTime',
      line: /tickTime (?<tickTime>\d+)\D+(?<minSessionTimeout>\d+)\D+(?<maxSessionTimeout>\d+)/,
    },
    { text: 'Server environment:zookeeper.version', line: /version=(?<release>\d+\.\d+\.\d+)/ },
    { text: '.memory.max=', line: /Server environment:\w+\.memory\.max=(?<jvm_heapMiB>\d+)MB/, releases: '3.5+' },
  ),
  'load-time': ifLong(
    state(
      'The time to load or write a snapshot, to compare with initLimit × tickTime and with start-up probes.',
      { text: 'Snapshot loaded in', line: /Snapshot (?<detail>loaded) in (?<amount>\d+) ms/, releases: '3.6+' },
      { text: 'Snapshot taken in', line: /Snapshot (?<detail>taken) in (?<amount>\d+) ms/, releases: '3.6+' },
      { text: 'wrote a snapshot of slot', line: /in (?<amount>\d+) ms/, releases: BUILTIN },
    ),
  ),

  'threads-denied': generalCause(
    'The container runtime refuses a system call with which a new C library starts threads. The JVM reports it as a lack of memory.',
    'pthread_create failed (EPERM)',
  ),
  'huge-file-limit': generalCause(
    'The limit of open files is so high that an old JVM cannot allocate its table. Some container runtimes set a billion.',
    'unable to allocate file descriptor table',
  ),
  'jvm-refused': generalCause(
    'The JVM ends before ZooKeeper starts: a wrong option, a heap that does not fit, a Java that is too old, or missing jars.',
    'Unrecognized VM option',
    'Invalid maximum heap size',
    'Could not reserve enough space for',
    'Initial heap size set to a larger value',
    'UnsupportedClassVersionError',
    'load main class org.apache.zookeeper',
  ),
  'no-myid': cause('The file myid is missing in dataDir.', 'myid file is missing'),
  'wrong-myid': cause(
    'The number in myid has no server line, or myid holds something else than a number.',
    { text: 'not in the peer list', line: /My id \d+ not in the peer list/ },
    { text: ' is not a number', line: /serverid .* is not a number/ },
    { text: 'corresponding to myid', releases: '3.9+' },
  ),
  'no-config': cause('The configuration file is missing.', { text: INVALID, stack: /(?<!myid) file is missing/ }),
  'bad-config': cause('The server refuses its configuration. The exception names the setting.', INVALID),
  'admin-port': cause(
    'The port of the AdminServer, 8080 by default, is in use. A standalone server exits; a member of an ensemble goes on without it.',
    { text: 'Unable to start AdminServer', releases: '3.5+' },
  ),
  'port-in-use': cause('The client port is in use, or its address is not one of this machine.', {
    text: 'exiting abnormally',
    stack:
      /^(?!.*AdminServer)[^]*BindException: (?<subject>Address (?:already )?in use|Cannot assign requested address)/,
  }),
  'no-access': cause(
    'The user of the server cannot write to dataDir or dataLogDir.',
    { text: 'Unable to access datadir', releases: '3.5+' },
    'Unable to create data directory',
    'Unable to create snap directory',
    'Cannot write to data directory',
    'Cannot write to snap directory',
    { text: '(Permission denied)', line: /FileNotFoundException: \S*version-2\S* \(Permission denied\)/ },
  ),
  'mixed-folders': cause(
    'Logs are in the folder for snapshots, or snapshots in the folder for logs. This happens when dataLogDir is set or changed without moving the files.',
    'Check if dataLogDir and dataDir configuration is correct',
  ),
  'no-snapshot': cause('There are transaction logs and no snapshot: an upgrade from 3.4, or lost snapshots.', {
    text: 'No snapshot found, but there are log',
    line: /^(?!.*during upgrading)/,
    releases: '3.5+',
  }),
  'empty-log': cause(
    'A transaction log has no header, mostly after a full disk. From 3.9.3, the server removes such a last file itself.',
    { text: 'FileHeader.deserialize', stack: /FileTxnLog/ },
  ),
  'wrong-epoch': cause(
    'The files currentEpoch and acceptedEpoch do not match the data.',
    'is older than the last zxid',
    'is less than the current epoch',
  ),
  'damaged-file': cause(
    'A transaction log or all snapshots are damaged.',
    { text: 'CRC check failed', line: /IOException: CRC check failed/ },
    'has invalid magic number',
    'Not able to find valid snapshots',
    'Failed to process transaction type',
  ),
  'gave-up': effect(
    'The server exits, or a vital thread ends. The cause is in the exception below the line.',
    'Unable to load database on disk',
    'Unexpected exception, exiting abnormally',
    'Severe unrecoverable error',
  ),
  exit: routine('A server or zkCli.sh ends itself. Unless the code is 0, the reason is in the lines before.', {
    text: 'Exiting JVM with code',
    releases: '3.6+',
  }),

  'closed-by-client': harmless(
    'A client or a port check closed its connection.',
    'Unable to read additional data from client',
  ),
  'first-write': harmless('The first write after an election.', {
    text: 'Got zxid 0x',
    line: /Got zxid 0x[0-9a-f]+00000001 expected/,
  }),
  'second-link': harmless('Two servers keep only one link between them.', 'Have smaller server identifier'),
  'old-client': harmless('A client library does not know the read-only flag.', 'Connection request from old client'),
  'link-closed': harmless(
    'A server cleans up after a link to another server has closed.',
    'Interrupted while waiting for message on queue',
    'Send worker leaving thread',
    'Interrupting SendWorker',
    'Exception when using channel',
    'Exception while shutting down acceptor',
    'Closing connection to leader, exception',
    'Ignoring unexpected exception',
  ),
  'early-follower': harmless(
    'A follower connected before the new leader listened, and tries again.',
    'Unexpected exception, tries=',
  ),
  'failed-request': harmless('A request of a client failed, for example because the znode exists already.', {
    text: 'Got user-level KeeperException',
    releases: 'up to 3.5',
  }),
  'unset-limit': harmless('The setting maxCnxns has its default: no limit.', {
    text: 'maxCnxns is not configured',
    releases: '3.6+',
  }),
  'relative-path': harmless('A path on the command line or in zoo.cfg is relative.', 'is relative. Prepend'),
  standalone: harmless('The configuration has no other servers.', 'no quorum defined in config'),
  'without-sasl': clientHarmless(
    'The client has no JAAS login, and connects without one.',
    'Will not attempt to authenticate using SASL',
  ),
  'repaired-log': harmless('The server removed a last log file that had no content.', {
    text: 'Delete empty tail log file',
    releases: '3.9.3+',
  }),
  monitoring: routine('Monitoring asks the server.', ' command from /'),
  snapshotting: routine('A server starts to write a snapshot.', {
    text: 'Snapshotting: ',
    line: /Snapshotting: (?<detail>0x[0-9a-f]+) to /,
  }),
  'serving-ended': routine('A server stops serving clients.', {
    text: 'Z not serving',
    line: /Z not serving\s*$/,
    releases: BUILTIN,
  }),
  connection: routine(
    'A client connects or leaves.',
    'Accepted socket connection',
    'Closed socket connection',
    'Client attempting to',
    'Close of session 0x',
    'caught end of stream exception',
    'Exception causing close of session',
    'Established session 0x',
    'Processed session termination',
    'Opening socket connection to server',
  ),
  progress: routine(
    'The server describes its surroundings or its work.',
    ' environment:',
    'Peer state changed',
    'PeerState set to',
    'Creating new log file',
    'Committing global session',
    'Purge task ',
    'ContextHandler',
  ),
} as const
