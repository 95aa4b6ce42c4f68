import type { CertificateDate } from '../../../base/kernel/certificate-date.ts'
import { isKnownTo } from '../../../config/catalogue/known-since.ts'
import type { Site } from '../../../config/deployment/site.ts'
import type { ServerView } from '../../../config/deployment/server-view.ts'
import type { RiskId } from './risk-texts.ts'

/** The files of this machine. */
export interface LocalFiles {
  /** Whether every user of the machine can read the file, or the files in the folder. False if it does not exist. */
  readonly isReadableByAll: (path: string) => boolean
  /** Null if the file does not exist. */
  readonly textOf: (path: string) => string | null
  /** For each readable store of the server, the certificate that ends first, and the setting that names the store. */
  readonly storeDates: (server: ServerView) => readonly (CertificateDate & { readonly key: string })[]
}

export const NO_LOCAL_FILES: LocalFiles = { isReadableByAll: () => false, textOf: () => null, storeDates: () => [] }

/** Yields each place in one server's files that leaves the risk open. */
type RiskCheck = (server: ServerView, local: LocalFiles) => Iterable<Site>

export type RiskChecks = Partial<Record<RiskId, RiskCheck>>

/** Follows a fix that needs certificates. */
export const CERTS_HINT = 'For a test, zktune certs writes the files.'

/** `isTrue` for a setting that the release may not support. */
export function isOn(server: ServerView, key: string): boolean {
  return isKnownTo(key, server.release) && server.isTrue(key)
}

/** The lower-case word of a setting, or its default; empty without one. */
export function wordOf(server: ServerView, key: string): string {
  return (server.written(key) ?? String(server.defaultOf(key) ?? '')).toLowerCase()
}
