import { hiddenInMessage, withoutLogins } from './secret.ts'

/** Every kind of failure whose cause is outside the code. Callers branch on these codes. */
export type ErrorCode =
  | 'BadFrame' // bytes from a socket that violate the protocol
  | 'BadConfigValue' // a zoo.cfg, profile or flag value that is out of range or of the wrong type
  | 'UnknownName' // a key, flag, profile or section that does not exist
  | 'UsageConflict' // two options that exclude each other
  | 'DamagedFile' // a log or snapshot that fails its checksum where a torn write cannot be the cause
  | 'ForeignData' // a data folder that belongs to another program or server (for example Apache's version-2)
  | 'DiskFailed' // the operating system rejected or failed a read, write or sync
  | 'DiskLost' // a voter whose data folder is empty although the ensemble is not new
  | 'PortInUse'
  | 'CannotListen'
  | 'CannotConnect'
  | 'ConnectionLost'
  | 'ServerFailed' // a server process exited or did not start
  | 'Timeout'
  | 'Interrupted'
  | 'NotSupported'

export interface ErrorFacts {
  /** The file and line, endpoint, path or flag: `zoo.cfg:3`, `127.0.0.1:2181`, `--duration`. */
  readonly where: string
  /** The problem, without a full stop. */
  readonly what: string
  /** The fix, as an imperative sentence. People see it after "Fix:". */
  readonly mend: string
  /** `mend` is a guess or a pointer to the help, and people see it without "Fix:". */
  readonly isHint?: true
  /** The name of the other machine on which it happened; `where` then begins with it. */
  readonly host?: string | undefined
  readonly cause?: unknown
}

export function hint(mend: string): Pick<ErrorFacts, 'mend' | 'isHint'> {
  return { mend, isHint: true }
}

/** The fields that people see, for a copy of an error or a warning. */
export function shownFacts({ where, what, mend, isHint }: ErrorFacts): Omit<ErrorFacts, 'host' | 'cause'> {
  return { where, what: hiddenInMessage(what), mend: hiddenInMessage(mend), ...(isHint && { isHint }) }
}

/** The place of an error on another machine. @param inside the place on that machine */
export function atHost(host: string, inside?: string): Pick<ErrorFacts, 'where' | 'host'> {
  return { host, where: inside === undefined ? `host ${host}` : `host ${host}, ${inside}` }
}

/** In the log of the built-in engine, it also marks a line as a warning. */
export const FIX_LABEL = 'Fix:'

/** `zoo.cfg:3: tickTime must be a positive number, got "2s". Fix: Write tickTime=2000.` */
export function errorText({ where, what, mend, isHint }: ErrorFacts): string {
  const label = isHint === true ? '' : `${FIX_LABEL} `
  // The problem may end with further lines, such as the end of a server's output.
  return `${withoutLogins(where)}: ${hiddenInMessage(what)}${what.endsWith('\n') ? '' : '. '}${label}${hiddenInMessage(mend)}`
}

/** An operating error: where, what is wrong and how to fix it, without secrets. Only `cli/` turns it into text and an exit code. */
export class ZktuneError extends Error {
  override readonly name = 'ZktuneError'
  readonly code: ErrorCode
  readonly where: string
  readonly what: string
  readonly mend: string
  declare readonly isHint?: true
  declare readonly host?: string
  /** The result of a library function that has done its work, but could not write a file or clean up. */
  declare readonly result?: unknown

  constructor(code: ErrorCode, facts: ErrorFacts) {
    super(errorText(facts), facts.cause === undefined ? undefined : { cause: facts.cause })
    this.code = code
    this.where = withoutLogins(facts.where)
    if (facts.host !== undefined) this.host = facts.host
    this.what = hiddenInMessage(facts.what)
    this.mend = hiddenInMessage(facts.mend)
    if (facts.isHint === true) this.isHint = true
  }
}

/** A connection was opened, but its TLS handshake failed. */
export class TlsFailure extends ZktuneError {}

/** The fields of an error that another process needs. Any other error than a ZktuneError is a bug in `where`. */
export function sentFacts(error: unknown, where: string): Pick<ZktuneError, 'code' | 'where' | 'what' | 'mend'> {
  if (error instanceof ZktuneError) return { code: error.code, where: error.where, what: error.what, mend: error.mend }
  const what = error instanceof Error ? (error.stack ?? error.message) : String(error)
  return { code: 'ServerFailed', where, what, mend: 'Report this bug in zktune.' }
}
