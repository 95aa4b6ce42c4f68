import { runSeed, type SeedOutcome, type SeedRun } from './seed-run.ts'

/** Limits of the search, so that a failure is printed soon. */
const RUNS_MAX = 80
const SECONDS_MAX = 20
const STORM_MIN_MS = 250

/**
 * Searches for a smaller world that fails in the same way: a shorter storm, fewer faults, fewer clients, no settings. It
 * tries one simplification after the other and keeps those that still fail.
 *
 * @param failed the outcome of `run`
 * @returns `run` itself if nothing smaller fails
 */
export function shrink(run: SeedRun, failed: SeedOutcome, execute = (each: SeedRun) => runSeed(each, null)): SeedRun {
  const untilMs = performance.now() + SECONDS_MAX * 1_000
  const shape = shapeOf(failed)
  let smallest = run
  let outcome = failed
  let runCount = 0
  /** @returns whether the smaller world fails too; it is then the smallest */
  const fails = (change: Partial<SeedRun>): boolean => {
    if (runCount >= RUNS_MAX || performance.now() > untilMs) return false
    runCount++
    const next = { ...smallest, ...change }
    const result = execute(next)
    if (result.violations.length === 0 || shapeOf(result) !== shape) return false
    smallest = next
    outcome = result
    return true
  }
  const halve = (least: number, from: number, change: (value: number) => Partial<SeedRun>): void => {
    let value = from
    for (let step = Math.ceil(value / 2); step >= 1; step = step === 1 ? 0 : Math.ceil(step / 2)) {
      while (value - step >= least && fails(change(value - step))) value -= step
    }
  }

  const isServer = run.world === 'server'
  if (run.replicas === 5) fails({ replicas: 3 })
  if (isServer && run.settings === 'drawn') fails({ settings: 'plain' })
  if (!isServer || !fails({ faults: 'none' })) {
    if (isServer) halve(0, outcome.strikeCount, (strikesMax) => ({ strikesMax }))
    for (const kind of outcome.faultKinds) fails({ without: [...(smallest.without ?? []), kind] })
  }
  if (isServer) [1, 2, 3].some((clientCount) => fails({ clientCount }))
  while (fails({ stormMs: Math.max(STORM_MIN_MS, Math.round((smallest.stormMs ?? STORM_FIRST_MS) / 2)) })) {
    if (smallest.stormMs === STORM_MIN_MS) break
  }
  return smallest
}

/** The longest default, see seed-run.ts. */
const STORM_FIRST_MS = 6_000

/** A world that gets stuck and one that gives wrong answers have different bugs. */
function shapeOf({ violations: [first = ''] }: SeedOutcome): string {
  if (/^no |does not become idle/.test(first)) return 'stuck'
  return /^r\d ended|^[rc]\d: /.test(first) ? first.replaceAll(/[\d./]+/g, '').slice(0, 60) : 'wrong'
}
