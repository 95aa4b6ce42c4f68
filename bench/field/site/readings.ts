import { mkdirSync, writeFileSync } from 'node:fs'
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
