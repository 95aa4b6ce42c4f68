/** The links between the leader and its followers: initLimit, syncLimit, the quorum port, and changes of the leader. */
import { initLimit, leaderChanges, quorumPort, syncLimit } from '../matchers/links.ts'
import { unstableLink } from '../matchers/repetition.ts'
import { LINK_EFFECTS, rule, SESSION_EFFECTS, type Rule } from '../rule.ts'
import { DELETE_ZNODES } from './data-steps.ts'

const withTick = (key: string): string => `{${key}=ticks}, which is {wanted}, on every server.`
const withoutTick = (key: string): string =>
  `${key} so that ${key} × tickTime is at least {wanted} ({ticks} with tickTime={tickMs}) on every server.`
const LATER = 'A follower that hangs as it joins is then noticed later.'
const STALLED =
  'was paused, its disk stalled, or the network between the servers failed. These inputs do not show which.'

export const LINK_RULES: readonly Rule[] = [
  rule({
    kind: 'init-limit',
    needs: ['server WARN'],
    signals: ['join-timeout', 'join-broken', 'follower-silent', 'load-time', 'tree-size'],
    effects: [...LINK_EFFECTS, ...SESSION_EFFECTS, 'no-leader', 'few-followers', 'election-unanswered'],
    match: initLimit,
    raises: 'initLimit',
    impact: { hasFailed: 'outage', else: 'risk' },
    certainty: { isDuringCopy: 'likely', else: 'possible' },
    title: {
      hasFailed: 'Followers do not get the data of the leader within initLimit',
      else: 'Followers may not get the data of the leader within initLimit',
    },
    happened: [
      {
        hasFailed: 'The time to join the leader ran out, and the follower began again.',
        else: 'A follower that needs a full copy may never finish it.',
      },
      'initLimit × tickTime is {limit}.',
      { 'load-time': 'Loading or writing the data took {needed}.', 'tree-size': 'Copying {size} can take {needed}.' },
    ],
    cause:
      'A joining follower must receive, load and write the data within initLimit × tickTime. The data is too large for this limit, or the leader, a disk or the network is too slow.',
    fix: [
      { isTickKnown: `Set ${withTick('initLimit')} ${LATER}`, else: `Set ${withoutTick('initLimit')} ${LATER}` },
      'If the data is small, measure the disks with zktune disk FOLDER, and look for pauses of the leader and for packet loss between the servers.',
      `Each election takes longer with more data. ${DELETE_ZNODES}`,
    ],
    collect: [{ hasSnapshot: null, else: 'a snapshot, from which zktune doctor shows where the data is' }],
  }),
  rule({
    kind: 'no-quorum',
    needs: ['server INFO'],
    signals: ['leader-unreachable', 'epoch-timeout'],
    match: quorumPort,
    impact: 'outage',
    effects: [...LINK_EFFECTS, 'no-leader', 'election-unanswered'],
    certainty: { isOneAttempt: 'possible', 'leader-unreachable': 'likely', else: 'possible' },
    title: 'Followers do not reach the quorum port of the leader',
    happened: ['The election ends, but the followers do not connect to the new leader, and the next election begins.'],
    cause:
      'Elections use the second port of a server line, and followers the first one, often 2888. That port is blocked, the network fails, or the leader listens on another address, or it is still loading its data.',
    fix: [
      'Check that the followers reach the machine of the leader. Open the quorum port between all servers, in the firewall and in the Service or the published ports.',
      "If a server's own name resolves to loopback or to an outside address, correct that, or set quorumListenOnAllIPs=true.",
      'If the leader needs long to load its snapshot, raise initLimit above that time.',
    ],
    collect: [{ hasAllLogs: null, else: 'the logs of all servers for the same minute' }],
    note: 'A connection of {who} to its leader got no answer: "{quote}". If that repeats, check the network and the firewall at the quorum port.',
  }),
  rule({
    kind: 'sync-limit',
    needs: ['server WARN'],
    signals: ['leader-silent', 'follower-silent', 'majority-lost'],
    effects: [...LINK_EFFECTS, ...SESSION_EFFECTS],
    match: syncLimit,
    raises: 'syncLimit',
    impact: 'outage',
    certainty: 'possible',
    title: {
      isOfLeader: 'The leader was silent for longer than syncLimit',
      else: 'A follower was silent for longer than syncLimit',
    },
    happened: [
      {
        limit: 'No message arrived within {limit} (syncLimit × tickTime).',
        else: 'No message arrived within syncLimit × tickTime.',
      },
      'The leader was silent for about {silence}.',
    ],
    cause: { isOfLeader: `The leader ${STALLED}`, else: `The follower ${STALLED}` },
    fix: [
      {
        '3.5.10+':
          'Find the cause first: set jvm.pause.monitor=true, so that the next pause is logged with its reason.',
        else: 'Find the cause first: turn on the GC log of the servers, which shows the next pause.',
      },
      'Look for a slow sync in the log of the silent server, and for packet loss between the servers.',
      {
        isTickKnown: `If such stalls cannot be avoided, set ${withTick('syncLimit')} A real crash is then noticed later.`,
        else: `If such stalls cannot be avoided, set ${withoutTick('syncLimit')} A real crash is then noticed later.`,
      },
    ],
    collect: [
      {
        hasAllLogs: null,
        isOfLeader: 'the log of the leader for the same minute',
        else: 'the log of the follower for the same minute',
      },
      { hasGcLog: null, else: 'the GC logs of the servers' },
      'packet loss between the servers',
    ],
  }),
]

