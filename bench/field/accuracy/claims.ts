import { join } from 'node:path'
import { rmSync } from 'node:fs'
import type { Case } from '../case.ts'
import { DAY_SECONDS } from '../site/numbers.ts'
import { progress } from '../site/waiting.ts'
import { outputOf } from '../zktune.ts'

/** A figure of zktune. */
export interface Claim {
  /** From the counters; absent if zktune only measures this figure. */
  readonly calculated?: number | null
  /** On the test servers. */
  readonly measured: number | null
  readonly warnings: readonly { readonly part: string; readonly helps: string | null }[]
}

type Claims = Readonly<Record<'log' | 'sent' | 'notifications' | 'heap' | 'wait' | 'cpu', Claim>>

interface CopyFigure {
  readonly production: number | null
  readonly copy: number | null
  readonly verdict: string | null
  readonly helps: string | null
}

interface Cost {
  readonly metric: string
  readonly value: number | null
  readonly clients?: { readonly isTimeoutAssumed: boolean }
}

/** The fields of `bench --json` that count here. */
interface Bench {
  readonly copy: { readonly speed: number | null; readonly figures: Readonly<Record<string, CopyFigure>> }
  readonly boots: readonly { readonly costs?: readonly Cost[] }[]
}

/** The parts of the copy on which a figure depends. */
const STATE = ['logBytesPerSecond', 'znodes', 'dataBytes', 'watches', 'connections']
const REQUESTS = [
  'readsPerSecond',
  'writesPerSecond',
  'changesPerWrite',
  'logBytesPerSecond',
  'sentBytesPerSecond',
  'notificationsPerSecond',
]

/** Gives zktune the readings in the subfolders `usual` and `high`. */
export async function claimsOf({ folder, home }: Case): Promise<Claims> {
  const run = async <Result>(name: string, words: readonly string[]): Promise<Result> => {
    progress(`zktune ${name}`)
    return JSON.parse(await outputOf(folder, name, [...words, '--json'])) as Result
  }
  rmSync(join(folder, 'quick'), { recursive: true, force: true })
  const quick = await run<{ liveHeapBytes: number | null }>('quick', [
    'recommend',
    'zoo.cfg',
    '--quick',
    '--from',
    'usual',
    '--output',
    'quick',
  ])
  const bench = ['bench', 'zoo.cfg', '--engine', 'apache', '--zookeeper-home', home, '--no-costs']
  // A threshold makes bench measure that cost.
  const costs = ['--threshold', 'heap.live<100GiB', '--threshold', 'wait.hang<1000s']
  const usual = await run<Bench>('bench-usual', [...bench, '--from', 'usual', ...costs])
  const high = await run<Bench>('bench-high', [...bench, '--from', 'high'])

  const cost = (name: string): Cost | undefined => usual.boots[0]?.costs?.find(({ metric }) => metric === name)
  const assumed =
    cost('wait.hang')?.clients?.isTimeoutAssumed === true ? [{ part: 'session timeout', helps: 'cons' }] : []
  return {
    log: rateOf(usual, 'logBytesPerSecond', DAY_SECONDS),
    sent: rateOf(usual, 'sentBytesPerSecond', 1),
    notifications: rateOf(usual, 'notificationsPerSecond', 1),
    heap: {
      calculated: quick.liveHeapBytes,
      measured: cost('heap.live')?.value ?? null,
      warnings: warningsOf(usual, STATE),
    },
    wait: { measured: cost('wait.hang')?.value ?? null, warnings: [...assumed, ...warningsOf(usual, STATE)] },
    cpu: { measured: high.copy.figures['cpuUsPerRequest']?.copy ?? null, warnings: warningsOf(high, REQUESTS) },
  }
}

function rateOf(bench: Bench, part: string, seconds: number): Claim {
  const { production = null, copy = null } = bench.copy.figures[part] ?? {}
  return {
    calculated: production === null ? null : production * seconds,
    // zktune runs a very small load faster than production does.
    measured: copy === null ? null : (copy * seconds) / (bench.copy.speed ?? 1),
    warnings: warningsOf(bench, [part]),
  }
}

function warningsOf({ copy }: Bench, parts: readonly string[]): Claim['warnings'] {
  return Object.entries(copy.figures)
    .filter(([part, { verdict }]) => parts.includes(part) && verdict !== 'matches')
    .map(([part, { helps }]) => ({ part, helps }))
}
