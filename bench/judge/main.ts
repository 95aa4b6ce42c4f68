/** Checks the rule for a verdict on recorded noise: `npm run bench -- judge [--runs 1000]`. */
import { parseArgs } from 'node:util'

import { simulatePrices } from './prices.ts'
import {
  CHOSEN,
  constantsOf,
  HELD_OUT,
  noiseOf,
  RECORDINGS,
  THROUGHPUT,
  withCorrection,
  type EnsembleRecording,
} from './recordings.ts'
import { ofEnsembles, ofTrials, sidesOf, simulate, type Scenario } from './simulation.ts'

const { values } = parseArgs({ args: process.argv.slice(2), options: { runs: { type: 'string', default: '1000' } } })
const runs = Number(values.runs)
const percent = (share: number): string => `${(100 * share).toFixed(1)} %`
const hasPeak = ([, { flags }]: readonly [string, EnsembleRecording]): boolean => flags.rate === undefined

console.log('The constants, and the noise of the throughput without its correction')
for (const [name, recording] of CHOSEN) console.log(`  ${name}: ${JSON.stringify(constantsOf(recording))}`)
for (const [name, { runs: all }] of [...CHOSEN, ...HELD_OUT].filter(hasPeak)) {
  const [plain, corrected] = [all, all.map(withCorrection)].map((own) => percent(noiseOf(own, [THROUGHPUT]).ofPair))
  console.log(`  ${name}: ${plain} as measured, ${corrected} corrected`)
}

console.log(`Wrong verdicts in ${runs} comparisons: two sides, six sides, and both at twice the noise`)
for (const [title, recordings] of [
  ['chosen', CHOSEN],
  ['held out', HELD_OUT],
] as const) {
  for (const [name, recording] of recordings) {
    const shares: string[] = []
    for (const loudness of [1, 2])
      for (const count of [2, 6])
        shares.push(await wrong({ ...sidesOf(recording, count), noise: ofEnsembles(recording), loudness }))
    console.log(`  ${title} ${name}: ${shares.join(', ')}`)
  }
}

console.log('The same with new servers for each pair: --fail-on, and --pairs 3')
for (const [name, recording] of RECORDINGS) {
  const flags = { metric: Object.keys(recording).filter((metric) => metric.startsWith('all.')) }
  if (flags.metric.length === 0) continue
  const noise = ofTrials(recording)
  console.log(
    `  ${name}: ${await wrong({ noise, flags: { ...flags, failOn: 'worse' } })}, ${await wrong({ noise, flags: { ...flags, pairs: '3' } })}`,
  )
}

console.log('Confirmed differences, and their pairs')
for (const [name, recording] of [...CHOSEN].filter(hasPeak)) {
  for (const [metric, ratio] of [
    [THROUGHPUT, 1.5],
    [THROUGHPUT, 0.8],
    [THROUGHPUT, 0.9],
    ['write.p50', 1.25],
  ] as const) {
    const texts: string[] = []
    for (const count of [2, 6]) {
      const { found, meanPairs } = await simulate(
        { ...sidesOf(recording, count), noise: ofEnsembles(recording), effects: { [metric]: ratio } },
        runs / 5,
      )
      texts.push(`${count} sides ${percent(found)} in ${meanPairs.toFixed(1)}`)
    }
    console.log(`  ${name}, ${metric} times ${ratio}: ${texts.join('; ')}`)
  }
}

console.log('Costs of recommend')
console.log(`  a hang of +30 % is named in ${percent(simulatePrices(1.3, runs).hangNamed)}`)
console.log(`  a harmless change has a cost in ${percent(simulatePrices(1, runs).priced)}`)

async function wrong(scenario: Scenario): Promise<string> {
  return percent((await simulate(scenario, runs)).wrong)
}
