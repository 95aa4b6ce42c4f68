/** Runs one sequence on empty servers, and checks the trees and the watches after each step. */
import { untilAborted } from '../../../../base/io/until-aborted.ts'
import { Prng } from '../../../../base/kernel/prng.ts'
import { readTrees } from '../../read-trees.ts'
import { refuseFullDisk } from '../full-disk.ts'
import { requestTrouble } from '../patience.ts'
import { answered } from './answered.ts'
import { Breakdown, type SearchEnsemble } from './search-ensemble.ts'
import type { Loss } from './search-result.ts'
import { StepActions } from './step-actions.ts'
import type { Step } from './steps.ts'
import { Watchers } from './watchers.ts'
import { SEARCH_ROOT, Writer } from './writer.ts'

export interface SequenceOutcome {
  /** The steps that ran, up to the one with the loss. Those that the servers' state did not allow are left out. */
  readonly done: readonly { readonly step: Step; readonly sentence: string }[]
  /** The given steps that are behind the run, with their checks. */
  readonly checkedSteps: number
  readonly confirmedWrites: number
  readonly checkedEvents: number
  readonly loss: Loss | null
}

interface SequenceOptions {
  /** It chooses the watches. */
  readonly seed: number
  /** The run then ends early, without a loss. */
  readonly signal: AbortSignal
  readonly onStep?: (index: number) => void
}

/** @throws ZktuneError DiskFailed if this machine has no space left */
export async function runSequence(
  ensemble: SearchEnsemble,
  steps: readonly Step[],
  { seed, signal, onStep }: SequenceOptions,
): Promise<SequenceOutcome> {
  await ensemble.reset(signal)
  const writer = new Writer(ensemble)
  const watchers = new Watchers(ensemble, writer, new Prng(seed).fork('watches'))
  const actions = new StepActions(ensemble, writer)
  let checkedSteps = 0
  const work = async (): Promise<Loss | null> => {
    await ensemble.leader()
    await writer.fill()
    await watchers.arm()
    for (const [index, step] of steps.entries()) {
      onStep?.(index)
      if (await actions.run(step)) {
        const loss = (await lossInTrees(ensemble, writer)) ?? (await watchers.check())
        if (loss !== null) return loss
        await watchers.arm()
      }
      checkedSteps++
    }
    return null
  }
  const working = work().catch((error: unknown) => (ensemble.patience.signal.aborted ? null : breakdownOf(error)))
  const found = await untilAborted(working, ensemble.patience.signal)
  const { endedId } = ensemble
  await Promise.all([writer.close(), watchers.close()])
  // The next sequence must not meet a server that this one still starts.
  await working
  const ended: Loss | null = endedId === null ? null : { kind: 'breakdown', what: `server ${endedId} ended by itself` }
  const loss = signal.aborted ? null : (found ?? ended)
  if (loss?.kind === 'breakdown') await refuseFullDisk(ensemble.servers)
  const { checkedEvents } = watchers
  return { done: actions.done, checkedSteps, confirmedWrites: writer.confirmed.count, checkedEvents, loss }
}

/** A write without a reply can take effect between the readings of two servers, so a difference must show twice. */
async function lossInTrees(ensemble: SearchEnsemble, writer: Writer): Promise<Loss | null> {
  const { patience, target } = ensemble
  const options = { signal: patience.signal, nowMs: () => 0, root: SEARCH_ROOT }
  const read = async (): Promise<Loss | null> => {
    const trees = await answered(patience, () => readTrees(ensemble.addresses, target.access, options), {
      survivesExpiry: true,
    })
    return trees && writer.confirmed.lossIn(trees)
  }
  if ((await read()) === null) return null
  await ensemble.leader()
  return read()
}

function breakdownOf(error: unknown): Loss {
  return { kind: 'breakdown', what: error instanceof Breakdown ? error.message : requestTrouble(error) }
}