export const LEADER_CHANGES = rule({
  kind: 'leader-changes',
  needs: ['server INFO'],
  signals: ['leader-closed', 'join-broken', 'many-elections', 'elected', 'looking', 'leaderless'],
  match: leaderChanges,
  effects: [...LINK_EFFECTS, ...SESSION_EFFECTS],
  impact: 'errors',
  certainty: 'possible',
  title: {
    isLeader: '{who} won each election, and could not keep the lead',
    isRepeated: '{who} lost the leader again and again',
    longest: '{who} needed long to find a leader',
    else: 'The leader closed its link to {who}',
  },
  happened: [
    'The server needed {elections}[ in {period}]. Its clients lose their connection each time.',
    'The longest election took {longest}.',
  ],
  cause: {
    isLeader:
      'A leader resigns without a majority. Its followers may not finish their sync within initLimit, as with a large tree. A stalled server or a failing network has the same effect.',
    isUnexplained:
      'These lines do not show the reason: a stalled server, a failing network, or server lists that differ.',
    hasAllLogs: 'The leader restarted, or a proxy or a firewall closed the link. No log shows another reason.',
    else: 'The leader restarted or resigned, it dropped a slow follower, or a proxy closed the link. Only the log of the leader shows which.',
  },
  fix: [
    {
      isUnexplained: 'Run zktune doctor with the whole logs and the configurations of all servers.',
      hasAllLogs: 'Find out what restarts the leader, and check the idle timeout of each proxy between the servers.',
      else: 'Run zktune doctor with the logs of all servers. If they show no restart and no stall, check the idle timeout of each proxy between the servers.',
    },
  ],
  collect: [
    {
      isUnexplained: 'the whole logs of all servers',
      hasAllLogs: null,
      else: 'the log of the leader for the same minute',
    },
  ],
  note: 'A leader closed its links[, last at {time}]. That is normal when it restarts.',
})

export const UNSTABLE_LINK = rule({
  kind: 'missing-member',
  needs: ['server INFO'],
  signals: ['peer-left', 'follower-left', 'full-copy', 'second-link', 'leader-closed'],
  match: unstableLink,
  impact: 'errors',
  certainty: 'possible',
  title: { 'full-copy': 'Followers need a full copy again and again', else: 'A link of {who} closes again and again' },
  happened: ['The same line appeared {repetition}. A restart does not explain so many.'],
  cause: {
    'full-copy': 'A follower restarts without its data, falls behind, or does not finish the copy within initLimit.',
    else: 'A server restarts, stalls or cannot join, or a proxy closes the link. Checks of the quorum port leave similar lines.',
  },
  fix: [
    { hasAllLogs: null, else: 'Run zktune doctor with the whole logs of all servers.' },
    'Look for restarts, for idle timeouts of proxies, and for packet loss between the servers.',
  ],
})
