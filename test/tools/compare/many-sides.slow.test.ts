/** Comparisons of more than two sides, on simulated servers that stay as they are asked to. */
import { describe, expect, test } from 'vitest'
import { CALLER } from '../../../bench/judge/caller.ts'
import { Prng } from '../../../src/base/kernel/prng.ts'
import { ZktuneError } from '../../../src/base/kernel/errors.ts'
import { comparisonForms } from '../../../src/cli/compare/comparison-text.ts'
import type { TrialOptions } from '../../../src/harness/trial/trial.ts'
import type { TrialServers } from '../../../src/harness/trial/trial-servers.ts'
import type { CompareFlags } from '../../../src/library/call/options.ts'
import { CompareProgress } from '../../../src/library/compare/compare-progress.ts'
import { planComparison } from '../../../src/library/compare/compare-request.ts'
import type { RunPlan } from '../../../src/plan/model/plan.ts'
import { compareText } from '../../../src/report/compare/compare-screen.ts'
import { comparedSides } from '../../../src/report/compare/sides/compared-sides.ts'
import { judgeMetrics } from '../../../src/tools/compare/compare-judge.ts'
import { usualMetrics } from '../../../src/tools/compare/compared-metric.ts'
import { sidesAnswer, sidesHeadline } from '../../../src/report/compare/sides/sides-answer.ts'
import { sidesPart } from '../../../src/report/compare/sides/sides-part.ts'
import { terminalText } from '../../../src/report/document/terminal.ts'
import type { TrialRecord } from '../../../src/tools/compare/compare-result.ts'
import { runCompare } from '../../../src/tools/compare/run-compare.ts'
import { normal } from '../../base/stats/simulated-boots.ts'
import { faultsOf } from '../../cli/schema/published-schema.ts'
import { failed } from '../../harness/trial/simulated-trial.ts'
import { trialOf } from './simulated-machine.ts'

const FIVE = ['small-cluster', 'medium-cluster', 'tls-client', 'sasl-client', 'batched-sync']
const OPS = 'all.opsPerSecond'
/** By the name of a side: the factors of its peak and of its write p50. */
const TRUTH: Record<string, [number, number]> = {
  'medium-cluster': [0.7, 1.6],
  'tls-client': [0.6, 1],
  'batched-sync': [1, 4],
  volatile: [2, 0.4],
  'digest-acl': [0.83, 1],
}

interface Scenario {
  flags?: CompareFlags
  memoryGiB?: number
  noise?: number
  /** Changes a trial, or throws. */
  during?: (name: string, call: number) => 'fail' | void
  signal?: AbortSignal
}

async function compared(typed: string[], { flags, memoryGiB = 64, noise = 0.02, during, signal }: Scenario = {}) {
  const { request, skipped } = await planComparison(typed, { seed: '1', ...flags }, CALLER, [])
  const prng = new Prng(1)
  const running = new Set<string>()
  const calls: { name: string; servers: string; plan: RunPlan; options: TrialOptions }[] = []
  const notes: string[] = []
  let renewals = 0
  const keepOnly = (labels: readonly string[]) => {
    for (const label of running) if (!labels.includes(label)) running.delete(label)
    return Promise.resolve()
  }
  const servers: TrialServers = {
    kind: request.servers ?? 'new',
    running: () => [...running],
    keepOnly,
    renew: () => keepOnly([]).then(() => void renewals++),
    problems: [],
    [Symbol.asyncDispose]: () => keepOnly([]),
    run: async ({ name: label, isKept }, plan, options) => {
      const name = request.arms.find((arm) => label.startsWith(arm.label))?.name ?? ''
      calls.push({ name, servers: label, plan, options })
      if (isKept) running.add(label)
      else await keepOnly([])
      if (during?.(name, calls.length) === 'fail') return failed('did-not-boot', 'server 1: it exited')
      const [peak, write] = TRUTH[name] ?? [1, 1]
      const noisy = (value: number) => value * Math.exp(noise * normal(prng))
      const speed = options.pacing?.cpuShare === undefined ? 40_000 : 8_000
      const metrics = { [OPS]: noisy(speed * peak), 'write.p50': noisy(1_000 * write), 'read.p50': noisy(200) }
      return { ...trialOf(plan, options, {}, prng), metrics }
    },
  }
  const progress = new CompareProgress({ ...CALLER.progress, note: (text) => void notes.push(text) }, request)
  const measured = await runCompare(
    { ...request, settingMetrics: [] },
    {
      servers,
      machine: { platform: 'linux', cores: 2, memoryBytes: memoryGiB * 2 ** 30 },
      onBlock: (block, trials, soFar) => progress.onBlock(block, trials, soFar),
      ...(signal && { signal }),
    },
  )
  const result = { ...measured, ...(skipped && { skipped }) }
  const screen = compareText(result, { hasColour: false, hasUnicode: true, columns: 80 })
  return { result, calls, notes, renewals, screen, text: screen.replaceAll(/\s+/g, ' ') }
}

