/** Makes the servers of one configuration slower by a known share, for `compare-truth`. */
import type { RunPlan } from '../src/plan/model/plan.ts'
import { setTimeout as sleep } from 'node:timers/promises'
import type { openEnsemble } from '../src/harness/ensemble/open-ensemble.ts'
import type { TrialRunner } from '../src/harness/trial/trial.ts'
import { built } from './engines.ts'

const RUNNING_MS = 50

/** Timers and signals are late on a busy machine, so the servers are stopped for longer than planned. */
export interface Stops {
  readonly plannedShare: number
  /** From the first SIGSTOP to the last SIGCONT of each stop. */
  stoppedMs: number
  sliceMs: number
}

/** Stops the servers for a share of each of their slices, and adds the real times to `stops`. */
export async function withPlantedLoss(isSlower: (plan: RunPlan) => boolean, stops?: Stops): Promise<TrialRunner> {
  const { runTrial } = (await built('harness/trial/trial')) as { runTrial: TrialRunner }
  const opener = (await built('harness/ensemble/open-ensemble')) as { openEnsemble: typeof openEnsemble }
  return async (plan, options) => {
    if (stops === undefined || !isSlower(plan)) return await runTrial(plan, options)
    const slices = options.pacing?.slices
    if (slices === undefined) throw new Error('the loss can be planted only in slices')
    let pids: readonly number[] = []
    const alone = <T>(work: () => Promise<T>): Promise<T> => slices.turn.alone(() => stuttering(pids, stops, work))
    return await runTrial(plan, {
      ...options,
      pacing: { ...options.pacing, slices: { ...slices, turn: { ...slices.turn, alone } } },
      opens: async (...given) => {
        const ensemble = await opener.openEnsemble(...given)
        pids = (await ensemble.servers()).flatMap(({ pid }) => pid ?? [])
        return ensemble
      },
    })
  }
}

/** The processes are stopped afterwards, as after every slice. */
async function stuttering<T>(pids: readonly number[], stops: Stops, work: () => Promise<T>): Promise<T> {
  const { plannedShare } = stops
  const startMs = performance.now()
  const send = (signal: NodeJS.Signals): void => pids.forEach((pid) => process.kill(pid, signal))
  const ended = new AbortController()
  const stutter = async (): Promise<never> => {
    for (let runningMs = Math.random() * RUNNING_MS; ; runningMs = RUNNING_MS) {
      await sleep(runningMs, null, { signal: ended.signal })
      const stopMs = performance.now()
      send('SIGSTOP')
      await sleep(Math.round((RUNNING_MS * plannedShare) / (1 - plannedShare)), null, { signal: ended.signal })
      send('SIGCONT')
      stops.stoppedMs += performance.now() - stopMs
    }
  }
  try {
    return await Promise.race([work(), stutter()])
  } finally {
    ended.abort()
    send('SIGSTOP')
    stops.sliceMs += performance.now() - startMs
  }
}
