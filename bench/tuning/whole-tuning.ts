/**
 * Checks the result of whole tunings on the synthetic surfaces: `npm run bench -- whole-tuning --seeds 20 --budget 48`.
 *
 * Four knobs of the start are far from their defaults. Without noise, the result must not be clearly worse than a configuration that a trial
 * has measured, and its values must be defaults or round.
 */
import { parseArgs } from 'node:util'

import { Prng } from '../../src/base/kernel/prng.ts'
import { parseObjective } from '../../src/tools/recommend/facts/objective.ts'
import { madeSettings } from '../../src/tools/recommend/race/race-result.ts'
import { runRace } from '../../src/tools/recommend/run/run-race.ts'
import type { Point } from '../../src/tools/recommend/search/coded-space.ts'
import {
  changedKeys,
  ConfigurationSpace,
  type Configuration,
} from '../../src/tools/recommend/space/configuration-space.ts'
import { decodeText, rangeOf } from '../../src/tools/recommend/space/knob-range.ts'
import type { SearchDimension } from '../../src/tools/recommend/space/search-space.ts'
import { configurationWith } from '../../src/tools/recommend/trials/configured-plan.ts'
import { TrialLog } from '../../src/tools/recommend/trials/trial-log.ts'
import { SURFACES } from './surfaces/families.ts'
import { measured, type Surface } from './surfaces/surface.ts'

/** A result is clearly worse below this share of the best measured configuration. */
const CLEARLY_WORSE = 0.8
const PLANTED = 4
/** A planted value costs between a factor of 1.3 and 3. */
const LOSS_LOG = { least: Math.log(1.3), most: Math.log(3) } as const
/** The loss ends at this coordinate. The defaults of the surfaces are above it. */
const HARMLESS_FROM = 0.3

interface Tuned {
  readonly seed: number
  /** The result as a share of the best measured configuration, both without noise. */
  readonly share: number
  /** The same share in the noisy trials, which is all that the search knows. NaN if the result had no trial. */
  readonly seenShare: number
  readonly chosen: readonly string[]
}

const { values } = parseArgs({
  args: process.argv.slice(2),
  options: {
    seeds: { type: 'string', default: '20' },
    'first-seed': { type: 'string', default: '1' },
    budget: { type: 'string', default: '48' },
    surfaces: { type: 'string', default: Object.keys(SURFACES).join(',') },
  },
})

console.log(`${values.seeds} seeds, budget of ${values.budget} trials`)
for (const name of values.surfaces.split(',')) {
  const family = SURFACES[name]?.family
  if (family === undefined) throw new Error(`unknown surface "${name}"`)
  const results: Tuned[] = []
  for (let index = 0; index < Number(values.seeds); index++) {
    const seed = Number(values['first-seed']) + index
    const prng = new Prng(seed).fork(name)
    results.push(await tunedOn(family(prng.fork('surface')), seed, prng))
  }
  const shares = results.map(({ share }) => share)
  const worse = results.filter(({ share }) => share < CLEARLY_WORSE)
  const chosen = results.flatMap((result) => result.chosen)
  const count = (kind: string): number => chosen.filter((each) => each === kind).length
  console.log(
    `${name.padEnd(12)} clearly worse ${worse.length} of ${results.length}, worst ${Math.min(...shares).toFixed(2)} of the best measured; ` +
      `values: ${count('default')} defaults, ${count('round')} round, ${count('two digits')} with two digits, ${count('other')} others`,
  )
  for (const { seed, share, seenShare } of worse)
    console.log(`  seed ${seed}: ${share.toFixed(2)} without noise, ${seenShare.toFixed(2)} in the trials`)
}

async function tunedOn(surface: Surface, seed: number, prng: Prng): Promise<Tuned> {
  const numbers = surface.dimensions.flatMap(({ kind }, at) => (kind === 'number' ? [at] : []))
  const planted = new Map(
    prng
      .shuffle(numbers)
      .slice(0, PLANTED)
      .map((at) => [at, LOSS_LOG.least + (LOSS_LOG.most - LOSS_LOG.least) * prng.float()]),
  )
  const lossAt = (point: Point): number =>
    [...planted].reduce((sum, [at, loss]) => sum + loss * Math.max(0, 1 - (point[at] ?? 0) / HARMLESS_FROM), 0)
  const dimensions = surface.dimensions.map((_, at) => dimensionOf(surface, at, planted.has(at)))
  const space = new ConfigurationSpace({ dimensions, choices: [], pinned: [], left: [] })
  const noise = prng.fork('noise')
  const log = new TrialLog({
    run: ({ configuration, fraction }) => {
      const point = space.pointOf(configuration)
      const metrics = { 'all.opsPerSecond': Math.exp(measured(surface, point, fraction, noise) - lossAt(point)) }
      return Promise.resolve({ outcome: { kind: 'measured', metrics, steady: true }, startedAt: '', tookMs: 1 })
    },
  })
  const race = await runRace({
    plan: null,
    space,
    objective: parseObjective('throughput'),
    budget: { kind: 'trials', count: Number(values.budget) },
    seed,
    proposals: [space.fallbacks],
    fixedCost: 0.3,
    log,
  })
  const recommended = configurationWith(space.start, madeSettings(race))
  const truth = (point: Point): number => surface.value(point) * Math.exp(-lossAt(point))
  const best = log.records
    .map(({ configuration }) => configuration)
    .reduce((one, other) => (truth(space.pointOf(other)) > truth(space.pointOf(one)) ? other : one))
  const chosen = changedKeys(space.start, recommended).map((key) => {
    const text = recommended.get(key) ?? ''
    if (text === space.fallbacks.get(key)) return 'default'
    if (/^[1-9]0*$|^[a-z]$/.test(text)) return 'round'
    return /^[1-9]{2}0*$/.test(text) ? 'two digits' : 'other'
  })
  const share = truth(space.pointOf(recommended)) / truth(space.pointOf(best))
  return { seed, share, seenShare: seenValue(log, recommended) / seenValue(log, best), chosen }
}

/** The geometric mean of its trials. */
function seenValue({ records }: TrialLog, configuration: Configuration): number {
  const logs = records.flatMap(({ configuration: tried, outcome }) =>
    outcome.kind === 'measured' && changedKeys(tried, configuration).length === 0
      ? [Math.log(outcome.metrics['all.opsPerSecond'] ?? NaN)]
      : [],
  )
  return Math.exp(logs.reduce((sum, value) => sum + value, 0) / logs.length)
}

/** The start of the surface is the default. */
function dimensionOf(surface: Surface, at: number, isPlanted: boolean): SearchDimension {
  const coded = surface.dimensions[at]
  const key = `knob${at}`
  const values =
    coded?.kind === 'category'
      ? ({ kind: 'words', words: [...'abcdef'].slice(0, coded.count) } as const)
      : ({ kind: 'whole', scale: 'log', low: 1_000, high: 1_000_000 } as const)
  const range = rangeOf(values, 1, [])
  const fallback = decodeText(range, surface.start[at] ?? 0)
  const knob = { key, tier: 'usual', affects: [], range: values, trades: '' } as const
  return { key, knob, range, start: isPlanted ? decodeText(range, 0) : fallback, fallback, because: '' }
}
