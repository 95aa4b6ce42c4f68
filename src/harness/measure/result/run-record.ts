import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { makeFolders } from '../../../base/io/make-folders.ts'
import { writeOutputFile } from '../../../base/io/output-file.ts'
import { explainSystemError } from '../../../base/io/system-error.ts'
import { ZktuneError } from '../../../base/kernel/errors.ts'
import type { RunPlan } from '../../../plan/model/plan.ts'
import type { SparseHistogram } from '../../../base/stats/latency-histogram.ts'
import type { BenchResult, BootPhase } from './bench-result.ts'
import type { RecordedPhase } from '../../load/generator-message.ts'
import { encodeHistogram } from './histogram-encoding.ts'

/** The file in the folder of a run with the output of `--json`. */
export const RESULT_FILE = 'result.json'

/** A phase of one run: its results, and the recording of each load generator. */
export interface KeptPhase {
  readonly phase: BootPhase
  readonly recorded: readonly RecordedPhase[]
}

/**
 * Saves a run in its own folder. Files are written as soon as their content is complete, so an interrupted run leaves its finished
 * parts.
 *
 * ```
 * <parent>/2026-11-22T20-45-12-mixed-42/
 *   plan.json         written first
 *   boot-1/           capacity.hlog (HdrHistogram log: one line per interval and operation), capacity.csv (time series),
 *                     server-1.log, …
 *   result.json       plan, environment, results, series, events: the output of --json
 * ```
 */
export class RunRecord {
  readonly folder: string

  private constructor(folder: string) {
    this.folder = folder
  }

  /** @throws ZktuneError DiskFailed */
  static begin(parent: string, plan: RunPlan, startedAt: string): RunRecord {
    const time = startedAt.slice(0, 19).replaceAll(':', '-')
    const name = `${time}-${plan.workload.name}-${plan.seed}`
    return onDisk(parent, 'the run', () => {
      let folder = join(parent, name)
      for (let copy = 2; existsSync(folder); copy++) folder = join(parent, `${name}-${copy}`)
      makeFolders(folder)
      writeOutputFile(join(folder, 'plan.json'), `${JSON.stringify(plan, null, 2)}\n`)
      return new RunRecord(folder)
    })
  }

  /** @param repeat counts from 1 @param logs by server id. @throws ZktuneError DiskFailed */
  addBoot(repeat: number, phases: readonly KeptPhase[], logs: ReadonlyMap<number, string>): void {
    const folder = join(this.folder, `boot-${repeat}`)
    onDisk(folder, 'the run', () => {
      makeFolders(folder)
      for (const { phase, recorded } of phases) {
        const name = phase.name.replaceAll(/[^A-Za-z0-9]+/g, '-')
        writeOutputFile(join(folder, `${name}.hlog`), histogramLog(recorded))
        writeOutputFile(join(folder, `${name}.csv`), seriesCsv(phase))
      }
      for (const [id, text] of logs) writeOutputFile(join(folder, `server-${id}.log`), text)
    })
  }

  /** @throws ZktuneError DiskFailed */
  end(result: BenchResult): void {
    const file = join(this.folder, RESULT_FILE)
    onDisk(file, 'the run', () => writeOutputFile(file, `${JSON.stringify(result, null, 2)}\n`))
  }
}

/**
 * The interval log format of HdrHistogram, version 1.3: microseconds, tagged by operation, with the suffix `.service` for service
 * times. Replies after the end of the phase are in one additional interval.
 */
export function histogramLog(recorded: readonly RecordedPhase[]): string {
  const [first] = recorded
  const lines = [
    '#[Histogram log format version 1.3]',
    `#[zktune: microseconds, ${first?.name ?? 'nothing'}]`,
    '"StartTimestamp","Interval_Length","Interval_Max","Interval_Compressed_Histogram"',
  ]
  for (const { intervalMs, intervals } of recorded) {
    for (const { index, operations } of intervals) {
      const times = `${((index * intervalMs) / 1_000).toFixed(3)},${(intervalMs / 1_000).toFixed(3)}`
      const line = (tag: string, sparse: SparseHistogram): void => {
        if (sparse.maxUs === null) return
        lines.push(`Tag=${tag},${times},${(sparse.maxUs / 1_000).toFixed(3)},${encodeHistogram(sparse)}`)
      }
      for (const { kind, response, service } of operations) {
        line(kind, response)
        if (service !== null) line(`${kind}.service`, service)
      }
    }
  }
  return `${lines.join('\n')}\n`
}

function seriesCsv({ series }: BootPhase): string {
  const cell = (value: number | null): string => (value === null ? '' : String(value))
  const rows = series.points.map(({ operations, errors, p50, p99, max }, index) => {
    const isCut = index < series.cut ? 'cut' : 'counts'
    const startS = (index * series.intervalMs) / 1_000
    return [startS, isCut, operations, errors, cell(p50), cell(p99), cell(max)].join(',')
  })
  return `${['start_s,part,operations,errors,p50_us,p99_us,max_us', ...rows].join('\n')}\n`
}

/**
 * @param kept what `work` writes, for the error: `the run`
 * @throws ZktuneError DiskFailed when writing fails
 */
export function onDisk<T>(where: string, kept: string, work: () => T): T {
  try {
    return work()
  } catch (error) {
    throw new ZktuneError('DiskFailed', {
      where,
      what: `cannot save ${kept}: ${explainSystemError(error instanceof ZktuneError ? (error.cause ?? error) : error).what}`,
      mend: 'Choose a writable folder with --results, or use --no-results.',
      cause: error,
    })
  }
}
