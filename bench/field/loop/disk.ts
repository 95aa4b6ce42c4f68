import { readdirSync, statSync } from 'node:fs'
import { join } from 'node:path'
import type { Load } from '../site/load.ts'
import { DAY_SECONDS, sum } from '../site/numbers.ts'
import type { Server } from '../site/server.ts'

export function newestSnapshot({ dataFolder }: Server): { readonly size: number; readonly mtimeMs: number } {
  return readdirSync(dataFolder)
    .filter((name) => name.startsWith('snapshot.'))
    .map((name) => statSync(join(dataFolder, name)))
    .reduce((newest, file) => (file.mtimeMs > newest.mtimeMs ? file : newest))
}

export function snapshotZxid({ dataFolder }: Server): number {
  return Math.max(
    ...readdirSync(dataFolder).map((name) => Number.parseInt(/^snapshot\.(\w+)/.exec(name)?.[1] ?? '0', 16)),
  )
}

export function transactionBytes(load: Load): number {
  return load.logBytesPerDay / DAY_SECONDS / load.transactionsPerSecond
}

/** The transactions since the last snapshot at a random moment. */
export function meanLogLength(server: Server, load: Load): number {
  const lengths = logLengths(server, load)
  return sum(lengths.map((length) => length ** 2 / 2)) / sum(lengths)
}

/** Extrapolates the measured log and snapshot with the settings of the server, because a day is too long to wait for. */
export function diskFigures(server: Server, load: Load, snapshotBytes: number): Readonly<Record<string, number>> {
  const lengths = logLengths(server, load)
  const perDay = (load.transactionsPerSecond * DAY_SECONDS) / (sum(lengths) / lengths.length)
  const writtenBytes = load.logBytesPerDay + perDay * snapshotBytes
  const purgeHours = setting(server, 'autopurge.purgeInterval', 0)
  const keptDays = Math.max(3, setting(server, 'autopurge.snapRetainCount', 3)) / perDay
  return {
    'snapshot.perDay': perDay,
    'disk.writtenPerDay': writtenBytes,
    'disk.space': purgeHours === 0 ? Infinity : writtenBytes * (keptDays + Math.max(purgeHours / 24, 1 / perDay)),
  }
}

/** Equally likely numbers of transactions between two snapshots. SyncRequestProcessor draws both limits from their upper half. */
function logLengths(server: Server, load: Load): readonly number[] {
  const byCount = setting(server, 'snapCount', 100_000)
  const limitKiB = setting(server, 'snapSizeLimitInKb', 4_194_304)
  const bySize = limitKiB > 0 ? (1024 * limitKiB) / transactionBytes(load) : Infinity
  const shares = Array.from({ length: 50 }, (_, step) => 0.505 + step / 100)
  return shares.flatMap((ofCount) => shares.map((ofSize) => Math.min(ofCount * byCount, ofSize * bySize)))
}

function setting(server: Server, key: string, byDefault: number): number {
  const pattern = new RegExp(`(?:^|-Dzookeeper\\.)${key}=(-?\\d+)`, 'gm')
  return Number([...`${server.read('java.env')}\n${server.read('zoo.cfg')}`.matchAll(pattern)].at(-1)?.[1] ?? byDefault)
}