describe('the method', () => {
  test('throttles only the larger ensemble and its own trials of the baseline', async () => {
    const { calls, result } = await compared(FIVE)
    const throttled = new Set(calls.flatMap(({ name, options }) => (options.pacing?.cpuShare ? name : [])))
    expect(throttled).toEqual(new Set(['small-cluster', 'medium-cluster']))
    expect(result.comparisons.map(({ figures }) => figures[0]?.basis?.kind)).toEqual([
      'cpu-shares',
      ...Array<string>(3).fill('capacity'),
    ])
    expect(result.comparisons[1]?.figures[0]?.baseline).toBeGreaterThan(35_000)
    expect(faultsOf(JSON.parse(JSON.stringify(result)), 'CompareResult')).toEqual([])
  })

  test('fills every row before any side gets its second pair', async () => {
    const { result } = await compared(FIVE)
    const order = result.trials.flatMap(({ arm, block }) => (block > 0 && arm !== 'A' ? arm : []))
    expect(new Set(order.slice(0, 4)).size).toBe(4)
  })

  test('calibrates the baseline once in its JVMs, but gives each group built-in servers of equal age', async () => {
    const searches = async (...given: Parameters<typeof compared>) =>
      (await compared(...given)).calls.flatMap(({ servers, plan }) =>
        servers.startsWith('A') && plan.fullLoad?.kind === 'uncalibrated' ? servers : [],
      )
    expect(await searches(FIVE)).toEqual(['A', 'A-2'])
    const sides = ['durable', 'batched-sync', 'small-snapshots']
    expect(await searches(sides, { flags: { engine: 'apache' }, memoryGiB: 16 })).toEqual(['A'])
  })

  test('gives further pairs only to a side with a visible difference that is not confirmed', async () => {
    const pairs = (await compared([...FIVE, 'digest-acl'])).result.arms.map(({ measured }) => measured)
    expect([pairs[2], pairs[3], pairs[5]]).toEqual([3, 3, 8])
  })

  test('scales the latency of a side that was compared at another rate, and says so', async () => {
    const { result } = await compared(FIVE)
    const slower = (trial: TrialRecord): TrialRecord =>
      result.trials.some(({ arm, block }) => arm === 'B' && block === trial.block)
        ? { ...trial, metrics: { ...trial.metrics, 'write.p50': 10 * (trial.metrics['write.p50'] ?? 0) } }
        : trial
    const comparisons = result.comparisons.map((each) => (each.arm === 'B' ? { ...each, ratePerSecond: 288 } : each))
    const changed = { ...result, comparisons, trials: result.trials.map(slower) }
    const screen = compareText(changed, { hasColour: false, hasUnicode: true, columns: 80 })
    expect(screen).toMatch(/^medium-cluster +~[\d,]+ +1\.[56]\d ms/m)
    expect(screen.replaceAll('\n', ' ')).toContain('The latency of medium-cluster is scaled from 288 ops/s.')
  })

  test.each([[{}], [{ engine: 'apache' }]])(
    'lets each of eight sides take turns with the baseline: %j',
    async (flags) => {
      const { result } = await compared(Array<string>(8).fill('durable'), { flags, memoryGiB: 16 })
      const paired = result.trials.filter(({ block }) => block > 0)
      expect(paired.filter(({ sliceMs }) => sliceMs === undefined)).toEqual([])
      for (const { block } of paired) expect(paired.some((each) => each.block === block && each.arm === 'A')).toBe(true)
      expect(Math.min(...result.arms.map(({ measured }) => measured))).toBeGreaterThanOrEqual(3)
    },
  )

  test('reuses the JVMs of earlier sides, and starts new ones for the baseline too if a side needs its own', async () => {
    const scenario = { flags: { engine: 'apache' }, memoryGiB: 16 }
    const same = await compared(['durable', 'batched-sync', 'small-snapshots'], scenario)
    const other = await compared(['durable', 'batched-sync', 'tls-client'], scenario)
    expect([same.renewals, other.renewals]).toEqual([0, 1])
  })

  test('goes on without a side that does not start', async () => {
    const { result, text } = await compared(FIVE, { during: (name) => (name === 'sasl-client' ? 'fail' : undefined) })
    expect(result.comparisons.map(({ verdict }) => verdict)).toEqual(['worse', 'worse', 'failed', 'worse'])
    expect(text).toMatch(/sasl-client failed\..* sasl-client failed in 1 of 1 trial: server 1: it exited/)
  })
})

