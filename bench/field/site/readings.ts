import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Site } from './site.ts'

const WORDS = ['mntr', 'srvr', 'cons', 'conf', 'envi', 'wchs']

/** Saves two readings of all servers, as `zk1/mntr-1.txt` and so on. */
export async function saveReadings(site: Site, folder: string, apartMs: number): Promise<void> {
  const read = (number: number): Promise<unknown> =>
    Promise.all(
      site.running.map(async (server) => {
        const own = join(folder, `zk${server.id}`)
        mkdirSync(own, { recursive: true })
        for (const word of WORDS) writeFileSync(join(own, `${word}-${number}.txt`), await server.ask(word))
      }),
    )
  await read(1)
  await sleep(apartMs)
  await read(2)
}

/** The mean latency within the servers, between the two readings. */
export function countedMeanMs(folder: string, request: 'update' | 'read'): number {
  const totalOf = (counter: string, reading: number): number =>
    readdirSync(folder).reduce((sum, server) => {
      const answer = readFileSync(join(folder, server, `mntr-${reading}.txt`), 'utf8')
      return sum + Number(new RegExp(`^zk_${counter}_${request}latency\\s+(\\S+)`, 'm').exec(answer)?.[1])
    }, 0)
  return (totalOf('sum', 2) - totalOf('sum', 1)) / (totalOf('cnt', 2) - totalOf('cnt', 1))
}
