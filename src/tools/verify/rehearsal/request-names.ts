/** The names of the things that clients try in a rehearsal. `--ignore` and offers accept a loss by these names. */

import type { RunPlan } from '../../../plan/model/plan.ts'
import { FAILURE_NAMES } from '../../../config/catalogue/failures.ts'

export const FOUR_LETTER_WORDS = [
  'conf',
  'cons',
  'crst',
  'dirs',
  'dump',
  'envi',
  'gtmk',
  'hash',
  'isro',
  'mntr',
  'ruok',
  'srst',
  'stat',
  'wchc',
  'wchp',
  'wchs',
] as const

export const CLIENT_REQUESTS = [
  'ephemeral-znodes',
  'sequential-znodes',
  'container-znodes',
  'ttl-znodes',
  'multi',
  'queries',
  'watches',
  'persistent-watches',
  'remove-watches',
  'acls',
  'digest-logins',
  'session-moves',
  'large-values',
] as const

export const REQUEST_NAMES = [...CLIENT_REQUESTS, ...FOUR_LETTER_WORDS, 'admin-server'] as const

export type ClientRequestName = (typeof CLIENT_REQUESTS)[number]
export type RequestName = (typeof REQUEST_NAMES)[number]

/** With this name, the rollback keeps the files of the old servers. */
export const PURGED_ROLLBACK = 'rollback-after-purge'

/** The commands of the AdminServer, from 3.9. */
export const BACKUP = 'backup'
export const RESTORE = 'restore'

/** The gaps of a plan. */
export const SAFE_ORDER = 'safe-order'
export const ROLLBACK = 'rollback'
export const DATA_LOSS = 'data-loss'

export const APACHE_PARSER = 'apache-parser'
export const HEARTBEATS = 'heartbeats'
export const KERBEROS = 'kerberos'

/** The names that `--ignore` takes in every rehearsal, besides promises, rules and settings. */
export const REHEARSAL_PARTS: readonly string[] = [
  ...REQUEST_NAMES,
  PURGED_ROLLBACK,
  BACKUP,
  RESTORE,
  SAFE_ORDER,
  ROLLBACK,
  DATA_LOSS,
  APACHE_PARSER,
  HEARTBEATS,
  KERBEROS,
  ...FAILURE_NAMES,
  'jvm.heapMiB',
  'jvm.collector',
  'container.memoryMiB',
  'container.cores',
  'container.openFiles',
  'image',
]

/** With the state of production, their answers can be larger than the heap. */
export function skippedWords({ state }: Pick<RunPlan, 'state'>): readonly RequestName[] {
  return state === undefined ? [] : ['dump', 'wchc', 'wchp']
}

/** The form of a name for `--ignore`, which takes a list with blanks or commas. */
export function ignoreName(name: string): string {
  return name.replace(/^-+/, '').replaceAll(/[\s,]+/g, '-')
}
