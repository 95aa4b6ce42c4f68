/** A program as the caller of a function. */
import { Readable } from 'node:stream'

import { ownVersion } from '../../base/io/own-version.ts'
import { InvalidInput, type Problem } from '../../base/kernel/problems.ts'
import { removePreparedTrees } from '../../harness/ensemble/prepared-tree.ts'
import type { Caller, ProgressListener } from '../call/caller.ts'
import { atOptions, flagsOf, type OptionKinds } from './option-flags.ts'
import type { CallOptions, Progress } from './options.ts'

interface Outcome<Result> {
  readonly result: Result
  readonly unsaved?: readonly Problem[]
  readonly leftBehind?: readonly Problem[]
}

/** Calls that overlap share the prepared trees. */
let runningCount = 0

/** @returns the result as `--json` prints it: plain data, without secrets */
export async function call<Result>(
  options: CallOptions,
  table: OptionKinds,
  work: (flags: object, caller: Caller) => Promise<Outcome<Result>>,
): Promise<Result> {
  const flags = flagsOf(options, table)
  options.signal?.throwIfAborted()
  const failed = new AbortController()
  const signal = AbortSignal.any([failed.signal, ...(options.signal === undefined ? [] : [options.signal])])
  // Timers and sockets report progress, and an error there would end the process.
  const progress = listenerOf((event) => {
    try {
      if (!failed.signal.aborted) options.onProgress?.(event)
    } catch (error) {
      failed.abort(error)
    }
  })
  const streams = () => ({ input: Readable.from([]) })
  const caller: Caller = { environment: process.env, version: ownVersion(), settings: [], streams, progress, signal }
  let outcome: Outcome<Result>
  runningCount++
  try {
    outcome = await work(flags, caller)
  } catch (error) {
    signal.throwIfAborted()
    throw atOptions(error, Object.keys({ ...options, ...table }))
  } finally {
    if (--runningCount === 0) removePreparedTrees()
  }
  failed.signal.throwIfAborted()
  return resultOf(outcome)
}

/** A full disk must not cost the measurement, so the error has the result. */
function resultOf<Result>({ result, unsaved = [], leftBehind = [] }: Outcome<Result>): Result {
  const plain = JSON.parse(JSON.stringify(result)) as Result
  const [first, ...others] = leftBehind.concat(unsaved)
  if (first !== undefined) throw Object.assign(new InvalidInput([first, ...others]), { result: plain })
  return plain
}

function listenerOf(emit: (progress: Progress) => void): ProgressListener {
  let endMs = 0
  const revise = (leftMs: number): void => {
    endMs = performance.now() + leftMs
  }
  return {
    isInteractive: true,
    expect: revise,
    revise,
    show: ({ phase, opsPerSecond }) => {
      const leftMs = Math.round(endMs - performance.now())
      emit({ kind: 'step', text: phase, opsPerSecond, leftMs: leftMs > 0 ? leftMs : null })
    },
    note: (text) => emit({ kind: 'note', text }),
    end: () => undefined,
  }
}
