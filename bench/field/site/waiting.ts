import { setTimeout as sleep } from 'node:timers/promises'

const POLL_MS = 100

/** @returns whether `isDone` became true in time */
export async function within(limitMs: number, isDone: () => boolean | Promise<boolean>): Promise<boolean> {
  for (const endMs = Date.now() + limitMs; Date.now() < endMs; await sleep(POLL_MS)) if (await isDone()) return true
  return false
}

export async function until(what: string, isDone: () => boolean | Promise<boolean>): Promise<void> {
  if (!(await within(240_000, isDone))) throw new Error(`timeout while waiting until ${what}`)
}

export function progress(text: string): void {
  console.error(`${new Date().toISOString().slice(11, 19)} ${text}`)
}
