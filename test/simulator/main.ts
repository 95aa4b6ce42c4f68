/**
 * `npm run sim` runs simulated worlds, each from a seed.
 *
 * npm run sim -- --seed 8417 repeats one world
 * npm run sim -- --seeds 1000 1,000 worlds; the first seed is random
 *
 * It prints its options first. For each failed world it prints the command that repeats it, and one for the smallest
 * world that fails in the same way.
 */
import { fork } from 'node:child_process'
import { availableParallelism } from 'node:os'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import { FAULT_KINDS } from './world/faults.ts'
import { FORM_KINDS, type FormKind } from './world/form.ts'
import { testSeed } from '../support/test-seed.ts'
import { shrink } from './shrink.ts'
import { PLANTS, replayCommand, runSeed, worldOfSeed, type Plant, type SeedRun, type WorldKind } from './seed-run.ts'

const USAGE = `npm run sim -- [options]
  --seed N        the (first) seed; default: random
  --seeds COUNT   how many; default 1
  --world KIND    server (real servers and clients) or core (the consensus core alone); default: by the seed
  --replicas N    3 or 5; default: by the seed
  --faults LIST   swarm, none, or some of ${FAULT_KINDS.join(',')}
  --form KIND     ${FORM_KINDS.join(', ')}: what the ensemble is, whatever else is drawn
  --settings WHAT drawn (lines of zoo.cfg, too) or plain; default: drawn
  --storm MS      virtual milliseconds with faults
  --without LIST  faults that do not happen, although the seed draws them
  --strikes N     number of faults that happen
  --clients N     1 to 4; default 4
  --plant BUG     one of ${Object.keys(PLANTS).join(', ')}
  --jobs N        processes; default: one for each processor
  --trace         prints what happens in the world`

interface Report {
  readonly run: SeedRun
  /** The smallest world that fails like this one; null if it was not searched for. */
  readonly smallest: SeedRun | null
  readonly violations: readonly string[]
  readonly slotCount: number
  readonly kinds: readonly FormKind[]
  readonly text: string
}

function main(): void {
  const { values } = parseArgs({
    options: {
      seed: { type: 'string' },
      seeds: { type: 'string', default: '1' },
      world: { type: 'string' },
      replicas: { type: 'string' },
      faults: { type: 'string', default: 'swarm' },
      form: { type: 'string' },
      settings: { type: 'string', default: 'drawn' },
      storm: { type: 'string' },
      without: { type: 'string' },
      strikes: { type: 'string' },
      clients: { type: 'string' },
      plant: { type: 'string' },
      jobs: { type: 'string' },
      /** For child processes: distance between two seeds. */
      stride: { type: 'string' },
      trace: { type: 'boolean', default: false },
      help: { type: 'boolean', default: false },
    },
  })
  if (values.help) return console.log(USAGE)
  const first = values.seed === undefined ? testSeed('random') : whole('--seed', values.seed)
  const count = whole('--seeds', values.seeds)
  // Most forms need whole servers.
  const worldFor = (seed: number): WorldKind => (values.form === undefined ? worldOfSeed(seed).world : 'server')
  const runOf = (seed: number): SeedRun => ({
    seed,
    world: values.world === undefined ? worldFor(seed) : oneOf('--world', values.world, WORLDS),
    replicas: values.replicas === undefined ? worldOfSeed(seed).replicas : replicasOf(values.replicas),
    faults: values.faults,
    plant: values.plant === undefined ? null : oneOf('--plant', values.plant, Object.keys(PLANTS) as Plant[]),
    form: values.form === undefined ? null : oneOf('--form', values.form, FORM_KINDS),
    settings: oneOf('--settings', values.settings, ['drawn', 'plain'] as const),
    stormMs: values.storm === undefined ? null : whole('--storm', values.storm),
    ...(values.without === undefined ? {} : { without: values.without.split(',') }),
    ...(values.strikes === undefined ? {} : { strikesMax: whole('--strikes', values.strikes) }),
    ...(values.clients === undefined ? {} : { clientCount: whole('--clients', values.clients) }),
  })
  const stride = values.stride === undefined ? null : whole('--stride', values.stride)
  if (stride !== null) return runAll(runOf, first, count, stride, (report) => process.send?.(report))

  const jobs = Math.min(count, values.jobs === undefined ? availableParallelism() : whole('--jobs', values.jobs))
  const last = first + count - 1
  console.log(`seeds ${first} to ${last}, faults ${values.faults}, plant ${values.plant ?? 'none'}, ${jobs} processes`)
  const summary = new Summary(count)
  if (jobs === 1) {
    const trace = values.trace ? (text: string): void => console.log(text) : null
    runAll(runOf, first, count, 1, (report) => summary.add(report), trace)
    return summary.print()
  }
  shareOut(jobs, first, count, summary)
}

