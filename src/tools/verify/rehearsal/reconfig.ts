/** The request `reconfig`, from a superuser that only the test servers have. */
import { createHash } from 'node:crypto'
import { findDigestAlgorithm } from '../../../config/catalogue/digest-algorithms.ts'
import type { ZooKeeperClient } from '../../../protocol/client/zookeeper-client.ts'
import { ZooKeeperError } from '../../../protocol/client/zookeeper-error.ts'
import { OpCode } from '../../../protocol/wire/op-code.ts'
import { writeReconfigRequest } from '../../../protocol/wire/reconfig.ts'
import { WireError } from '../../../protocol/wire/wire-error.ts'
import type { TestServer } from './test-servers.ts'
import { withSettings } from './test-setup.ts'
import { settingsOf } from '../../../plan/model/plan-settings.ts'

/** @param login `user:password` */
export function withSuperuser(server: TestServer, login: string): TestServer {
  const algorithm = findDigestAlgorithm(settingsOf(server.plan).written('DigestAuthenticationProvider.digestAlg') ?? '')
  const hash = createHash(algorithm?.inNode ?? 'sha1')
    .update(login)
    .digest('base64')
  const values = new Map([
    ['DigestAuthenticationProvider.superDigest', `${login.split(':')[0]}:${hash}`],
    ['DigestAuthenticationProvider.enabled', null],
  ])
  return { ...server, plan: withSettings(server.plan, values) }
}

/** @param line the value of `server.ID`; null removes the server */
export function sendReconfig(client: ZooKeeperClient, id: number, line: string | null): Promise<void> {
  const request = {
    joiningServers: line === null ? null : `server.${id}=${line}`,
    leavingServers: line === null ? String(id) : null,
    newMembers: null,
    curConfigId: -1,
  }
  return new Promise((resolve, reject) => {
    client.submit({
      type: OpCode.reconfig,
      writeTo: (out) => writeReconfigRequest(out, request),
      onReply: (error) => {
        if (error === WireError.ok) resolve()
        else reject(new ZooKeeperError(error, 'reconfig', '/zookeeper/config'))
      },
    })
  })
}
