import { execFileSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Case, Outcome } from '../case.ts'
import { Service, writeTree } from '../programs/service.ts'
import { Site } from '../site/site.ts'
import { outputOf } from '../zktune.ts'
import { followPlan } from './follow-plan.ts'

interface Change {
  readonly oldIds: readonly number[]
  readonly newIds: readonly number[]
  readonly addsTls: boolean
}

export const CHANGES: Readonly<Record<string, Change>> = {
  'one-to-three': { oldIds: [1], newIds: [1, 2, 3], addsTls: false },
  'replace-all': { oldIds: [1, 2, 3], newIds: [4, 5, 6], addsTls: false },
  'quorum-tls': { oldIds: [1, 2, 3], newIds: [1, 2, 3], addsTls: true },
}

const TREE = { znodes: 5_000, valueBytes: 200 }
const PACE = 0.1
/** The servers restart often, and their speed does not matter. */
const JAVA_ENV = 'SERVER_JVMFLAGS="-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Dzookeeper.admin.enableServer=false"\n'
const PASSWORD = 'field-test'

/** Lets `zktune diff` write the checklist of a change, and follows it under the program `tables`. */
export async function rollOut({ oldIds, newIds, addsTls }: Change, { folder, home }: Case): Promise<Outcome> {
  await using site = await Site.open(home, folder)
  const hosts = newIds.map((id) => site.server(id).host)
  const oldCfg = site.zooCfg(oldIds)
  writeFileSync(join(folder, 'old.cfg'), oldCfg)
  const newCfg = site.zooCfg(newIds, addsTls ? tlsLines(folder, hosts) : [])
  writeFileSync(join(folder, 'new.cfg'), newCfg)
  await outputOf(folder, 'diff', ['diff', 'old.cfg', 'new.cfg', '--output', 'plan'], [0, 1])

  for (const id of [...oldIds, ...newIds]) site.server(id).install({ 'java.env': JAVA_ENV })
  await site.start(oldIds, { 'zoo.cfg': oldCfg }, (data) => writeTree(home, TREE, data))
  await using program = Service.curator('Tables', await site.connectString())
  await program.pace(PACE)
  const outcome = await followPlan(site, program, TREE, { folder: join(folder, 'plan'), target: { 'zoo.cfg': newCfg } })
  if (await hasArrived(site, newIds, addsTls)) return outcome
  return { text: `${outcome.text}\n- FAIL: the servers do not run as new.cfg says`, isPassed: false }
}

async function hasArrived(site: Site, ids: readonly number[], needsTls: boolean): Promise<boolean> {
  for (const server of site.running) {
    const members = (await server.ask('conf')).match(/(?<=^server\.)\d+/gm) ?? []
    const socket =
      server
        .read('server.log')
        .match(/Creating \S+ quorum server socket/g)
        ?.at(-1) ?? ''
    if (members.toSorted().join() !== ids.join() || socket.includes('TLS-only') !== needsTls) return false
  }
  return site.running.length === ids.length
}

/** Makes one certificate for all servers. Their outgoing connections come from 127.0.0.1. */
function tlsLines(folder: string, hosts: readonly string[]): readonly string[] {
  const store = join(folder, 'quorum.p12')
  const names = [...hosts, '127.0.0.1'].map((host) => `ip:${host}`).join(',')
  const key = ['-genkeypair', '-keyalg', 'EC', '-dname', 'CN=zookeeper', '-ext', `san=${names}`]
  // ZooKeeper trusts only entries that are certificates, so the store gets its own certificate again.
  const trust = ['-importcert', '-noprompt', '-alias', 'trusted', '-file', 'quorum.crt']
  for (const words of [key, ['-exportcert', '-file', 'quorum.crt'], trust])
    execFileSync('keytool', [...words, '-keystore', store, '-storepass', PASSWORD], { cwd: folder, stdio: 'pipe' })
  return [
    'sslQuorum=true',
    'serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory',
    ...['keyStore', 'trustStore'].flatMap((kind) => [
      `ssl.quorum.${kind}.location=${store}`,
      `ssl.quorum.${kind}.password=${PASSWORD}`,
    ]),
  ]
}