describe('the table', () => {
  test('answers for all sides first, and has a percentage only for a confirmed change', async () => {
    const { screen, text } = await compared(FIVE)
    expect(text).toMatch(
      /^Against small-cluster, batched-sync costs most \([34].?\d? times slower writes\), then tls-client \([34]\d % lower peak\) and medium-cluster \([56]\d % slower writes\); sasl-client is as fast \(within \d+ %\)\. Keep small-cluster/,
    )
    expect(screen).toMatch(/^tls-client +2[\d,]+ +[\d.]+ ms +[\d.]+ ms\n {2}encrypts clients +-[34]\d %$/m)
    expect(screen).toMatch(/^sasl-client .*\n {2}requires a login$/m)
    expect(screen.trimEnd().split('\n').length).toBeLessThanOrEqual(24)
  })

  test.each([[FIVE], [['small-cluster', 'medium-cluster', 'large-cluster']]])(
    'scales the estimate for more servers to the peak of the baseline, and marks it: %j',
    async (names) => {
      const { rows } = comparedSides((await compared(names)).result)
      const [baseline, larger] = rows.map(({ cells }) => cells.get(OPS))
      expect(baseline?.figure.value).toBeGreaterThan(36_000)
      expect((larger?.figure.value ?? 0) / (baseline?.figure.value ?? 1)).toBeCloseTo(0.7, 1)
      expect([baseline?.basis, larger?.basis]).toEqual([undefined, 'estimate'])
    },
  )

  test.each([
    [['storage'], {}, false],
    [['storage'], { costs: true }, true],
    [['durable', 'batched-sync'], {}, true],
  ])('with a tree, %j and %j measure snapshot cycles in their pairs: %s', async (names, flags, hasCycles) => {
    const { request } = await planComparison(names, { tree: '100000x200B', ...flags }, CALLER, [])
    const main = request.metrics.filter(({ isSecondary }) => !isSecondary).map(({ name }) => name)
    expect([main.includes('spike.perHour'), main.includes('write.p50')]).toEqual([hasCycles, !hasCycles])
  })

  test('never names a side that can lose writes as the one to take', async () => {
    const { text, result } = await compared(['storage'])
    expect(text).toMatch(/volatile has \d+ % faster writes but can lose writes;.* Keep durable/)
    expect(text + sidesHeadline(result)).not.toMatch(/take volatile|volatile gains|volatile has [^;]* than/)
  })

  test('calls no side as fast if the trials are too noisy for that', async () => {
    const { text, result } = await compared(['open', 'digest-acl', 'sasl-client'], { noise: 0.4 })
    expect(text).toMatch(/^Against open, the speed of digest-acl and sasl-client is still unclear\. 3 sides/)
    expect(sidesHeadline(result)).toContain('no confirmed gain')
  })

  test('names a loss that only its own interval shows as not confirmed, and keeps it out of the title', async () => {
    const { result } = await compared(['open', 'tls-client', 'sasl-client'])
    const comparisons = result.comparisons.map((each) => ({
      ...each,
      figures: each.figures.map((figure) => ({ ...figure, verdict: 'inconclusive' as const })),
    }))
    const open = { ...result, comparisons }
    expect(sidesAnswer(open)[0]).toMatch(/^Against open, tls-client may have \d+ % lower peak \(not confirmed\); sasl/)
    expect(sidesHeadline(open)).not.toContain('tls-client')
  })

  test('does not pick a side whose gain stands beside a large loss that is not confirmed', async () => {
    const { result } = await compared(['open', 'tls-client', 'sasl-client'])
    const withWrites = (ratio: number) => {
      const own: Record<string, object> = {
        [OPS]: { verdict: 'better', ratio: 1.5 },
        'write.p50': { verdict: 'inconclusive', ratio },
      }
      const comparisons = result.comparisons.map((each, at) =>
        at > 0 ? each : { ...each, figures: each.figures.map((figure) => ({ ...figure, ...own[figure.metric] })) },
      )
      return sidesAnswer({ ...result, comparisons }).join('. ')
    }
    expect(withWrites(1.6)).toMatch(/50 % higher peak but may have 60 % slower writes \(not confirmed\).* Keep open/)
    expect(withWrites(1.1)).toMatch(/take tls-client$/)
  })

  test('does not advise the baseline beside a gain that only its own interval shows', async () => {
    const { result } = await compared(['open', 'digest-acl', 'tls-client'])
    const gain = { verdict: 'inconclusive', ratio: 1.39, low: 1.15, high: 1.69 } as const
    const comparisons = result.comparisons.map((each, at) =>
      at > 0 ? each : { ...each, figures: each.figures.map((one) => (one.metric === OPS ? { ...one, ...gain } : one)) },
    )
    expect(sidesAnswer({ ...result, comparisons }).join('. ')).toMatch(
      /digest-acl may have 39 % higher peak \(not confirmed\)\. Before you choose, compare digest-acl alone with open$/,
    )
  })

  test('confirms no change that the sides of a later turn would take back', async () => {
    const { result } = await compared(['open', 'open', 'open', 'open', 'open'])
    const sides = { arms: result.arms, metrics: usualMetrics({ kind: 'closed' }), minEffect: 0.05 }
    const verdicts = Array.from({ length: 200 }, (_, step) => {
      const trials = result.trials.map((trial) => {
        const factor = trial.arm === 'B' ? 1 + step / 400 : 1
        return { ...trial, metrics: { [OPS]: factor * (trial.metrics[OPS] ?? 0) } }
      })
      const early = trials.filter(({ arm }) => arm === 'A' || arm === 'B')
      return [early, trials].map((own) => judgeMetrics(sides, own)[0]?.[0]?.verdict).join(' ')
    })
    expect(verdicts).toContain('better better')
    expect(verdicts).not.toContain('better inconclusive')
  })

  test('reports the size that differs most, even if the speed is unclear', async () => {
    const { result } = await compared(['open', 'digest-acl', 'sasl-client'], { noise: 0.4 })
    const withSizes = (gibs: readonly number[]) => {
      const costs = gibs.map((each, at) => ({
        arm: 'ABC'.charAt(at),
        problem: null,
        costs: [
          {
            metric: 'disk.writtenPerDay',
            unit: 'bytes',
            value: each * 2 ** 30,
            ratePerSecond: 1,
            problem: null,
          } as const,
        ],
      }))
      return sidesAnswer({ ...result, costs }).slice(1)
    }
    expect(withSizes([10, 11, 56])).toEqual([expect.stringMatching(/: 56 GiB with sasl-client, instead of 10 GiB$/)])
    expect(withSizes([10, 11, 9])).toEqual([])
  })

  test('says which side opens sessions several times slower', async () => {
    const { result } = await compared(['open', 'tls-client', 'sasl-client'])
    const securityCosts = [900, 100, 500].map((opensPerSecond, at) => ({
      arm: 'ABC'.charAt(at),
      opensPerSecond,
      returnMs: null,
      cpuUsPerOperation: null,
    }))
    const text = terminalText(sidesPart({ ...result, securityCosts }), {
      columns: 200,
      hasColour: false,
      hasUnicode: true,
    })
    expect(text.replaceAll('\n', ' ')).toContain(
      'New sessions open several times slower with tls-client (measured once).',
    )
  })

  test('is the same in Markdown, in CSV and on the page, which opens with one chart of all sides', async () => {
    const { result } = await compared(FIVE)
    const forms = comparisonForms(result)
    expect(forms['.md']()).toMatch(/^\| tls-client \| 2[\d,]+ \(\*\*-[34]\d %\*\*\) \|.*\| encrypts clients \|$/m)
    const [head, ...rows] = forms['.csv']().trim().split('\n')
    expect(head).toMatch(/^side,all\.opsPerSecond,all\.opsPerSecond_ratio,.*write\.p50_us,.*,buys_or_risks$/)
    expect(rows.map((row) => row.split(',')[0])).toEqual(FIVE)
    expect(rows[1]).toMatch(/,estimate,.*,worse,/)
    const page = forms['.html']()
    expect(/data-chart="([\w-]+)"/.exec(page.slice(page.indexOf('<main')))?.[1]).toBe('sides')
  })

  test('reaches a log row by row, and is printed after an interruption', async () => {
    const interrupt = new AbortController()
    const during = (name: string) => {
      if (name !== 'medium-cluster') return
      interrupt.abort(new ZktuneError('Interrupted', { where: 'zktune', what: 'interrupted', mend: 'Again.' }))
      interrupt.signal.throwIfAborted()
    }
    const { notes, screen, result } = await compared(FIVE, { during, signal: interrupt.signal })
    expect(notes.at(-1)).toMatch(/^Round 1, batched-sync: peak ops\/s [\d,]+, write p50 [34]\.\d+ ms, read p50/)
    expect(result.partial).toBe(true)
    expect(screen).toMatch(/^medium-cluster\n {2}not measured[^]*^tls-client +2/m)
  })
})

