import { ZktuneError } from '../../../base/kernel/errors.ts'
import { endpointText, type ConnectString } from '../../../protocol/client/connect-string.ts'
import { ZooKeeperError } from '../../../protocol/client/zookeeper-error.ts'
import { WITH_KERBEROS } from '../../../protocol/sasl/client-login.ts'
import { WireError } from '../../../protocol/wire/wire-error.ts'
import type { ReadAccess } from './remote-access.ts'
import { refusesPasswords } from './single-request.ts'

const TIMEOUT_MS = 3_000
const OF_LOGINS: readonly number[] = [WireError.authFailed, WireError.sessionClosedRequireSaslAuth]

/** Explains a missing or failed login that no password would repair. @returns null for any other error */
export async function kerberosError(
  cause: unknown,
  { hosts }: ConnectString,
  { tls }: ReadAccess,
): Promise<ZktuneError | null> {
  if (!(cause instanceof ZktuneError)) return null
  const reply = cause.cause
  if (!(reply instanceof ZooKeeperError) || !OF_LOGINS.includes(reply.code)) return null
  const answers = await Promise.all(hosts.map((host) => refusesPasswords(host, tls, TIMEOUT_MS)))
  if (!answers.includes(true)) return null
  return new ZktuneError(cause.code, {
    where: hosts.map(endpointText).join(),
    what: 'the servers do not accept passwords: a login requires Kerberos, which zktune does not support',
    mend: `${WITH_KERBEROS} If the servers are meant to accept passwords, set fips-mode=false on them.`,
    cause,
  })
}
