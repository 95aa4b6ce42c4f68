export interface DiagnosedInput {
  readonly file: string
  readonly kind:
    | 'server log'
    | 'client log'
    | 'log'
    | 'metrics'
    | 'CPU statistics'
    | 'running server'
    | 'pod state'
    | 'configuration'
    | 'data'
    | 'folder listing'
    | 'unknown'
  /** The reason why it was not read, or not to its end; null: it was read whole. */
  readonly problem: string | null
  /** Set for a server that zktune could not ask, and that may be healthy. */
  readonly isUnanswered?: true
  /** Set for an unread file that only lies in a named folder, and that nothing shows to be evidence. */
  readonly isStray?: true
  /** Only for logs. */
  readonly log?: {
    readonly lineCount: number
    /** Lines that are neither a known message nor a part of a stack trace. */
    readonly unknownCount: number
    readonly unknownWarningCount: number
    /** The line of the first unknown WARN or ERROR. */
    readonly firstUnknownWarning: number | null
    readonly from: string | null
    readonly to: string | null
  }
}
