/** Under load, every write tells a follower that its leader is alive. Only a quiet ensemble depends on heartbeats. */
import { pause } from '../../../base/io/until-aborted.ts'
import { ZktuneError } from '../../../base/kernel/errors.ts'
import { defaultNumber } from '../../../config/catalogue/catalogue.ts'
import type { RunPlan } from '../../../plan/model/plan.ts'
import { ZooKeeperError } from '../../../protocol/client/zookeeper-error.ts'
import { openClient, PATIENT_TIMEOUT_MS, type ClientAccess } from '../session-client.ts'
import { settingsOf } from '../../../plan/model/plan-settings.ts'

/** For the last writes before the period. */
const MARGIN_MS = 500
/** Enough for the usual tick. Servers with the same timing need no more. */
const SAME_TIMING_MAX_MS = 2_000
/** A rehearsal does not wait for a longer tick. */
export const QUIET_TICK_MAX_MS = 30_000

/** A leader sends a heartbeat every half tick, so one tick contains a whole pause between two. */
export function quietMs(before: RunPlan, after: RunPlan): number {
  return (
    MARGIN_MS +
    Math.min(longestTickMs(before, after), hasSameTiming(before, after) ? SAME_TIMING_MAX_MS : QUIET_TICK_MAX_MS)
  )
}

export function hasSameTiming(before: RunPlan, after: RunPlan): boolean {
  return ['tickTime', 'syncLimit'].every((key) => settingsOf(before).written(key) === settingsOf(after).written(key))
}

export function longestTickMs(...plans: readonly RunPlan[]): number {
  return Math.max(...plans.map((plan) => settingsOf(plan).number('tickTime') ?? defaultNumber('tickTime')))
}

/**
 * Keeps an idle session on each server. A server closes its connections when it loses its leader or its quorum.
 *
 * @param addresses by id
 * @returns the id of the first server that lost or refused its session; null: none did
 */
export async function firstDropped(
  addresses: ReadonlyMap<number, string>,
  access: ClientAccess,
  durationMs: number,
  signal: AbortSignal,
): Promise<number | null> {
  const dropped = new AbortController()
  let first: number | null = null
  const drop = (index: number): void => {
    if (!dropped.signal.aborted) first = [...addresses.keys()][index] ?? null
    dropped.abort()
  }
  const clients = [...addresses.values()].map((address, index) => {
    let wasConnected = false
    return openClient(address, access, PATIENT_TIMEOUT_MS, {
      onState: (state) => {
        if (wasConnected) drop(index)
        wasConnected = state === 'connected'
      },
    })
  })
  try {
    await Promise.all(
      clients.map((client, index) =>
        client.connected({ signal, timeoutMs: PATIENT_TIMEOUT_MS }).catch((error: unknown) => {
          if (!(signal.aborted || error instanceof ZktuneError || error instanceof ZooKeeperError)) throw error
          drop(index)
        }),
      ),
    )
    await pause(durationMs, AbortSignal.any([signal, dropped.signal]))
    return first
  } finally {
    dropped.abort()
    await Promise.all(clients.map((client) => client.close({ deadlineMs: 2_000 })))
  }
}
