import { throwProblems } from '../../base/kernel/problems.ts'
import type { Problem } from '../../base/kernel/problems.ts'
import type { PeerAddress, ServerSettings } from '../server/settings.ts'
import { membersText } from '../../config/zoocfg/members-text.ts'
import type { ServerConfig } from '../../config/zoocfg/server-config.ts'
import { clientTlsOf } from './client-tls.ts'
import { httpTlsOf } from './http-tls.ts'
import { saslUsersOf } from './sasl-users.ts'
import { peerSaslOf } from './peer-sasl.ts'
import { peerTlsOf } from './peer-tls.ts'

/** The high byte of a session id contains the server id. 255 is reserved, as in Apache ZooKeeper. */
const ID_MAX = 254
/** A standalone server does not use these limits. The values are those of Apache's sample file. */
const STANDALONE_INIT_TICKS = 10
const STANDALONE_SYNC_TICKS = 5
/** Id of a standalone server without myid. */
const STANDALONE_ID = 1

/**
 * Derives the settings of a built-in server from its zoo.cfg, including its key, certificate and user files.
 * @param isInitial true for a new ensemble, whose servers may vote without data
 * @throws InvalidInput for configurations that only Apache ZooKeeper supports (an id above 254, no client port), and for
 * errors in the TLS and user files
 */
export function serverSettingsOf(config: ServerConfig, options: { readonly isInitial: boolean }): ServerSettings {
  const { settings } = config
  const id = config.id ?? STANDALONE_ID
  checkEngineLimits(config, id)
  return {
    ...settings,
    cluster: {
      ...settings.cluster,
      initLimitTicks: settings.cluster.initLimitTicks ?? STANDALONE_INIT_TICKS,
      syncLimitTicks: settings.cluster.syncLimitTicks ?? STANDALONE_SYNC_TICKS,
      quorum: config.isDistributed ? config.quorum : { kind: 'majority' },
    },
    limits: { ...settings.limits, globalOutstandingLimit: config.outstandingLimit },
    id,
    members: config.isDistributed ? membersOf(config) : [],
    membersText: config.isDistributed ? membersText(config.members) : '',
    clientHost: config.clientHost ?? '0.0.0.0',
    clientPort: config.clientPort,
    secureClient: clientTlsOf(config),
    httpTls: httpTlsOf(settings.admin),
    saslUsers: saslUsersOf(settings.security),
    peerTls: config.isDistributed && settings.peers.tls !== null ? peerTlsOf(settings.peers.tls) : null,
    peerSasl:
      config.isDistributed && settings.peers.sasl !== null
        ? peerSaslOf(settings.peers.sasl, settings.security.sasl.loginFile)
        : null,
    dataDir: config.dataDir,
    dataLogDir: config.dataLogDir,
    isInitial: options.isInitial,
  }
}

function membersOf(config: ServerConfig): readonly PeerAddress[] {
  const { usesAllAddresses } = config.settings.peers
  return config.members.servers.map(({ id, role, endpoints: [first, ...others] }) => ({
    id,
    host: first.host,
    peerPort: first.quorumPort,
    isObserver: role === 'observer',
    otherAddresses: usesAllAddresses ? others.map(({ host, quorumPort: peerPort }) => ({ host, peerPort })) : [],
  }))
}

function checkEngineLimits(config: ServerConfig, ownId: number): void {
  const problems: Problem[] = []
  const ids = config.isDistributed ? config.members.servers.map(({ id }) => id) : [ownId]
  for (const id of ids) {
    if (id >= 1 && id <= ID_MAX) continue
    problems.push({
      code: 'BadConfigValue',
      where: config.file,
      what: `server id ${id} is not supported by the built-in engine`,
      mend: `Use server ids from 1 to ${ID_MAX}.`,
    })
  }
  if (config.clientPort === null && config.secureClientPort === null) {
    problems.push({
      code: 'BadConfigValue',
      where: config.file,
      what: 'no client port is configured',
      mend: 'Add clientPort=2181, or append ;2181 to the server.N line of this server.',
    })
  }
  throwProblems(problems)
}
