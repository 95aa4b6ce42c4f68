import type { PropertyEntry } from '../zoocfg/properties.ts'

export type Severity = 'error' | 'warning' | 'info'

/** Worst first. */
export const SEVERITIES: readonly Severity[] = ['error', 'warning', 'info']

/** How Apache reacts; for `own-refusal`, how the built-in engine reacts to one of its own settings. */
export type Enforcement =
  | 'startup-refusal' // exits with an error at startup
  | 'jvm-refusal' // the Java runtime exits before Apache starts
  | 'own-refusal' // ignores it; the built-in engine exits with an error
  | 'runtime-crash' // starts, then exits
  | 'runtime-failure' // starts, but does not work correctly
  | 'warning-log' // logs a warning
  | 'silent' // reports nothing, although the line does not work as written
  | 'advice' // works as written, but the value is risky or slow

/** The texts of one rule. */
export interface RuleText {
  readonly id: string
  readonly severity: Severity
  readonly enforcement: Enforcement
  /** The condition under which the rule reports. */
  readonly when: string
  /** The effect on the server, in full sentences. */
  readonly why: string
  /** The fix, in full sentences. */
  readonly mend: string
  /** The message that Apache prints; `<v>` stands for the value, `<key>` for the key. */
  readonly message?: string
  /** `<3.10` or `>=3.6`; absent: every release. */
  readonly releases?: string
  /** The class in Apache that makes the decision. */
  readonly source: string
  /** The release on which the rule was verified; absent: verified only in Apache's source code. */
  readonly tried?: string
}

/** A change of one line that removes the finding and does not change anything else in Apache's behavior. */
export type Fix = { readonly kind: 'set'; readonly value: string } | { readonly kind: 'delete' }

/** A place in the files where a rule applies. */
export interface Site {
  /** Null: the whole file, for example if a setting is missing. */
  readonly entry: PropertyEntry | null
  /** The wrong or missing key; null if the finding is not about a single key. */
  readonly key: string | null
  /** The position if there is no entry. */
  readonly at?: { readonly line: number; readonly column: number }
  /** The message, without a full stop. */
  readonly what: string
  /** Replaces the fix text of the rule with a more specific one. */
  readonly mend?: string
  /** Replaces the effect of the rule with a more specific one. */
  readonly effect?: string
  /** Replaces the severity of the rule. */
  readonly severity?: Severity
  /** Only if it is safe: Apache behaves the same afterwards, or as the line obviously intended. */
  readonly fix?: Fix
  /** Set if it is not zoo.cfg: the dynamic file or myid. */
  readonly file?: string
}

export interface LintFinding {
  readonly rule: string
  readonly severity: Severity
  readonly key: string | null
  readonly file: string
  /** From 1; 1 if the finding is about the whole file. */
  readonly line: number
  readonly column: number
  /** The problem, with the value. */
  readonly message: string
  /** The effect on the server. */
  readonly effect: string
  /** The change to make; people see it with the label "Fix:". */
  readonly mend: string
  /** For `lint --fix`; null if there is no safe automatic change. */
  readonly fix: Fix | null
}
