/** The answers of `inspect --access`; also its JSON document. */
import type { CertificateDate } from '../../base/kernel/certificate-date.ts'
import type { AccessCheck } from '../../advice/rollout/change-plan.ts'

export type AccessQuestion = AccessCheck | 'certificates'

export type Verdict = 'good' | 'bad' | 'unknown'

export interface Answer<Subject> {
  readonly verdict: Verdict
  /** The evidence. */
  readonly subjects: readonly Subject[]
  /** The parts that zktune could not see, each with the way to see it, in sentences. With one, the verdict is not good. */
  readonly gaps: readonly string[]
  /** The limits of the evidence, in sentences. */
  readonly notes: readonly string[]
}

export interface PlainClient {
  readonly address: string
  readonly sessions: number
  readonly servers: readonly string[]
}

export interface TriedPort {
  readonly endpoint: string
  readonly hasTls: boolean
  /** `session`: only the ACL of the root has stopped the read. `closed`: a serving server does not listen on this address. */
  readonly outcome: 'read' | 'session' | 'needs-login' | 'needs-certificate' | 'closed' | 'unknown'
}

/** A child of the root with all znodes below it, or the root alone. */
export interface SubtreeAccess {
  readonly path: string
  readonly znodes: number
  /** The znodes that anyone can read. */
  readonly readable: number
  /** The znodes whose value, children or ACL anyone can change. */
  readonly changeable: number
  /** The first 20 places at which an open part begins. */
  readonly openPaths: readonly string[]
  /** The first 20, as `scheme:id`, without digests. */
  readonly identities: readonly string[]
}

export interface CheckedFile {
  readonly file: string
  readonly kind: 'keyStore' | 'trustStore' | 'jaas'
  /** With its fix, in sentences; null: none was found. */
  readonly problem: string | null
  /** The gaps have the reason. */
  readonly isUndecided?: true
}

/** A question is absent if another one was asked. `files` also needs a configuration. */
export interface AccessAnswers {
  readonly clients?: Answer<PlainClient>
  readonly stranger?: Answer<TriedPort>
  readonly znodes?: Answer<SubtreeAccess>
  readonly certificates?: Answer<CertificateDate>
  readonly files?: Answer<CheckedFile>
}

export interface AccessReport extends AccessAnswers {
  /** The worst one of the questions in `decidedBy`. */
  readonly verdict: Verdict
  readonly decidedBy: readonly AccessQuestion[]
}

export function answerOf<Subject>(
  subjects: readonly Subject[],
  isBad: (subject: Subject) => boolean,
  gaps: readonly string[],
  notes: readonly string[] = [],
): Answer<Subject> {
  const whole = gaps.length === 0 ? 'good' : 'unknown'
  return {
    verdict: subjects.some(isBad) ? 'bad' : whole,
    subjects,
    gaps: [...new Set(gaps)],
    notes: [...new Set(notes)],
  }
}

export function unanswered(gap: string): Answer<never> {
  return answerOf<never>([], () => false, [gap])
}
