import { TraceWriter } from '../../harness/load/trace/trace-writer.ts'
import { madeUpNames } from './made-up-names.ts'
import { TraceRecorder } from './trace-recorder.ts'

export interface TraceOptions {
  /** Must not exist. Compressed if its name ends with `.gz`. */
  readonly file: string
  /** Writes the paths of znodes as they are. */
  readonly keepsPaths: boolean
}

/** @returns null without options. @throws ZktuneError DiskFailed when the file cannot be created */
export function startTrace(options: TraceOptions | null): TraceRecorder | null {
  if (options === null) return null
  const { file, keepsPaths } = options
  return new TraceRecorder(file, TraceWriter.create(file), keepsPaths ? null : madeUpNames())
}
