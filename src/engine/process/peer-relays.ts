import { ZktuneError } from '../../base/kernel/errors.ts'
import type { ServerSettings } from '../server/settings.ts'

const HOST = '127.0.0.1'
const RELAY_FORMAT = /^([1-9]\d{0,2})=([1-9]\d{0,4})$/

/** @returns a value of `--reaches`; `2=40123` means that server 2 is reached through local port 40123 */
export function relayArgument(id: number, port: number): string {
  return `${id}=${port}`
}

/** @throws ZktuneError BadConfigValue for a value that is not in the format of `relayArgument` */
export function readPeerRelays(words: readonly string[]): ReadonlyMap<number, number> {
  return new Map(
    words.map((word) => {
      const [, id, port] = RELAY_FORMAT.exec(word) ?? []
      if (id === undefined || port === undefined)
        throw invalidRelay(word, 'is not a server id and a port', 'Use the format --reaches 2=40123.')
      return [Number(id), Number(port)]
    }),
  )
}

/**
 * Replaces the addresses of some peers with ports on this machine.
 * @throws ZktuneError BadConfigValue when an id does not belong to another member
 */
export function withPeerRelays(settings: ServerSettings, reaches: ReadonlyMap<number, number>): ServerSettings {
  if (reaches.size === 0) return settings
  for (const [id, port] of reaches) {
    if (id !== settings.id && settings.members.some((member) => member.id === id)) continue
    throw invalidRelay(
      relayArgument(id, port),
      'does not refer to another server of this zoo.cfg',
      'Use the id of another server.N line.',
    )
  }
  const members = settings.members.map((member) => {
    const peerPort = reaches.get(member.id)
    return peerPort === undefined ? member : { ...member, reachedAt: { host: HOST, peerPort } }
  })
  return { ...settings, members }
}

function invalidRelay(word: string, what: string, mend: string): ZktuneError {
  return new ZktuneError('BadConfigValue', { where: '--reaches', what: `"${word}" ${what}`, mend })
}
