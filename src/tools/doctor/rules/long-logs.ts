/** The log between two snapshots is too long for the heap, or too short for the disk. */
import { catchUpHeap, frequentSnapshots } from '../matchers/long-logs.ts'
import { EXIT_EFFECTS, LASTING_MS, rule } from '../rule.ts'

/** No log shows `preAllocSize`. */
const CHECK_STEP = {
  isStepUnknown:
    'If your preAllocSize is above half of that limit, lower it to half. Otherwise each write can start a new log file.',
}

export const CATCH_UP_HEAP = rule({
  kind: 'catch-up-heap',
  needs: ['server INFO'],
  signals: ['out-of-memory', 'log-catch-up'],
  side: 'server',
  match: catchUpHeap,
  effects: [...EXIT_EFFECTS, 'gc-pause', 'pause', 'join-timeout'],
  withinMs: LASTING_MS,
  impact: 'outage',
  certainty: 'likely',
  title: {
    isFollower: '{who} ran out of heap while catching up',
    else: '{who} ran out of heap while a follower caught up',
  },
  happened: [
    {
      isFollower: 'The server was receiving the writes that it had missed when the JVM threw OutOfMemoryError.',
      else: 'The leader was sending missed writes from its log when the JVM threw OutOfMemoryError. The next leader can fail in the same way.',
    },
  ],
  cause:
    'The leader and the follower hold all missed writes in their heaps. Only the size of one log file limits that amount, and a high snapCount or large writes make the file large.',
  fix: [
    'Stop the follower that returns, so that the other servers can serve.',
    {
      lacksLimit:
        'Halve snapCount until a log file is smaller than an eighth of the heap. This release has no txnLogSizeLimitInKb.',
      else: 'Set {txnLogSizeLimitInKb=limitKib}[ and preAllocSize={stepKib}] on every server. Followers then get a snapshot in place of a long log. Before ZooKeeper 3.6, lower snapCount instead.',
    },
    CHECK_STEP,
    'The large file stays. So also set snapshotSizeFactor=-1 on the other servers, with which the leader sends a snapshot. Then start the follower, and remove that line again.',
    'If the heap is also full without a catch-up, raise -Xmx. zktune recommend --quick calculates both.',
  ],
  collect: ['ls -l of version-2 on the leader, for the size of its log files'],
})

export const FREQUENT_SNAPSHOTS = rule({
  kind: 'frequent-snapshots',
  needs: ['server WARN'],
  signals: ['snapshot-skipped', 'frequent-snapshots'],
  match: frequentSnapshots,
  impact: { longest: 'errors', else: 'risk' },
  certainty: 'likely',
  title: 'snapCount lets {who} write snapshots too often',
  happened: [
    {
      'snapshot-skipped': 'The next snapshot was due before the last one had ended.',
      else: 'The server writes its whole tree every {frequent-snapshots:time}.',
    },
    'Meanwhile, a sync of the log took up to {longest}.',
  ],
  cause:
    'A server writes its whole tree after at most snapCount writes. With a large tree and many writes, snapshots keep the disk busy, and syncs of the log wait for them.',
  fix: [
    {
      lacksLimit:
        'Raise snapCount only as far as zktune recommend --quick calculates. On this release, a longer log can fill the heap of the leader when a follower returns.',
      snapCount:
        'Set {snapCount=snapCount}[, together with txnLogSizeLimitInKb={limitKib}][ and preAllocSize={stepKib}]. Without a limit on log files (from ZooKeeper 3.6), a follower that returns can fill the heap of the leader. Restarts and elections then take longer.',
      else: 'snapCount is high already. Check that snapSizeLimitInKb does not start the snapshots, and that the disk is fast enough.',
    },
    CHECK_STEP,
    'Put the transaction log (dataLogDir) on its own disk. Copy the logs as "zktune explain dataLogDir" says: without them, the writes since the last snapshot are lost.',
  ],
  collect: ['ls -l of version-2, for the size and the times of the snapshots'],
})
