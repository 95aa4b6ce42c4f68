/** The zoo.cfg of a `ServerSetup`. */
import { existsSync, readFileSync } from 'node:fs'
import { isMemberKey } from '../../../config/zoocfg/members.ts'
import { readProperties } from '../../../config/zoocfg/properties.ts'
import type { LocalEngine } from '../local-engine.ts'
import type { ServerPaths } from '../run-folders.ts'
import { commonLines, configText, LOOPBACK, storeLines, type ConfigLine } from '../server-config.ts'
import type { NamedPorts } from './named-ports.ts'
import type { ServerSetup } from './server-setup.ts'
import type { TestKeys } from './test-keys.ts'

interface Surroundings {
  readonly paths: ServerPaths
  readonly ports: NamedPorts
  readonly keys: TestKeys
  readonly engine: LocalEngine
  /** The members stay in the dynamic file, if the server has written one. */
  readonly keepsDynamicFile: boolean
}

export async function setupConfig(
  { id, members, plainPort, securePort, stores }: ServerSetup,
  settings: readonly ConfigLine[],
  { paths, ports, keys, engine, keepsDynamicFile }: Surroundings,
): Promise<string> {
  const portLines = (key: string, name: string | null): readonly ConfigLine[] =>
    name === null
      ? []
      : [
          { key, value: String(ports.client(id, name)) },
          { key: `${key}Address`, value: LOOPBACK },
        ]
  const readerId = engine.hasRelayPortsInConfig ? id : null
  const lines = [
    ...commonLines(paths, { admin: ports.admin(id), gateway: null }, ports.indexOf(id), engine.inZooCfg(settings)),
    ...portLines('clientPort', plainPort),
    ...portLines('secureClientPort', securePort),
    ...members.map((member) => ({ key: `server.${member.id}`, value: ports.lineOf(member, readerId) })),
  ]
  for (const prefix of ['ssl', 'ssl.quorum'] as const)
    if (stores[prefix] !== null) lines.push(...storeLines(prefix, await keys.filesOf(prefix, stores[prefix])))
  const dynamic = keepsDynamicFile ? dynamicLine(paths) : undefined
  return configText(dynamic === undefined ? lines : [...lines.filter(({ key }) => !isMemberKey(key)), dynamic])
}

function dynamicLine({ config }: ServerPaths): ConfigLine | undefined {
  const text = existsSync(config) ? readFileSync(config, 'latin1') : ''
  return readProperties(text).entries.find(({ key }) => key === 'dynamicConfigFile')
}
