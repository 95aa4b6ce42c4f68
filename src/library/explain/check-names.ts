/** The names in the results of `fsck` and `verify`. */
import { explainedAs, type NameExplanation } from '../../advice/explain/explain-rule.ts'
import { HARD_LIMITS } from '../../advice/sizing/hard-limits.ts'
import { PROMISE_TEXTS } from '../../report/verify/verify-document.ts'
import { FOUR_LETTER_WORDS } from '../../tools/verify/rehearsal/request-names.ts'
import { FAILURES } from '../../config/catalogue/failures.ts'

const FSCK_RULES = {
  'assumed-setting': 'The result depends on a setting that fsck could not read.',
  'changed-setting': 'The files were written with other settings than those of the server.',
  'damaged-log': 'A part of a transaction log cannot be read.',
  'damaged-snapshot': 'A part of a snapshot cannot be read.',
  'empty-log': 'The newest transaction log is empty, as after a crash or with a full disk.',
  'foreign-owner': 'A file or folder belongs to another user than the rest of the data.',
  'incomplete-snapshot': 'A snapshot was not written to its end.',
  'invalid-epoch': 'currentEpoch or acceptedEpoch holds no valid number.',
  'invalid-myid': 'myid holds no id that this server can use.',
  'log-behind-snapshot': 'The snapshots have newer changes than the log.',
  'misplaced-files': 'The files are not where dataDir and dataLogDir expect them.',
  'missing-epoch': 'currentEpoch or acceptedEpoch is missing, so the server forgets later promises.',
  'missing-folder': 'A data folder is missing, and the server may not create it.',
  'missing-myid': 'A member of an ensemble has no file myid.',
  'missing-transactions': 'The log has a gap.',
  'no-access': 'The user of the server lacks a permission for a file or folder.',
  'no-log': 'There are snapshots, but no transaction log.',
  'no-snapshot': 'The server has no snapshot that it can load.',
  'old-epoch': 'An epoch file is older than the data, so the server does not start.',
  'record-too-large': 'A stored record is larger than jute.maxbuffer allows.',
  recovering: 'A built-in server has lost a part of its log, and does not vote until it has copied it.',
  'repeated-transactions': 'The log has some transactions twice.',
  'stray-file': 'A folder or a broken link has the name of a log file.',
  'torn-tail': 'The log ends with an incomplete write, which is normal after a crash.',
  'unfinished-segment': 'The newest log file of a built-in server has no entries, which is normal after a crash.',
  'unknown-transaction': 'The log has a transaction that no release can read.',
  'unread-log': 'The server would not read this log, and would lose its transactions.',
  'unread-snapshot': 'The server would not read this snapshot.',
  'zxid-order': 'The log has older transactions behind newer ones.',
}

const REHEARSAL_PARTS = {
  'ephemeral-znodes': 'Clients can create ephemeral znodes.',
  'sequential-znodes': 'Clients can create sequential znodes.',
  'container-znodes': 'Clients can create container znodes.',
  'ttl-znodes': 'Clients can create znodes with a time to live.',
  multi: 'Clients can send several writes as one transaction.',
  queries: 'Clients can use getAllChildrenNumber and getEphemerals.',
  watches: 'Clients get the notifications of their watches.',
  'persistent-watches': 'Clients can use addWatch.',
  'remove-watches': 'Clients can remove their watches.',
  acls: 'Clients can use ACLs.',
  'digest-logins': 'Clients can log in with the scheme digest.',
  'session-moves': 'A session can move to another server.',
  'large-values': 'Clients can use values as large as before.',
  'admin-server': 'The AdminServer answers.',
  'rollback-after-purge': 'The rollback still works after a purge of the old files.',
  backup: 'The AdminServer can take a snapshot.',
  restore: 'The AdminServer can restore a snapshot.',
  'safe-order': 'The change has a known safe order of steps.',
  rollback: 'The change can be rolled back.',
  'data-loss': 'The plan loses data, for example by a restart without a volume.',
  'apache-parser': 'The parser of Apache ZooKeeper accepts your own files.',
  heartbeats: 'Old and new servers keep their heartbeats. A very long tick leaves that untested.',
  kerberos: 'Logins with Kerberos, which zktune cannot test.',
  image: 'The container image, which test servers do not run.',
}

export function checkExplanations(): readonly NameExplanation[] {
  const limits = Object.entries(HARD_LIMITS).map(
    ([kind, { trigger, cure }]) => [`${kind}-limit`, `${trigger} ${cure}`] as const,
  )
  const words = FOUR_LETTER_WORDS.map((word) => [word, `The servers answer the four-letter word ${word}.`] as const)
  const failures = Object.entries(FAILURES).map(
    ([name, { event }]) => [name, `The new files must do as well as the old ones when ${event}.`] as const,
  )
  return [
    ...explainedAs('rule of fsck', { ...FSCK_RULES, ...Object.fromEntries(limits) }),
    ...explainedAs('guarantee of verify', {
      ...PROMISE_TEXTS,
      'synced-reads': PROMISE_TEXTS['synced-reads-linearizable'],
    }),
    ...explainedAs('failure in a rehearsal', Object.fromEntries(failures)),
    ...explainedAs('part of a rehearsal', { ...REHEARSAL_PARTS, ...Object.fromEntries(words) }),
  ]
}
