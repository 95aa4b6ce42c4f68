/** Data folders and snapshots, through the code of fsck. */
import { readdirSync } from 'node:fs'
import { dirname, resolve } from 'node:path'
import { ZktuneError } from '../../base/kernel/errors.ts'
import { grouped } from '../../base/text/numbers.ts'
import type { DataReport } from '../fsck/data-report.ts'
import { measureData, type DataSizes, type MeasuredData } from '../fsck/data-sizes.ts'
import { checkData, type FsckOptions } from '../fsck/fsck.ts'
import type { DiagnosedInput } from './diagnosed-input.ts'
import { ANY_SERVER, sourceProcess, timeless, type SignalEvent } from './observations.ts'
import type { Inputs } from './read-inputs.ts'

export interface DataFiles {
  readonly inputs: readonly DiagnosedInput[]
  /** The folders that have both snapshots and logs, so that fsck can judge them. */
  readonly folders: readonly { readonly path: string; readonly dataLogDir: string | null }[]
  readonly reports: readonly DataReport[]
  readonly sizes: readonly MeasuredData[]
}

/** @param check the options for fsck; null: the data is only measured */
export async function readDataFiles(
  { dataFolders, snapshots }: Inputs,
  check: Pick<FsckOptions, 'server' | 'release'> | null,
  onFile: (file: string) => void,
): Promise<DataFiles> {
  const inputs: DiagnosedInput[] = []
  const folders: DataFiles['folders'][number][] = []
  const reports: DataReport[] = []
  const sizes: MeasuredData[] = []
  const has = (folder: string, start: string): boolean => readdirSync(folder).some((name) => name.startsWith(start))
  const logsOnly = dataFolders.filter((folder) => has(folder, 'log.') && !has(folder, 'snapshot.'))
  const withoutLogs = dataFolders.filter((folder) => !has(folder, 'log.'))
  const parentOf = (folder: string): string =>
    logsOnly.length === 1 && withoutLogs.length === 1 ? '' : dirname(dirname(resolve(folder)))
  const logFolders = new Map(
    withoutLogs.map((folder) => [folder, logsOnly.find((logs) => parentOf(logs) === parentOf(folder)) ?? null]),
  )
  for (const file of [...dataFolders, ...snapshots]) {
    const isChecked = dataFolders.includes(file) && ![...logFolders.values()].includes(file)
    // The other half of the data can be in a folder that the user has not named.
    const isHalf =
      logFolders.get(file) === null ||
      (logsOnly.includes(file) && !has(file, 'currentEpoch') && !has(file, 'watermark'))
    try {
      const place = { path: file, dataLogDir: logFolders.get(file) ?? null }
      const isWhole = isChecked && !isHalf
      if (isWhole && check !== null)
        reports.push(...(await checkData({ ...place, ...check, onFile, onData: (data) => sizes.push(data) })))
      else if (isChecked) sizes.push(...(await measureData(file, onFile, place.dataLogDir)))
      else if (snapshots.includes(file)) sizes.push(...(await measureData(file, onFile, logsOnly[0] ?? null)))
      if (isWhole) folders.push(place)
      const half = `it has no ${logsOnly.includes(file) ? 'snapshot' : 'transaction log'}, so it was not checked for damage. Specify dataDir and dataLogDir together, or run zktune fsck`
      const unread = snapshots.includes(file) ? sizes.at(-1)?.unread[0]?.what : undefined
      inputs.push({ file, kind: 'data', problem: unread ?? (isChecked && isHalf ? half : null) })
    } catch (error) {
      if (!(error instanceof ZktuneError) || error.code === 'Interrupted') throw error
      inputs.push({ file, kind: 'unknown', problem: error.what })
    }
  }
  return { inputs, folders, reports, sizes }
}

/** Runs fsck on data that was only measured. */
export async function withReports(
  data: DataFiles,
  options: Omit<FsckOptions, 'path' | 'dataLogDir'>,
): Promise<DataFiles> {
  const reports: DataReport[] = []
  for (const folders of data.folders) reports.push(...(await checkData({ ...folders, ...options })))
  return { ...data, reports }
}

export function dataEvents({ snapshot }: DataSizes): readonly SignalEvent[] {
  if (snapshot === null) return []
  const { file, znodeCount, pathBytes, valueBytes } = snapshot
  const source = sourceProcess(file, { prefix: ANY_SERVER, isServer: true })
  const amount = pathBytes + valueBytes
  return [
    timeless('tree-size', source, `${grouped(znodeCount)} znodes with ${grouped(amount)} bytes`, {
      amount,
      limit: znodeCount,
    }),
  ]
}
