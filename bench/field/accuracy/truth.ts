import { writeFileSync } from 'node:fs'
import { cp } from 'node:fs/promises'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { writeTree } from '../programs/service.ts'
import { failLeader, spreadClients, type Failure } from '../site/failure.ts'
import { liveHeapBytes, loadDuring, WARM_UP_MS, WINDOW_MS, type Load } from '../site/load.ts'
import { saveReadings } from '../site/readings.ts'
import { Site } from '../site/site.ts'
import { progress } from '../site/waiting.ts'
import type { Subject } from './subjects.ts'

const IDS = [1, 2, 3]
const HANGS = 3

export interface Truth {
  readonly usual: Load
  readonly high: Load
  readonly liveHeapBytes: number
  readonly hangs: readonly Failure[]
}

/** Runs a program and measures it. `folder` gets all that an operator could collect. */
export async function measureTruth(subject: Subject, home: string, folder: string): Promise<Truth> {
  await using site = await Site.open(home, folder)
  const zooCfg = site.zooCfg(IDS)
  writeFileSync(join(folder, 'zoo.cfg'), zooCfg)
  await site.start(IDS, { 'zoo.cfg': zooCfg }, (data) => writeTree(home, subject.tree, data))
  await using program = await subject.start(await site.connectString())
  const loadAt = async (pace: number, name: string): Promise<Load> => {
    await program.pace(pace)
    progress(`measuring at the ${name} rate`)
    await sleep(WARM_UP_MS)
    // zktune gets these readings. Its own would start later, and a program's rate varies.
    return loadDuring(site, () => saveReadings(site, join(folder, name), WINDOW_MS))
  }
  const usual = await loadAt(1, 'usual')
  const heapBytes = await liveHeapBytes(site)
  await cp(site.server(1).dataFolder, join(folder, 'data', 'version-2'), { recursive: true })
  const high = await loadAt(subject.highPace, 'high')
  await program.pace(1)
  const hangs: Failure[] = []
  while (hangs.length < HANGS) {
    progress('the leader hangs')
    if (hangs.length > 0) await spreadClients(site)
    hangs.push(await failLeader(site, 'hang'))
  }
  return { usual, high, liveHeapBytes: heapBytes, hangs }
}
