/**
 * Records the noise between equal sides: `node bench/judge/record.ts NAME FILE [RUNS]`. Each run is a real comparison that stays on its
 * first servers. The file gets the new runs in addition to those that it has.
 */
import { existsSync, readFileSync, writeFileSync } from 'node:fs'

import type { CompareFlags } from '../../src/library/call/options.ts'
import { planComparison } from '../../src/library/compare/compare-request.ts'
import { runCompare } from '../../src/tools/compare/run-compare.ts'
import { CALLER } from './caller.ts'
import type { EnsembleRecording, RecordedRun } from './recordings.ts'

const times = (count: number, name: string): readonly string[] => Array.from({ length: count }, () => name)
const APACHE = { engine: 'apache', zookeeperVersion: '3.9.7' }
const TREE = { tree: '100000x200B' }
/** Without a snapshot cycle, which takes a minute. */
const SPEED = { metric: ['throughput', 'p50', 'p99'] }
const LATENCY = { metric: ['p50', 'p99'] }
const SHARES = ['small-cluster', ...times(3, 'medium-cluster')]

const COMPARISONS: Readonly<Record<string, readonly [readonly string[], CompareFlags]>> = {
  builtin: [times(4, 'small-cluster'), {}],
  apache: [times(3, 'small-cluster'), APACHE],
  'builtin-shares': [SHARES, {}],
  'builtin-tree': [times(4, 'small-cluster'), { ...TREE, ...SPEED }],
  'apache-tree': [times(4, 'small-cluster'), { ...APACHE, ...TREE, ...SPEED }],
  // About half of the peak on two cores. With the snapshots, that fills them.
  'builtin-busy': [times(4, 'small-cluster'), { ...TREE, ...LATENCY, rate: '14000' }],
  'apache-busy': [times(4, 'small-cluster'), { ...APACHE, ...TREE, ...LATENCY, rate: '4000' }],
}

const [name = '', file = '', runs = '1'] = process.argv.slice(2)
const [names, flags] = COMPARISONS[name] ?? []
if (names === undefined || flags === undefined)
  throw new RangeError(`Name one of ${Object.keys(COMPARISONS).join(', ')}, and a file.`)

for (let run = 0; run < Number(runs); run++) {
  const earlier = existsSync(file) ? (JSON.parse(readFileSync(file, 'utf8')) as EnsembleRecording).runs : []
  writeFileSync(
    file,
    `${JSON.stringify({ sides: names, flags, runs: [...earlier, await recordedRun(names, flags)] })}\n`,
  )
}

async function recordedRun(sides: readonly string[], given: CompareFlags): Promise<RecordedRun> {
  const { request } = await planComparison(sides, given, CALLER, [])
  const length = { kind: 'pairs', pairs: 5 } as const
  const { arms, trials } = await runCompare({ ...request, length, staysOnFirstServers: true })
  const equal = arms.filter((arm) => arm.name === sides.at(-1))
  const hasAll = (block: number): boolean =>
    equal.every(({ label }) => trials.some((trial) => trial.arm === label && trial.block === block))
  const blocks = [...new Set(trials.flatMap(({ block }) => block || []))].filter(hasAll)
  const seriesOf = (read: (trial: (typeof trials)[number]) => number | undefined): readonly (readonly number[])[] =>
    equal.map(({ label }) =>
      blocks
        .flatMap((block) => trials.filter((trial) => trial.arm === label && trial.block === block))
        .map((trial) => Number((read(trial) ?? 0).toPrecision(4))),
    )
  const metrics = [
    'all.opsPerSecond',
    'read.opsPerSecond',
    'write.opsPerSecond',
    'read.p50',
    'write.p50',
    'all.p50',
    'all.p99',
  ]
  const all = metrics.map((metric) => [metric, seriesOf((trial) => trial.metrics[metric])] as const)
  const freeShare = ['freeShare', seriesOf((trial) => trial.freeShare)] as const
  return Object.fromEntries([...all, freeShare].filter(([, series]) => series.flat().some(Boolean)))
}
