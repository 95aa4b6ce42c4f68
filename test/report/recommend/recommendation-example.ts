import { recommendedRollout } from '../../../src/library/recommend/recommended-rollout.ts'
import type { Document } from '../../../src/report/document/document.ts'
import type { RecommendedDeployment } from '../../../src/report/recommend/files/recommended-deployment.ts'
import type { RatioInterval, TuningVerdict } from '../../../src/report/recommend/published/speed-verdict.ts'
import { recommendationDocument } from '../../../src/report/recommend/recommendation-document.ts'
import { resultFiles } from '../../../src/report/recommend/recommendation-files.ts'
import type { Destination } from '../../../src/report/recommend/rollout-section.ts'
import type { NextCommands } from '../../../src/report/recommend/screen/next-steps.ts'
import { settingsOfAll } from '../../../src/tools/recommend/candidates/candidate.ts'
import { decide } from '../../../src/tools/recommend/decision/decision.ts'
import type { DecidedProposal } from '../../../src/tools/recommend/decision/proposal.ts'
import type { MeasuredRecommendation } from '../../../src/tools/recommend/decision/recommendation.ts'
import { withRows } from '../../../src/tools/recommend/decision/row-proposals.ts'
import { parseObjective } from '../../../src/tools/recommend/facts/objective.ts'
import { rowWithoutPairs, type TestedChange, type RaceRow } from '../../../src/tools/recommend/race/row.ts'
import { SEARCH_OFFER, searchCandidate } from '../../../src/tools/recommend/search/wide-search.ts'
import { CAPACITY } from '../../../src/tools/recommend/trials/latency-metrics.ts'
import { factsWith } from '../../tools/recommend/facts-with.ts'
import { planWith } from '../../tools/recommend/synthetic.ts'
import { DISK } from '../bench/bench-example.ts'
import type { EarlierMeasurements } from '../../../src/tools/recommend/trials/earlier-measurements.ts'
import { proposalOf } from '../../../src/advice/judgement/proposal.ts'
import { fixProposal } from '../../../src/tools/recommend/decision/fact-proposals.ts'

const SERVERS = [1, 2, 3].map((id) => `server.${id}=zk${id}:2888:3888\n`).join('')
export const START = `# mine\ntickTime=2000\ninitLimit=10\nsyncLimit=5\ndataDir=/data\nclientPort : 2181\nmaxBatchSize = 20\n${SERVERS}`
const RETURN = { server: 2, awayMs: 2_010, missedWrites: 3_456, startMs: 420 }
const RECOVERY: Extract<EarlierMeasurements['recovery'], { kind: 'measured' }>['value'] = {
  tree: { znodes: 1_000, valueBytes: 100 },
  returns: [
    { ...RETURN, lost: 'nothing', syncMs: 160 },
    { ...RETURN, lost: 'data', syncMs: 800 },
  ],
}
const POINTS = [
  { concurrency: 16, opsPerSecond: 4_000, p99Ms: 5 },
  { concurrency: 32, opsPerSecond: 7_000, p99Ms: 6 },
  { concurrency: 64, opsPerSecond: 7_100, p99Ms: 11 },
]
export const AFTERWARDS: EarlierMeasurements = {
  recovery: { kind: 'measured', value: RECOVERY },
  losses: {
    kind: 'measured',
    value: [
      { lost: 0, slo: null, opsPerSecond: 7_000, writesPerSecond: 6_300, p99Ms: 9 },
      { lost: 1, slo: null, opsPerSecond: 6_000, writesPerSecond: 5_400, p99Ms: 12 },
    ],
  },
  knee: {
    kind: 'measured',
    value: { points: POINTS },
  },
}
const HOST: MeasuredRecommendation['host'] = {
  cores: 2,
  memoryBytes: 8 * 2 ** 30,
  roomBytes: null,
  cgroup: { cores: 1.5, memoryBytes: null },
  disks: [DISK],
}
export const BETTER: TuningVerdict = { kind: 'better', gain: { ratio: 1.5, low: 1.3, high: 1.7 } }

const OUTCOMES = {
  better: 'gain',
  'start-fails': 'gain',
  'already-fine': 'no-gain',
  'nothing-works': 'failed',
} as const

/** A row of the wide search. @param gain in throughput */
export function searchRow(
  edits: Readonly<Record<string, readonly [from: string, to: string]>>,
  gain: RatioInterval | null = { ratio: 1.5, low: 1.3, high: 1.7 },
  outcome: RaceRow['outcome'] = 'gain',
  name = SEARCH_OFFER,
): RaceRow {
  const side = (index: 0 | 1) => Object.entries(edits).map(([key, values]) => [key, values[index]] as const)
  const candidate = searchCandidate(name, Object.fromEntries(side(1)), new Map(side(0)), (key) => edits[key]?.[0])
  const effects = (gain === null ? [] : [gain]).map(({ ratio, low, high }): TestedChange => ({
    metric: CAPACITY,
    test: 'objective',
    before: 6_000,
    after: 6_000 * ratio,
    ratio,
    low,
    high,
    pairs: 4,
    isSettled: false,
    verdict: outcome === 'gain' ? 'better' : 'inconclusive',
  }))
  return { ...rowWithoutPairs(candidate, outcome), effects }
}

