import type { Parts } from '../../src/engine/server/zoo-server.ts'
import { CORE_FAULTS } from './world/core-faults.ts'
import { CoreWorld } from './world/core-world.ts'
import type { CoreParts } from './world/core-node.ts'
import { formKinds, formText, type FormKind } from './world/form.ts'
import { parseFaultKinds } from './world/faults.ts'
import { World } from './world/world.ts'
import { CORE_PLANTS, type CorePlant } from './planted-core.ts'
import { SERVER_PLANTS, type ServerPlant, type ServerPlantName } from './planted-server.ts'

/** All bugs that can be planted. */
export const PLANTS = { ...CORE_PLANTS, ...SERVER_PLANTS } as const
export type Plant = keyof typeof PLANTS

export type WorldKind = 'server' | 'core'

/** All parameters of a run. */
export interface SeedRun {
  readonly seed: number
  /**
   * `server`: real servers and clients over simulated TCP. `core`: only the consensus core, on a less reliable network.
   */
  readonly world: WorldKind
  readonly replicas: 3 | 5
  /** `swarm`, `none` or a comma-separated list of kinds. Only for `server`. */
  readonly faults: string
  readonly plant: Plant | null
  /** Kind of ensemble that the seed must draw; null for any. */
  readonly form: FormKind | null
  /** `plain`: only voters, observers and quorums vary. `drawn`: lines of zoo.cfg vary too. */
  readonly settings: 'drawn' | 'plain'
  /** Virtual milliseconds with faults; null for the default. */
  readonly stormMs: number | null
  /** Names of faults that do not happen, although the seed draws them. */
  readonly without?: readonly string[]
  /** Number of faults that happen. Only for `server`. */
  readonly strikesMax?: number
  /** Number of clients. Only for `server`. */
  readonly clientCount?: number
}

export interface SeedOutcome {
  readonly violations: readonly string[]
  readonly slotCount: number
  readonly kinds: readonly FormKind[]
  /** Names of the faults that this world could have. */
  readonly faultKinds: readonly string[]
  /** Number of faults that happened; 0 for `core`. */
  readonly strikeCount: number
  /** One line with the main figures. */
  readonly text: string
}

const CORE_STORM_MS = 3_000
/**
 * Short worlds find most bugs sooner, and some bugs need a long history. Neighbouring seeds have the same length, as in
 * `worldOfSeed`.
 */
const SERVER_STORMS_MS = [1_500, 3_000, 1_500, 6_000] as const

/** Default world of a seed. Most worlds have three real servers. */
export function worldOfSeed(seed: number): { readonly world: WorldKind; readonly replicas: 3 | 5 } {
  // Neighbouring seeds have the same kind, so that two processes that alternate get equal shares.
  const draw = Math.floor(seed / 2) % 8
  return { world: draw < 5 ? 'server' : 'core', replicas: draw === 4 || draw === 7 ? 5 : 3 }
}

export function replayCommand(run: SeedRun): string {
  const words = ['npm run sim --', `--seed ${run.seed}`, `--world ${run.world}`, `--replicas ${run.replicas}`]
  if (run.world === 'server' && run.faults !== 'swarm') words.push(`--faults ${run.faults}`)
  if (run.plant !== null) words.push(`--plant ${run.plant}`)
  if (run.form !== null) words.push(`--form ${run.form}`)
  if (run.settings === 'plain') words.push('--settings plain')
  if (run.stormMs !== null) words.push(`--storm ${run.stormMs}`)
  if (run.without !== undefined && run.without.length > 0) words.push(`--without ${run.without.join()}`)
  if (run.strikesMax !== undefined) words.push(`--strikes ${run.strikesMax}`)
  if (run.clientCount !== undefined) words.push(`--clients ${run.clientCount}`)
  return words.join(' ')
}

/** @param onNote receives each line of the trace; null for no trace */
export function runSeed(run: SeedRun, onNote: ((text: string) => void) | null): SeedOutcome {
  return run.world === 'core' ? runCore(run, onNote) : runServers(run, onNote)
}

function runCore(run: SeedRun, onNote: ((text: string) => void) | null): SeedOutcome {
  const { seed, replicas, form: requiredKind, without = [] } = run
  const parts = coreParts(run.plant)
  const stormMs = run.stormMs ?? CORE_STORM_MS
  const world = new CoreWorld({ seed, replicas, requiredKind, stormMs, without, ...(parts === null ? {} : { parts }) })
  world.onNote = onNote
  const { violations, chosenCount, leaderCount } = world.run()
  const text = `${chosenCount} slots, ${leaderCount} leaders; ${formText(world.form)}`
  const faultKinds = CORE_FAULTS.filter((name) => !without.includes(name))
  return { violations, slotCount: chosenCount, kinds: formKinds(world.form), faultKinds, strikeCount: 0, text }
}

function runServers(run: SeedRun, onNote: ((text: string) => void) | null): SeedOutcome {
  const { seed, replicas, plant } = run
  const parts = coreParts(plant)
  const planted = serverPlant(plant)
  const world = new World({
    seed,
    replicas,
    requiredKind: run.form,
    drawsLines: run.settings === 'drawn',
    faults: parseFaultKinds(run.faults),
    without: run.without ?? [],
    strikesMax: run.strikesMax ?? Infinity,
    ...(run.clientCount === undefined ? {} : { clientCount: run.clientCount }),
    stormMs: run.stormMs ?? SERVER_STORMS_MS[Math.floor(seed / 16) % SERVER_STORMS_MS.length] ?? SERVER_STORMS_MS[0],
    makeParts: parts === null ? null : () => serverParts(parts),
    tamper: planted?.makeTamper?.() ?? null,
  })
  world.onNote = onNote
  onNote?.(formText(world.form))
  onNote?.(`faults: ${[...world.plan].map(([kind, everyMs]) => `${kind} every ${everyMs} ms`).join(', ')}`)
  const remove = planted?.install?.()
  const { violations, slotCount, writesAnswered, readsAnswered, strikeCount } = world.run()
  remove?.()
  const answered = `${slotCount} slots, ${writesAnswered} writes and ${readsAnswered} reads answered`
  const text = `${answered}; ${formText(world.form)}`
  return { violations, slotCount, kinds: formKinds(world.form), faultKinds: [...world.plan.keys()], strikeCount, text }
}

function coreParts(plant: Plant | null): CoreParts | null {
  return plant !== null && plant in CORE_PLANTS ? CORE_PLANTS[plant as CorePlant]() : null
}

function serverPlant(plant: Plant | null): ServerPlant | null {
  return plant !== null && plant in SERVER_PLANTS ? SERVER_PLANTS[plant as ServerPlantName] : null
}

function serverParts(parts: CoreParts): Parts {
  return {
    makeAcceptor: (recovered, isVoting) => parts.makeAcceptor(recovered, isVoting),
    makeLearner: (chosenSlot) => parts.makeLearner(chosenSlot),
    quorum: (configured, members) => parts.quorum(configured, members),
  }
}
