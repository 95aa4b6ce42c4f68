/** Members, time limits and roles of an ensemble. */
import { after } from '../precautions.ts'
import {
  bySwitch,
  changeTick,
  ifLowered,
  ifWasSet,
  lowerSyncLimit,
  ordered,
  rolling,
  useLocalSessions,
} from '../procedures.ts'
import { honoured, notApplicable } from '../setting-support.ts'
import { undoReconfig } from '../undo.ts'
import { readAtStart, trueOrFalse, wholeFrom } from '../warm-jvm.ts'
import { lowered, raised, turnedOff, turnedOn } from '../change-rule.ts'
import { knobRecords } from '../knob-record.ts'

export const ENSEMBLE_SETTINGS = knobRecords('cluster', [
  {
    key: 'tickTime',
    type: 'duration-ms',
    unit: 'ms',
    default: 3000,
    min: 1,
    onInvalid: 'refuse',
    apache: {
      since: '3.0.0',
      summary:
        'The basic time unit of the server. Heartbeats, session timeouts and all limits in ticks are multiples of it.',
      property: null,
      trade:
        'A low value detects failed servers and expired sessions sooner, so failover is faster. It costs more heartbeats and tolerates only short GC or network pauses. Sessions expire up to one tick late.',
      risk: 'Below a few hundred milliseconds, a normal GC pause or a slow fsync can make a healthy leader lose its role.',
      note: 'The sample configuration sets 2000. Apache reports 0 as "not set". It rejects a negative value with an error about session timeouts.',
      source: 'server/quorum/QuorumPeerConfig.java#parseProperties',
    },
    builtin: honoured(
      'sets the unit of initLimit and syncLimit. Sessions expire at multiples of it, and servers send two heartbeats per tick',
    ),
    costs: [
      {
        kind: 'recovery',
        of: 'a higher value',
        when: raised,
        text: 'With the same syncLimit, clients wait longer when the leader hangs.',
      },
    ],
    rollout: changeTick,
    warmJvm: readAtStart('server/tickTime', wholeFrom(1)),
    metrics: ['wait.hang'],
    isSpeedNeutral: true,
  },
  {
    key: 'initLimit',
    type: 'int',
    unit: 'ticks',
    min: 1,
    onInvalid: 'refuse',
    apache: {
      since: '3.0.0',
      summary:
        'The time, in ticks, that a follower has to connect to a new leader and synchronize with it. This includes sending and loading a full snapshot.',
      property: null,
      trade:
        'If the limit is too low for a large data tree, followers time out and the election repeats forever. If it is too high, a stuck election is detected late.',
      risk: 'With a value that is too low, an ensemble may never become available after a failure.',
      note: 'Required in an ensemble. Apache accepts negative values at startup (verified with 3.8.0), but then followers cannot connect.',
      source: 'server/quorum/QuorumPeerConfig.java#checkValidity',
    },
    builtin: honoured('sets how many ticks a server has to copy the log from a new leader'),
    rollout: ifWasSet(
      ifLowered(
        after(
          'If a new leader needs a follower for its quorum, and that follower copies the tree for longer, the election repeats and nobody serves.',
          'Check in the server logs that a full synchronization takes less than initLimit x tickTime.',
        ),
      ),
    ),
    warmJvm: readAtStart('peer/initLimit', wholeFrom(1)),
    isSpeedNeutral: true,
  },
  {
    key: 'syncLimit',
    type: 'int',
    unit: 'ticks',
    min: 1,
    onInvalid: 'refuse',
    apache: {
      since: '3.0.0',
      summary:
        'The time, in ticks, after which a leader disconnects a follower that is silent or too far behind. A follower gives up a silent leader after the same time.',
      property: null,
      trade: 'A low value makes failover faster. A high value tolerates GC pauses and slow networks.',
      risk: 'A value that is too low causes unnecessary elections, in which writes stop. The time runs from the last ping, so a stall of (syncLimit - 0.5) x tickTime can be enough.',
      note: 'Required in an ensemble. It is also the default read timeout of election connections (see quorumCnxnTimeoutMs).',
      source: 'server/quorum/QuorumPeerConfig.java#checkValidity',
    },
    builtin: honoured(
      'sets after how many ticks of silence a server gives up its leader, and a leader without a quorum resigns',
    ),
    costs: [
      { kind: 'recovery', of: 'a lower limit', when: lowered, text: 'A shorter stall causes an election.' },
      {
        kind: 'recovery',
        of: 'a higher limit',
        // The setting has no default.
        when: (move) => move.before !== '' && raised(move),
        text: 'Clients wait longer when the leader hangs, and the leader keeps more writes for a hung follower in its heap.',
      },
    ],
    rollout: lowerSyncLimit,
    warmJvm: readAtStart('peer/syncLimit', wholeFrom(1)),
    metrics: ['wait.hang'],
    isSpeedNeutral: true,
  },
  {
    key: 'connectToLearnerMasterLimit',
    type: 'int',
    unit: 'ticks',
    default: 0,
    min: 0,
    onInvalid: 'refuse',
    apache: {
      since: '3.6.0',
      summary:
        'The time, in ticks, that a follower has to open its connection to the leader (or observer master) after an election. The time to synchronize is separate.',
      property: null,
      trade:
        'With this limit, initLimit can stay high for large snapshots, and servers still give up quickly on a leader that cannot be reached.',
      note: '0 means that initLimit is used. The server makes at most five attempts to connect. The guide also names a JVM property, but the server reads only zoo.cfg.',
      source: 'server/quorum/Learner.java#connectToLeader',
    },
    builtin: notApplicable(
      'apache-internal',
      'servers connect to each other before a leader is elected; cnxTimeout limits each attempt',
    ),
    rollout: rolling,
    isSpeedNeutral: true,
  },
  {
    key: 'server.N',
    type: 'server-line',
    apache: {
      since: '3.0.0',
      summary:
        'One member of the ensemble: host, quorum port, election port, optional role, and optional client port after a semicolon. N is the server id. It must match the myid file of that server.',
      property: null,
      trade: 'Each additional voter must receive every write. Three or five voters are usual.',
      risk: 'An even number of voters survives no more failures than one voter fewer. If the ids differ between the files of the servers, the ensemble cannot work.',
      note: 'The quorum port and the election port must differ. Several addresses, separated by |, require multiAddress.enabled as a JVM property. From release 3.10.0 on, a second semicolon can add the TLS client port.',
      source: 'server/quorum/QuorumPeer.java#QuorumServer.initializeWithAddressString',
    },
    builtin: honoured(
      'sets a member of the ensemble: its host, role and client address. Only the first of the two ports is used for other servers',
    ),
    rollout: ordered,
  },
  {
    key: 'group.N',
    type: 'host-list',
    unit: 'server-ids',
    apache: {
      since: '3.1.0',
      summary:
        'The servers of one voting group, as ids separated by colons. With groups, a quorum is a majority of the weight in a majority of the groups. Groups with a total weight of 0 do not count.',
      property: null,
      trade: 'Fewer servers may need to acknowledge a write, which can lower write latency across data centers.',
      risk: 'Apache refuses to start if a voter is in no group or in two groups.',
      note: 'Every key that starts with "group" or "weight" enables voting groups. With groups, a reconfiguration must send the complete server list.',
      source: 'server/quorum/flexible/QuorumHierarchical.java#parse',
    },
    builtin: honoured(
      'sets the servers of a voting group. A quorum is more than half of the weight in more than half of the groups',
    ),
    rollout: ordered,
    metrics: ['write.p50'],
  },
  {
    key: 'weight.N',
    type: 'int',
    default: 1,
    min: 0,
    onInvalid: 'refuse',
    apache: {
      since: '3.1.0',
      summary: 'The weight of the vote of server N in its group.',
      property: null,
      trade: 'A server with weight 0 never delays a write. This is useful for slow or remote servers.',
      risk: 'If all weights are 0, the servers start but can never elect a leader.',
      note: 'Weights require groups: without a group.N line, Apache refuses to start.',
      source: 'server/quorum/flexible/QuorumHierarchical.java#parse',
    },
    builtin: honoured('sets the weight of the vote of one server in its group. A server with weight 0 does not vote'),
    rollout: ordered,
    metrics: ['write.p50'],
  },
  {
    key: 'electionAlg',
    type: 'enum',
    default: 3,
    words: ['3'],
    onInvalid: 'refuse',
    apache: {
      since: '3.0.0',
      summary: 'The algorithm for leader elections. Only 3 (fast leader election over TCP) exists.',
      property: null,
      note: 'Apache rejects other values since release 3.6.0.',
      source: 'server/quorum/QuorumPeerConfig.java#parseProperties',
    },
    builtin: notApplicable(
      'apache-internal',
      'it belongs to the election algorithm of Apache; the built-in engine elects leaders with Paxos',
    ),
    rollout: rolling,
    isSpeedNeutral: true,
  },
  {
    key: 'electionPortBindRetry',
    type: 'int',
    default: 3,
    min: 0,
    apache: {
      since: '3.5.6',
      summary: 'How often the server tries to open its election port before it exits with code 14. 0 means no limit.',
      trade:
        'Attempts are about one second apart. A higher value helps in containers, where DNS records can appear late.',
      note: 'A negative value means 3. The guide lists it as a JVM property only, but a line in zoo.cfg also works.',
      source: 'server/quorum/QuorumCnxManager.java#Listener',
    },
    builtin: honoured(
      'sets how often the server tries to open its port for other servers, one second apart, before it exits; 0 means no limit',
    ),
    rollout: rolling,
    isSpeedNeutral: true,
  },
  {
    key: 'peerType',
    type: 'enum',
    default: 'participant',
    words: ['participant', 'observer'],
    onInvalid: 'refuse',
    apache: {
      since: '3.3.0',
      summary: 'The role of this server: participant (votes) or observer (does not vote).',
      property: null,
      risk: 'If the server line has another role, Apache uses the server line and only logs a warning.',
      source: 'server/quorum/QuorumPeerConfig.java#setupPeerType',
    },
    builtin: honoured('the role on the server line is used; the server logs a warning if peerType differs'),
    rollout: ordered,
  },
  {
    key: 'dynamicConfigFile',
    type: 'path',
    onInvalid: 'refuse',
    apache: {
      since: '3.5.0',
      summary:
        'The path of the file with the server list (server, group and weight lines). ZooKeeper changes this file when the ensemble is reconfigured.',
      property: null,
      risk: 'After each reconfiguration, the server also writes the new file name into zoo.cfg. Both files must be writable, and no configuration tool may restore old versions.',
      note: 'With this setting, zoo.cfg must not contain server, group or weight lines. The dynamic file must contain nothing else. Its version is the end of the file name (hexadecimal).',
      source: 'server/quorum/QuorumPeerConfig.java#parseProperties',
    },
    builtin: honoured('reads the server list from this file instead of zoo.cfg'),
    rollout: after(
      'A server with another server list can form its own ensemble.',
      'Put the current server lines into the new place, and only there. The conf command shows them.',
    ),
  },
  {
    key: 'standaloneEnabled',
    type: 'bool',
    default: true,
    onInvalid: 'refuse',
    apache: {
      since: '3.5.0',
      summary:
        'Whether a configuration with a single voter runs in standalone mode. With false, the server runs as an ensemble of one.',
      property: null,
      trade: 'An ensemble of one starts more slowly, because it holds an election. Its writes are slightly slower.',
      risk: 'With true, reconfiguration cannot grow an ensemble from one server, or shrink it to one.',
      source: 'server/quorum/QuorumPeerConfig.java#parseDynamicConfig',
    },
    builtin: honoured(
      'with false, a single server.N line starts an ensemble of one, with a port for other servers, instead of a standalone server',
    ),
    rollout: (change) =>
      change.other('server.1') !== null && change.other('server.2') !== null
        ? null
        : after(
            'With one server line, this setting decides between standalone mode and an ensemble.',
            'Check that each server has myid, initLimit, syncLimit and its own server line.',
          )(change),
  },
  {
    key: 'reconfigEnabled',
    type: 'bool',
    default: false,
    onInvalid: 'refuse',
    apache: {
      since: '3.5.3',
      summary: 'Allows clients to change the server list while the ensemble runs.',
      property: null,
      risk: 'With skipACL=yes or a weak superuser password, anyone can change the ensemble. Use the same value on all servers, because the leader decides.',
      source: 'server/PrepRequestProcessor.java#pRequest2Txn',
    },
    builtin: honoured(
      'allows reconfig requests. Only requests that change nothing succeed, with a new version number; changing the members is not supported yet',
    ),
    rollout: () => ({
      why: 'While the servers differ, the current leader decides whether reconfig works. With true, Apache rewrites zoo.cfg.',
      first: [
        'Check that the server may write to the folder of zoo.cfg, and that no tool overwrites the file.',
        'Do not use reconfig until all servers have restarted.',
      ],
    }),
    undo: undoReconfig,
    isSpeedNeutral: true,
  },
  {
    key: 'localSessionsEnabled',
    group: 'session',
    type: 'bool',
    default: false,
    onInvalid: 'refuse',
    apache: {
      since: '3.5.0',
      summary: 'New sessions exist only on the server that accepted them. They are not replicated.',
      property: null,
      trade:
        'Opening and closing a session needs no write on the ensemble. This helps with many short, read-only sessions.',
      risk: 'At each election, all clients without an ephemeral znode expire together and lose their watches. A local session also ends if its client moves to another server, and it cannot create ephemeral znodes unless it is upgraded.',
      source: 'server/quorum/QuorumPeerConfig.java#parseProperties',
    },
    builtin: honoured(
      'in an ensemble, new sessions exist only on the server that accepted them. They end when that server stops',
    ),
    directions: { higher: 'a new session needs no write', lower: 'sessions can move between servers' },
    costs: [
      {
        kind: 'sessions',
        of: 'true',
        when: turnedOn,
        text: 'Sessions without an ephemeral znode expire at each election, and lose their watches.',
        appearsIn: ['leader-crash', 'leader-hang'],
      },
      {
        kind: 'overload',
        of: 'false',
        when: turnedOff,
        text: 'Each new session is a write, so a burst of clients loads the leader.',
      },
    ],
    rollout: bySwitch(useLocalSessions),
    warmJvm: readAtStart('peer/localSessionsEnabled', trueOrFalse),
    search: {
      position: 190,
      tier: 'unsafe',
      affects: ['connections'],
      votersMin: 2,
      range: { kind: 'words', words: ['false', 'true'] },
      trades: 'sessions without a write to the log; they expire at each election, and cannot create ephemeral znodes',
      relieves: ['round-trips'],
    },
  },
  {
    key: 'localSessionsUpgradingEnabled',
    group: 'session',
    type: 'bool',
    default: false,
    onInvalid: 'refuse',
    apache: {
      since: '3.5.0',
      summary:
        'Changes a local session into a replicated one when it first needs that, for example to create an ephemeral znode.',
      property: null,
      trade: 'The first ephemeral znode of a session needs one additional write.',
      note: 'No effect without localSessionsEnabled=true.',
      source: 'server/quorum/QuorumPeerConfig.java#parseProperties',
    },
    builtin: honoured(
      'a local session that creates an ephemeral znode is first replicated to all servers, with the same id',
    ),
    costs: [{ kind: 'sessions', of: 'false', when: turnedOff, text: 'Local sessions cannot create ephemeral znodes.' }],
    rollout: bySwitch(
      rolling,
      after(
        'Local sessions can no longer create ephemeral znodes.',
        'Check that no client creates them, or that localSessionsEnabled is false.',
      ),
    ),
    warmJvm: readAtStart('peer/localSessionsUpgradingEnabled', trueOrFalse),
  },
  {
    key: 'quorumListenOnAllIPs',
    type: 'bool',
    default: false,
    onInvalid: 'refuse',
    apache: {
      since: '3.4.6',
      summary:
        'Opens the quorum and election ports on all network interfaces, not only on the address in the server line.',
      property: null,
      risk: 'The ports can become reachable from networks that should not have access. By default they have no authentication.',
      source: 'server/quorum/QuorumPeerConfig.java#parseProperties',
    },
    builtin: honoured(
      'opens the port for other servers on all network interfaces, not only on the address in the server line',
    ),
    rollout: rolling,
    isSpeedNeutral: true,
  },
  {
    key: 'observerMasterPort',
    type: 'int',
    unit: 'port',
    default: 0,
    min: 0,
    max: 65_535,
    onInvalid: 'refuse',
    apache: {
      since: '3.6.0',
      summary: 'A port on which followers serve observers, so that observers do not all connect to the leader.',
      property: null,
      trade: 'With many observers, the leader needs less CPU and network bandwidth.',
      note: '0 or a negative value disables it. Use the same value on all servers: an observer uses its own value to connect to the others.',
      source: 'server/quorum/ObserverMaster.java',
    },
    builtin: notApplicable(
      'by-design',
      'observers of the built-in engine connect only to the leader, so that they receive writes sooner',
    ),
    rollout: ordered,
  },
  {
    key: 'observerMaster.sizeLimit',
    type: 'bytes',
    unit: 'bytes',
    default: 33_554_432,
    min: 0,
    apache: {
      since: '3.6.0',
      summary: 'The size of the buffer of recent writes that each follower keeps for its observers.',
      trade: 'With a larger buffer, an observer can catch up without a snapshot. Each follower needs more heap.',
      source: 'server/quorum/ObserverMaster.java#pktsSizeLimit',
    },
    builtin: notApplicable(
      'by-design',
      'observers of the built-in engine connect only to the leader, so followers keep no buffer for them',
    ),
    rollout: rolling,
  },
  {
    key: 'syncEnabled',
    type: 'bool',
    default: true,
    onInvalid: 'refuse',
    apache: {
      since: '3.4.6',
      summary: 'Whether an observer writes the transaction log and snapshots to its disk.',
      property: 'zookeeper.observer.syncEnabled',
      trade: 'With false, an observer needs no disk writes, but each restart needs a full copy from the leader.',
      risk: 'An observer without data on disk cannot become a voter safely.',
      note: 'If the JVM property is set, it overrides zoo.cfg, and every value except true means false.',
      source: 'server/quorum/QuorumPeer.java#getSyncEnabled',
    },
    builtin: honoured(
      'with false, an observer writes no log and no snapshots. At each start it copies the data from the leader',
    ),
    costs: [
      {
        kind: 'recovery',
        of: 'false',
        when: turnedOff,
        text: 'An observer keeps no log, so it must copy more after a restart.',
      },
    ],
    rollout: rolling,
  },
])
