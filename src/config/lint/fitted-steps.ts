/** The steps of a fix for the servers, the commands and the ports of one file. */
import { partsOf, say, type Instruction } from '../catalogue/instruction.ts'
import { CONS, NEXT_SERVER, RESTART, ROOM_FOR_OTHERS, type RolloutPlan } from '../catalogue/rollout-steps.ts'
import { WORDS_KEY } from '../deployment/four-letter-words.ts'
import type { ServerView } from '../deployment/server-view.ts'

const FOR_ONE: ReadonlyMap<unknown, string> = new Map([
  [RESTART, 'Restart the server.'],
  [ROOM_FOR_OTHERS, 'Choose a limit well above that.'],
])

/** The answer takes a look at all lines, and each finding asks. */
const singles = new WeakMap<ServerView, boolean>()

/** False if the list is unknown. */
export function isSingleServer(view: ServerView): boolean {
  const isSingle =
    singles.get(view) ??
    (view.detail(() => view.whyListUnknown === null && view.members.servers.length <= 1) === true &&
      (view.files.container?.replicaCount ?? 1) <= 1)
  singles.set(view, isSingle)
  return isSingle
}

export function fittedSteps(plan: RolloutPlan, view: ServerView): RolloutPlan {
  if (plan.kind === 'rolling') return plan
  const steps = isSingleServer(view)
    ? plan.steps
        .filter((step) => step !== NEXT_SERVER)
        .map((step) => partsOf(step).map((part) => FOR_ONE.get(part) ?? part))
    : plan.steps
  return { ...plan, steps: steps.map((step) => withWayToCons(step, view)) }
}

function withWayToCons(step: Instruction, view: ServerView): Instruction {
  if (!partsOf(step).includes(CONS)) return step
  const way = view.detail(() => {
    const words = (view.written(WORDS_KEY) ?? '').split(',').map((word) => word.trim())
    if (words.includes('cons') || words.includes('*')) return null
    if (!view.isTrue('admin.enableServer') || view.isTrue('admin.forceHttps'))
      return 'add it there first, which needs a restart'
    const path = view.written('admin.commandURL') ?? view.defaultOf('admin.commandURL')
    return `read ${path}/connections of the AdminServer instead, on port ${view.number('admin.serverPort')}`
  })
  return way ? say`${step} ${WORDS_KEY} lacks cons: ${way}.` : step
}
