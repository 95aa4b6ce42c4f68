/** A client's session as replicated. The connection that owns it and its expiry are managed by the server. */
export class Session {
  /** The halves of the id, signed. */
  readonly high: number
  readonly low: number
  /** The negotiated timeout in ms. */
  readonly timeoutMs: number
  readonly password: Uint8Array
  /** Paths of the session's ephemeral znodes. */
  readonly ephemerals = new Set<string>()
  readonly createdZxid: number
  /**
   * The highest grant with which a connection has written in this session; initially the zxid of its creation. A new
   * leader does not return the session to a connection with an older grant: its late writes would be applied after
   * newer writes that the client sent through another connection.
   */
  grant: number
  /** 0 while the session is open. */
  closedZxid = 0

  constructor(id: SessionId, timeoutMs: number, password: Uint8Array, createdZxid: number) {
    this.high = id.high
    this.low = id.low
    this.timeoutMs = timeoutMs
    this.password = password
    this.createdZxid = createdZxid
    this.grant = createdZxid
  }
}

interface SessionId {
  readonly high: number
  readonly low: number
}
