import { RealClock } from '../../../base/io/real-clock.ts'
import { RealEntropy } from '../../../base/io/real-entropy.ts'
import { RealNetwork } from '../../../base/io/real-network.ts'
import type { ClientOptions } from '../../../protocol/client/client-options.ts'
import { ZooKeeperClient } from '../../../protocol/client/zookeeper-client.ts'
import type { ReadAccess } from './remote-access.ts'

/** A client on the real network. If a server rejects the digest login, the session ends, which its user notices. */
export function realClient(
  { tls, digest, sasl }: ReadAccess,
  options: Pick<ClientOptions, 'connectString' | 'sessionTimeoutMs'> & Partial<ClientOptions>,
): ZooKeeperClient {
  const ports = { network: new RealNetwork(), clock: new RealClock(), entropy: new RealEntropy() }
  const client = new ZooKeeperClient({ ...ports, ...(tls && { tls }), sasl, ...options })
  if (digest !== null) client.addAuth('digest', digest).catch(() => undefined)
  return client
}
