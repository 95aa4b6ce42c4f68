/** A rollout as sentences. `advice/rollout` fills it from a plan; lint words only its repairs. */
import { say, type Instruction } from './instruction.ts'

/** `rolling`: change the file and restart one server at a time. `steps`: that alone can lose data or lock clients out. */
export type RolloutPlan =
  | { readonly kind: 'rolling'; readonly undo?: UndoLimit }
  | {
      readonly kind: 'steps'
      /** The harm of the change without the steps, in full sentences. */
      readonly why: string
      /** In order, each in full sentences. */
      readonly steps: readonly Instruction[]
      /** Set if the steps stop all servers, in place of a rolling restart. */
      readonly stopsAll?: true
      readonly undo?: UndoLimit
    }

export const ROLLING: RolloutPlan = { kind: 'rolling' }
export const RESTART = 'Restart the servers one at a time, the leader last.'
export const NEXT_SERVER = 'Wait until the server serves again. Repeat with the next server, the leader last.'
/** Steps name the commands with these words, so that a file that forbids one can get another way. */
export const CONS = 'the cons command'
export const CONF = 'the conf command'
export const LIST_BY_CONF = `If other servers run, read their list with ${CONF}.`
export const STOP_ONE = 'Stop one server.'
export const SAME_ZXID = 'Compare the Zxid in srvr with that of the other servers.'
export const ROOM_FOR_OTHERS = 'Choose a limit that is high enough even while one server is down.'
export const STOP_ALL = 'Check that all servers show the same Zxid in srvr, then stop all of them.'

export function inSteps(why: string, ...steps: readonly Instruction[]): RolloutPlan {
  return { kind: 'steps', why, steps }
}

/** A step that is one rolling restart. */
export function restart(edit: Instruction): Instruction {
  return say`${edit}. ${RESTART}`
}

/** For a change whose order depends on both server lists. */
export function byDiff(why: string, edit: Instruction): RolloutPlan {
  return inSteps(
    why,
    say`Copy your files. ${edit}. Do this only in the copy.`,
    'Follow the checklist of zktune diff OLD NEW --output plan.',
  )
}

/** The end of the time in which the old value undoes a change. */
export interface UndoLimit {
  /** The event, as a clause. */
  readonly until: string
  /** True: after the event, the old value alone stops a server, loses data or locks clients out. False: only an effect remains. */
  readonly isUnsafeAfterwards: boolean
  /** The harm or the effect, in full sentences. */
  readonly afterwards: string
}
