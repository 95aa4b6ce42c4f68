import { chmodSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { written, type Texts } from '../../files/folder.ts'
import { upTo } from '../../platforms/operator.ts'
import { zktune } from '../zktune.ts'

/** Plans from the first file to the second. */
export async function planned(texts: Texts, privateNames = Object.keys(texts).slice(0, 2)) {
  const folder = dirname(written({ '.keep': '', ...texts }))
  const paths = Object.keys(texts)
    .slice(0, 2)
    .map((name) => join(folder, name))
  for (const name of Object.keys(texts)) chmodSync(join(folder, name), privateNames.includes(name) ? 0o600 : 0o644)
  const path = (name: string): string => join(folder, 'plan', name)
  const result = await zktune('diff', ...paths, '--output', path(''))
  return { ...result, paths, path, read: (name = 'CHECKLIST.md') => readFileSync(path(name), 'utf8') }
}

export function composeOf(count: number): string {
  const list = (own: number): string =>
    upTo(count)
      .map((id) => `server.${id}=${id === own ? '0.0.0.0' : `zk${id}`}:2888:3888;2181`)
      .join(' ')
  const service = (id: number): string =>
    `  zk${id}: {image: "zookeeper:3.9", environment: {ZOO_MY_ID: ${id}, ZOO_SERVERS: "${list(id)}"}}\n`
  return `services:\n${upTo(count).map(service).join('')}`
}
