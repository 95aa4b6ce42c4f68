/** An identity of a connection: proved by authentication, or its address for `ip`. */
export interface AuthId {
  readonly scheme: string
  readonly id: string
}

/**
 * Scheme of an id that only this engine uses: the connection also matches ACL entries of this SASL user. Source:
 * `letAnySaslUserDoX` in SASLAuthenticationProvider.
 */
export const SASL_ALIAS = 'sasl alias'

/** The identity and rights for an operation. */
export interface Credentials {
  /**
   * The connection's ids, always including `ip:<address>`. Each access may decode them, so read them only when needed.
   */
  readonly ids: readonly AuthId[]
  /** The connection has a `super` id, so every check passes. */
  readonly isSuper: boolean
  /** The server runs with skipACL=yes, so every check passes. */
  readonly skipAcl: boolean
}
