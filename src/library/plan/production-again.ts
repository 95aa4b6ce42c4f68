/** `--resume` and `rerun`: a journal or a result has the figures of production, but none of its data. */
import { existsSync } from 'node:fs'
import { resolve } from 'node:path'
import { ZktuneError } from '../../base/kernel/errors.ts'
import { STDIN } from '../../files/profile-files.ts'
import { FACT_KINDS } from '../../config/production/fact-kinds.ts'
import { isUrl, locationOf } from '../../config/production/history-input.ts'
import type { Facts, Production, SourceSnapshot } from '../../config/production/production.ts'
import type { RunPlan } from '../../plan/model/plan.ts'
import type { Caller } from '../call/caller.ts'
import { isAddress, readProduction } from './production-source.ts'

const COMPARED = ['znodes', 'dataBytes', 'watches', 'connections', 'readsPerSecond', 'writesPerSecond'] as const
const CHANGE_SHARE_MIN = 0.1

/**
 * Reads the files of `--from` again. The figures stay, so that new measurements fit the earlier ones.
 *
 * @throws ZktuneError or InvalidInput if the run needs a snapshot, and none can be read
 */
export async function readAgain(earlier: Production, caller: Caller): Promise<Production> {
  const { inputs, workingFolder = '', snapshot } = earlier
  const files = inputs
    .filter((input) => locationOf(input) !== STDIN && !isAddress(input) && !isUrl(input))
    .map((file) => resolve(workingFolder, file))
  const read = (from: readonly string[]): Promise<Production | null> =>
    readProduction({ from }, caller, { command: 'rerun' })
  const now = await read(files).catch((error: unknown) => {
    if (!(error instanceof ZktuneError) || error.code === 'Interrupted') throw error
    const what = `${error.what}. The earlier run took ${snapshot === undefined ? 'its figures' : 'its data'} from there`
    if (snapshot !== undefined) throw new ZktuneError(error.code, { where: error.where, what, mend: NEW_RUN })
    caller.progress.note(`Warning: ${error.where}: ${what}, and this run uses the saved ones.`)
    return null
  })
  if (now !== null && files.length === inputs.length) noteChanges(earlier, now, caller)
  if (snapshot === undefined) return earlier
  const hasNewer = now?.snapshot?.file !== snapshot.file && existsSync(snapshot.file)
  const found = (hasNewer ? await read([snapshot.file]) : now)?.snapshot
  if (found === undefined)
    throw new ZktuneError('BadConfigValue', {
      where: snapshot.file,
      what: 'the snapshot of the earlier run is gone',
      mend: NEW_RUN,
    })
  if (found.file !== snapshot.file)
    caller.progress.note(`${snapshot.file} is gone, so the data comes from ${found.file}.`)
  return { ...earlier, snapshot: found }
}

const NEW_RUN = 'Restore it, or start a new run with --from.'

/** For saved plans, which all have the same record. */
export async function withSourceAgain(plans: readonly RunPlan[], caller: Caller): Promise<readonly RunPlan[]> {
  const earlier = plans[0]?.production
  const snapshot = earlier && (await readAgain(earlier, caller)).snapshot
  return snapshot === undefined ? plans : plans.map((plan) => withSnapshot(plan, snapshot))
}

function withSnapshot(plan: RunPlan, snapshot: SourceSnapshot): RunPlan {
  const { production, state } = plan
  if (production === undefined || state?.tree?.snapshot === undefined) return plan
  return { ...plan, production: { ...production, snapshot }, state: { ...state, tree: { ...state.tree, snapshot } } }
}

function noteChanges(earlier: Production, now: Facts, { progress }: Caller): void {
  const changed = COMPARED.filter((name) => {
    const before = earlier[name]
    const after = now[name]
    // An estimate can rest on the user's configuration, which is not read here.
    if (before === undefined || after?.basis !== 'measured' || before.basis === 'stated') return false
    const value = before.value / earlier.growth
    return Math.abs(after.value - value) > Math.max(1, CHANGE_SHARE_MIN * value)
  })
  if (changed.length === 0) return
  const labels = changed.map((name) => FACT_KINDS[name].label).join(', ')
  progress.note(`Warning: the inputs of --from have changed (${labels}). This run keeps the earlier values.`)
}
