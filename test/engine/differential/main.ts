/**
 * `npm run differential` sends random sequences of operations to Apache ZooKeeper and to the built-in engine, and
 * compares the replies.
 *
 * npm run differential -- --seeds 5000 5,000 sequences; the first seed is random
 * npm run differential -- --seed 8417 repeats one sequence
 * npm run differential -- --seed 8417 --trace also prints both transcripts
 *
 * A sequence with a difference is shortened, then printed with both transcripts and the command that repeats it.
 */
import { parseArgs } from 'node:util'
import { testSeed } from '../../support/test-seed.ts'
import { transcriptText } from './compare.ts'
import { Coverage } from './coverage.ts'
import { sequenceOf } from './generate.ts'
import { withoutChangesOf39 } from './later-release.ts'
import { reportOf } from './report.ts'
import { Bench, runAll, type Outcome } from './run.ts'
import type { Sequence } from './sequence.ts'
import { withParts } from './shrink.ts'
import { startApacheTarget, startOwnTarget } from './targets.ts'

const USAGE = `npm run differential -- [options]
  --seed N        the (first) seed; default: random
  --seeds COUNT   how many; default 1
  --servers N     1 (default) or 3, of each kind
  --release V      Apache release, for example 3.9.6; default 3.8.0 as installed by Debian
  --keep PARTS    of the sequence these steps and requests only, as a report names them
  --width N       sequences under way at once; default 8
  --failures N    stop after so many differences; default 3
  --trace         print both transcripts
  --coverage      print how often each operation had which outcome`

async function main(): Promise<void> {
  const { values } = parseArgs({
    options: {
      seed: { type: 'string' },
      seeds: { type: 'string', default: '1' },
      servers: { type: 'string', default: '1' },
      release: { type: 'string' },
      keep: { type: 'string' },
      width: { type: 'string', default: '8' },
      failures: { type: 'string', default: '3' },
      trace: { type: 'boolean', default: false },
      coverage: { type: 'boolean', default: false },
      help: { type: 'boolean', default: false },
    },
  })
  if (values.help) return console.log(USAGE)
  const first = values.seed === undefined ? testSeed('random') : whole('--seed', values.seed)
  const count = whole('--seeds', values.seeds)
  const servers = whole('--servers', values.servers)
  const release = values.release ?? null
  const failuresMax = whole('--failures', values.failures)
  const sequences = Array.from({ length: count }, (_each, index): Sequence => {
    const drawn = sequenceOf(first + index, { servers })
    const sequence = release === null ? drawn : withoutChangesOf39(drawn)
    return values.keep === undefined ? sequence : withParts(sequence, values.keep.split(','))
  })
  console.log(`seeds ${first} to ${first + count - 1}, servers ${servers}`)

  await using reference = await startApacheTarget(servers, release)
  await using ours = await startOwnTarget(servers)
  const targets = { reference, ours }
  const coverage = new Coverage()
  const different: Outcome[] = []
  const startMs = performance.now()
  const seconds = (): number => (performance.now() - startMs) / 1_000
  let done = 0
  await runAll(targets, sequences, {
    width: Math.min(count, whole('--width', values.width)),
    onOutcome: (outcome) => {
      done++
      coverage.add(outcome.reference)
      if (values.trace) printTranscripts(outcome)
      if (outcome.difference !== null) different.push(outcome)
      if (done % 500 === 0) console.log(`${done} of ${count} after ${seconds().toFixed(1)} s`)
    },
    isEnough: () => different.length >= failuresMax,
  })
  const rate = (done / seconds()).toFixed(1)
  console.log(`${done} sequences in ${seconds().toFixed(1)} s (${rate}/s), ${different.length} different`)
  if (values.coverage) console.log(coverage.text())
  await using bench = await Bench.open(reference, ours)
  for (const outcome of different) console.log(await reportOf(outcome, bench, servers, release))
  if (different.length > 0) process.exitCode = 1
}

function printTranscripts(outcome: Outcome): void {
  console.log(`seed ${outcome.sequence.seed}, Apache ZooKeeper:`)
  console.log(transcriptText(outcome.reference, outcome.difference))
  console.log(`seed ${outcome.sequence.seed}, zktune:`)
  console.log(transcriptText(outcome.ours, outcome.difference))
}

function whole(flag: string, text: string): number {
  if (/^\d+$/.test(text)) return Number(text)
  console.error(`${flag} must be a whole number, got "${text}"\n\n${USAGE}`)
  process.exit(2)
}

await main()
