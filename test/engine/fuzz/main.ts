/**
 * `npm run fuzz` sends random and damaged input to a server that it starts on loopback, and to the readers of files. The
 * server must survive, an honest client beside it must notice nothing, and memory must not grow.
 *
 * npm run fuzz -- --inputs 1000000 is the long run; the first seed is random
 * npm run fuzz -- --target http --seed 8417 --inputs 1 repeats one case
 */
import { parseArgs } from 'node:util'
import { testSeed } from '../../support/test-seed.ts'
import { runFuzz } from './run-fuzz.ts'
import { TARGETS } from './targets.ts'

const USAGE = `npm run fuzz -- [options]
  --inputs COUNT  frames, requests and files; default 100000
  --seed N        seed of the first case; default: random
  --target NAME   only this kind: ${TARGETS.map(({ name }) => name).join(', ')}
  --width N       cases at once; default 8, or 1 with --inputs 1`

const GROWTH_BYTES_MAX = 32 * 1024 * 1024

async function main(): Promise<void> {
  const { values } = parseArgs({
    options: {
      inputs: { type: 'string', default: '100000' },
      seed: { type: 'string' },
      target: { type: 'string' },
      width: { type: 'string' },
      help: { type: 'boolean', default: false },
    },
  })
  if (values.help) return console.log(USAGE)
  const inputs = Number(values.inputs)
  const seed = values.seed === undefined ? testSeed('random') : Number(values.seed)
  console.log(`seed ${seed}, ${inputs} inputs`)
  const startMs = performance.now()
  const seconds = (): string => ((performance.now() - startMs) / 1_000).toFixed(1)
  let told = 0
  const result = await runFuzz({
    seed,
    inputs,
    target: values.target ?? null,
    width: Number(values.width ?? (inputs === 1 ? 1 : 8)),
    onProgress: (done) => {
      if (done < told + 50_000) return
      told = done
      console.log(`${done} after ${seconds()} s, ${Math.round(process.memoryUsage().rss / 2 ** 20)} MiB`)
    },
  })
  console.log(`${JSON.stringify(result)} in ${seconds()} s`)
  if (result.growthBytes <= GROWTH_BYTES_MAX) return
  console.log(`the heap grew by ${Math.round(result.growthBytes / 2 ** 20)} MiB in the second half of the run`)
  process.exitCode = 1
}

await main()