describe('a concern', () => {
  const namesOf = async (typed: string[], flags: CompareFlags = {}) =>
    (await planComparison(typed, flags, CALLER, [])).request.arms.map(({ name }) => name)

  test.each([
    ['cluster', 'small-cluster'],
    ['storage', 'durable'],
    ['Security', 'open'],
  ])('%s has its default %s as the baseline', async (concern, baseline) => {
    const names = await namesOf([concern])
    expect([names[0], names.length > 2]).toEqual([baseline, true])
  })

  test('spends no time on a profile that needs a tree or a second disk, and says so', async () => {
    const { text, calls } = await compared(['storage'])
    expect(new Set(calls.map(({ name }) => name))).toEqual(new Set(['durable', 'batched-sync', 'volatile']))
    expect(text).toMatch(/small-snapshots and compressed-snapshots have .* --tree .* split-log-device has .* --log-dir/)
    expect(await namesOf(['storage'], { tree: '1000x200B' })).toContain('compressed-snapshots')
  })

  test('adds each profile to a file that stands before it', async () => {
    const file = 'examples/defaults/zoo.cfg'
    expect(await namesOf([file, 'storage'], { engine: 'builtin' })).toEqual([
      file,
      `${file}+batched-sync`,
      `${file}+volatile`,
    ])
  })
})