/** Worlds allocate much and keep little. With more space, garbage collections are fewer. */
const YOUNG_GENERATION = '--max-semi-space-size=64'
/** Number of failed worlds for which a process searches a smaller one. Many failures usually have one cause. */
const SHRUNK_MAX = 3

const WORLDS: readonly WorldKind[] = ['server', 'core']

function runAll(
  runOf: (seed: number) => SeedRun,
  first: number,
  count: number,
  stride: number,
  onReport: (report: Report) => void,
  trace: ((text: string) => void) | null = null,
): void {
  let shrunkCount = 0
  for (let seed = first; seed < first + count; seed += stride) {
    const run = runOf(seed)
    const outcome = runSeed(run, trace)
    const isShrunk = outcome.violations.length > 0 && trace === null && shrunkCount++ < SHRUNK_MAX
    onReport({ run, smallest: isShrunk ? shrink(run, outcome) : null, ...outcome })
  }
}

/** The seeds are distributed in turn, so that each process gets the same share of each kind of world. */
function shareOut(jobs: number, first: number, count: number, summary: Summary): void {
  let running = jobs
  for (let job = 0; job < jobs; job++) {
    const words = process.argv.slice(2).filter((_word, index, all) => !isSeedWord(all, index))
    const share = [`--seed=${first + job}`, `--seeds=${count - job}`, `--stride=${jobs}`]
    const child = fork(fileURLToPath(import.meta.url), [...words, ...share], {
      execArgv: [...process.execArgv, YOUNG_GENERATION],
    })
    child.on('message', (report: Report) => summary.add(report))
    child.on('exit', (code) => {
      if (code !== 0) summary.lose()
      running--
      if (running === 0) summary.print()
    })
  }
}

function isSeedWord(words: readonly string[], index: number): boolean {
  const isOurs = (word: string | undefined): boolean => /^--seeds?(=|$)/.test(word ?? '')
  const before = words[index - 1]
  return isOurs(words[index]) || (isOurs(before) && !(before ?? '').includes('='))
}

class Summary {
  readonly #count: number
  readonly #startMs = performance.now()
  #done = 0
  #slots = 0
  /** Number of worlds of each kind. */
  readonly #kinds = new Map<FormKind, number>()
  #failed = 0
  #lost = 0

  constructor(count: number) {
    this.#count = count
  }

  add(report: Report): void {
    this.#done++
    this.#slots += report.slotCount
    for (const kind of report.kinds) this.#kinds.set(kind, (this.#kinds.get(kind) ?? 0) + 1)
    if (report.violations.length > 0) {
      this.#failed++
      console.log(`FAILED ${report.violations[0]}\n  replay: ${replayCommand(report.run)}\n  ${report.text}`)
      if (report.smallest !== null) console.log(`  smallest: ${replayCommand(report.smallest)} --trace`)
    } else if (this.#count === 1) console.log(`${report.text}: no violations`)
    else if (this.#done % 100 === 0) console.log(`${this.#done} of ${this.#count} after ${this.#seconds()} s`)
  }

  /** Counts a process that ended with an error. */
  lose(): void {
    this.#lost++
  }

  print(): void {
    const missing = this.#count - this.#done
    console.log(
      `${this.#done} worlds, ${this.#slots} slots, ${this.#failed} failed, ${missing} missing, ${this.#seconds()} s`,
    )
    if (this.#kinds.size > 0) {
      const kinds = FORM_KINDS.map((kind) => `${kind} ${this.#kinds.get(kind) ?? 0}`)
      console.log(`by kind: ${kinds.join(', ')}`)
    }
    if (this.#failed + this.#lost + missing > 0) process.exitCode = 1
  }

  #seconds(): string {
    return ((performance.now() - this.#startMs) / 1_000).toFixed(1)
  }
}

function whole(flag: string, text: string): number {
  if (/^\d+$/.test(text)) return Number(text)
  console.error(`${flag} must be a whole number, got "${text}"\n\n${USAGE}`)
  process.exit(2)
}

function oneOf<T extends string>(flag: string, text: string, known: readonly T[]): T {
  const found = known.find((word) => word === text)
  if (found !== undefined) return found
  console.error(`${flag} must be one of ${known.join(', ')}, got "${text}"\n\n${USAGE}`)
  process.exit(2)
}

function replicasOf(text: string): 3 | 5 {
  return oneOf('--replicas', text, ['3', '5']) === '3' ? 3 : 5
}

main()
