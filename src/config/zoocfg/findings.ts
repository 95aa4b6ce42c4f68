import type { ErrorFacts } from '../../base/kernel/errors.ts'
import type { Problem } from '../../base/kernel/problems.ts'

type RemarkKind =
  | 'unknown-key' // ZooKeeper accepts and ignores it
  | 'bad-value' // the default is used, as in Apache
  | 'clamped' // the nearest allowed value is used, as in Apache
  | 'duplicate-key' // the last line is used
  | 'members' // the server list is unusual, but valid
  | 'differs-from-apache' // the built-in engine treats the setting differently
  | 'unworkable' // Apache starts with it, but does not work correctly

/** A warning about a setting. */
export interface Remark extends ErrorFacts {
  readonly kind: RemarkKind
  readonly key: string
}

/** A setting in the configuration that the built-in engine ignores. */
export interface NotHonoured {
  readonly key: string
  readonly reason: string
}

/** The errors and warnings found while reading settings. If there are problems, the values must not be used. */
export interface Findings {
  readonly problems: Problem[]
  readonly remarks: Remark[]
}

export function noFindings(): Findings {
  return { problems: [], remarks: [] }
}

/** A setting and its origin: a line of zoo.cfg, a profile or a flag. */
export interface Setting {
  readonly key: string
  /** Trimmed like in Apache. */
  readonly value: string
  /** For errors: `zoo.cfg:3`. */
  readonly where: string
}