export function withRow(example: MeasuredRecommendation, ...rows: RaceRow[]): MeasuredRecommendation {
  return { ...example, race: { ...example.race, rows } }
}

/** A recommendation that raises maxBatchSize from 20 to 900. */
export function recommendationWith(verdict: TuningVerdict = BETTER, text = START): MeasuredRecommendation {
  const start = new Map([
    ['maxBatchSize', '20'],
    ['snapCount', '100000'],
  ])
  const recommended = verdict.kind === 'better' ? new Map([...start, ['maxBatchSize', '900']]) : start
  const metrics = { 'all.opsPerSecond': 9_000, 'write.opsPerSecond': 8_000, 'failover.withoutWritesMs': 812 }
  return decidedAgain({
    startedAt: '2026-11-22T20:00:00.000Z',
    seed: 7,
    problems: [],
    line: 'zktune recommend --config zoo.cfg --seed 7',
    plan: planWith(text),
    recommendedPlan: planWith(text),
    objective: parseObjective('throughput'),
    constraints: ['errors==0'],
    budget: '60 trials',
    race: {
      rows: [
        searchRow({ maxBatchSize: ['20', '900'] }, 'gain' in verdict ? verdict.gain : null, OUTCOMES[verdict.kind]),
        searchRow({ snapCount: ['100000', '300000'] }, null, 'no-gain', 'other'),
      ],
      ratePerSecond: null,
      start,
      startFigures: { [CAPACITY]: 6_000 },
      startFailure: 'what' in verdict ? verdict.what : null,
      trialCount: 1,
      hasWideSearch: true,
      spentTrials: 58.2,
      trials: [
        {
          number: 1,
          purpose: 'validation',
          configuration: recommended,
          fraction: 1,
          outcome: { kind: 'measured', metrics, steady: true },
          startedAt: '2026-11-22T20:00:00.000Z',
          tookMs: 9_000,
        },
      ],
    },
    mends: [],
    tree: { znodes: 1_000, valueBytes: 100 },
    afterwards: AFTERWARDS,
    proposals: [ruled('autopurge.purgeInterval', '1', 'the disk fills up')],
    sizing: null,
    trouble: [],
    releases: [],
    running: null,
    zookeeperVersion: '3.8',
    startFile: 'start.cfg',
    host: HOST,
  })
}

export function ruled(key: string, to: string, clause: string): DecidedProposal {
  const changes = [{ key, from: null, to }]
  const proposal = proposalOf({ source: 'rule', changes, reason: { kind: 'limit', clause }, basis: 'measured' })
  return { ...proposal, position: 'recommended', ground: null, failure: null, decision: 'applied' }
}

/** For an example whose trials or fixes a test has changed. The result of its search counts as accepted. */
export function decidedAgain(example: MeasuredRecommendation): MeasuredRecommendation {
  const { proposals, sizing, problems, ...results } = example
  void problems
  if (sizing !== null) return example
  const raced = withRows([], results, { findings: [] }).map((each) => ({ ...each, objection: null }))
  const all = [...raced, ...example.mends.map(fixProposal), ...proposals.filter(({ source }) => source === 'rule')]
  const evidence = {
    kind: 'trials',
    results,
    advices: [],
    starting: {
      plan: example.plan,
      start: new Map(Object.entries(settingsOfAll(example.race.rows.map(({ candidate }) => candidate)))),
      choices: [],
    },
    pinnedKeys: [],
    leftMs: 0,
  } as const
  const facts = factsWith({ zookeeperVersion: example.zookeeperVersion, accepted: [SEARCH_OFFER] })
  return {
    ...example,
    proposals: decide(facts, all, evidence).proposals.filter(({ source }) => source !== 'calculation'),
  }
}

export const NEXT: NextCommands = {
  accept: (name) => `zktune recommend --accept ${name}`,
  doctor: 'zktune doctor',
  onApache: null,
  afterRollout: null,
}

export function describedRecommendation(
  example: MeasuredRecommendation,
  changed: RecommendedDeployment | null,
  destination: Destination,
  isPage?: true,
): Document {
  return recommendationDocument(decidedAgain(example), {
    rollout: changed && recommendedRollout(decidedAgain(example), changed, null),
    files: resultFiles(example),
    changed,
    findings: [],
    destination,
    next: NEXT,
    ...(isPage && { isPage }),
  })
}
