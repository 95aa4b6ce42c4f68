/** Enough writes for a snapshot at the real `snapCount`. */
import { durationText } from '../../../base/kernel/duration-text.ts'
import type { ClientTarget } from '../session-client.ts'
import type { StepProblem } from './rehearsal.ts'
import type { Scene } from './scene.ts'
import { failureOfSession } from './session-check.ts'

const PATH = '/zktune-long-log'
const IN_FLIGHT = 500
const WRITES_PER_LOOK = 10_000
/** Enough for a million writes on a busy machine. */
const TIMEOUT_MS = 300_000

/** Writes until each server of the ensemble has written a snapshot since its start. */
export async function awaitSnapshots(scene: Scene): Promise<StepProblem | null> {
  const { ensemble, clients, recording } = scene
  const hasAll = async (): Promise<boolean> =>
    (await Promise.all(ensemble.ids.map((id) => ensemble.snapshotCountOf(id)))).every((count) => count > 0)
  if (await recording.quietly(() => writeUntil(scene, clients.target, hasAll))) return null
  return { kind: 'action-refused', what: `not every server wrote a snapshot within ${durationText(TIMEOUT_MS)}` }
}

/** @returns false if the time is over */
async function writeUntil({ patience }: Scene, target: ClientTarget, isDone: () => Promise<boolean>): Promise<boolean> {
  const why = await failureOfSession(target, { ...patience, timeoutMs: TIMEOUT_MS }, async (client) => {
    const write = async (): Promise<void> => {
      for (let count = 0; count < WRITES_PER_LOOK / IN_FLIGHT; count++) await client.setData(PATH, '')
    }
    if ((await client.exists(PATH)) === null) await client.create(PATH)
    while (!(await isDone())) await Promise.all(Array.from({ length: IN_FLIGHT }, write))
  })
  return why === null
}
