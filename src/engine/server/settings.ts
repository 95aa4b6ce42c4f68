import type { TlsClientOptions, TlsServerOptions } from '../../base/kernel/ports.ts'
import type { SaslLogin } from '../../protocol/sasl/digest-client.ts'
import type { EngineSettings } from '../../config/zoocfg/engine-settings.ts'
import type { QuorumRule } from '../../config/zoocfg/quorum-rule.ts'
import type { ClusterSettings } from '../../config/zoocfg/settings/cluster-settings.ts'

/** A server's address from its `server.N` line. */
export interface PeerAddress {
  readonly id: number
  readonly host: string
  /** The port on which this server listens for its peers. */
  readonly peerPort: number
  readonly isObserver: boolean
  /** Further addresses on the server's line, if `multiAddress.enabled` allows them; absent: none. */
  readonly otherAddresses?: readonly HostAndPort[]
  /**
   * An address that only the local server uses to reach this peer, for example through a tunnel; absent: those on its
   * line.
   */
  readonly reachedAt?: HostAndPort
}

export interface HostAndPort {
  readonly host: string
  readonly peerPort: number
}

/** Cluster settings in which every limit has a value, also for a standalone server. */
export interface ServerClusterSettings extends Omit<ClusterSettings, 'quorum'> {
  /** The quorum rule of the voting members (observers excluded). */
  readonly quorum: QuorumRule
  readonly initLimitTicks: number
  readonly syncLimitTicks: number
}

/** TLS settings for clients, with the contents of the files that zoo.cfg names. */
export interface SecureClientSettings {
  readonly host: string
  /** 0: any free port; null: no separate port, the certificates serve `tls.unifiesPorts` only. */
  readonly port: number | null
  readonly tls: TlsServerOptions
}

/**
 * TLS settings for the admin and metrics servers, with the contents of the files that zoo.cfg names; null: no TLS
 * there.
 */
export interface HttpTls {
  readonly admin: TlsServerOptions | null
  readonly metrics: TlsServerOptions | null
}

/** TLS settings for connections between servers, with the contents of the files that zoo.cfg names. */
export interface PeerTls {
  readonly accept: TlsServerOptions
  /** Null: outgoing connections do not use TLS. */
  readonly connect: TlsClientOptions | null
}

/** SASL between servers. Contains passwords: never print it. */
export interface PeerSasl {
  /** For outgoing connections; null: they do not log in. */
  readonly login: SaslLogin | null
  /** Passwords of the users whom this server accepts, by name. */
  readonly users: ReadonlyMap<string, string>
  /** Incoming connections must log in. */
  readonly requiresLogin: boolean
}

/**
 * Checked settings of one server. Each group has the name of its group in zoo.cfg's settings, and every value has one
 * unit. `limits.globalOutstandingLimit` is this server's share of the limit.
 */
export interface ServerSettings extends Omit<EngineSettings, 'cluster'> {
  /** 1 to 254. A server without `server.N` lines has the id 1 and no peers. */
  readonly id: number
  /** All members, this server included; empty when standalone. */
  readonly members: readonly PeerAddress[]
  /** The members as `/zookeeper/config` lists them, without the version; empty when standalone. */
  readonly membersText: string
  readonly clientHost: string
  /** 0: any free port; null: clients can connect only with TLS. */
  readonly clientPort: number | null
  /** Null: no TLS for clients. */
  readonly secureClient: SecureClientSettings | null
  readonly httpTls: HttpTls
  /** Passwords of the SASL users by name; null: clients cannot log in with SASL. Secret: never print them. */
  readonly saslUsers: ReadonlyMap<string, string> | null
  /** Null: no TLS between servers. */
  readonly peerTls: PeerTls | null
  /** Null: no SASL between servers. */
  readonly peerSasl: PeerSasl | null
  readonly dataDir: string
  readonly dataLogDir: string
  /** The flag for a new ensemble: this server may vote although its data folder is empty. */
  readonly isInitial: boolean
  readonly cluster: ServerClusterSettings
}
