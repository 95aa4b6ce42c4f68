import { expect, test } from 'vitest'
import { adviceOfJoint } from '../../../src/report/recommend/published/upgrade/version-1-rows.ts'
import type { ProposalEvidence } from '../../../src/tools/recommend/decision/doubt.ts'
import { positionOf, type Surroundings } from '../../../src/tools/recommend/decision/position.ts'
import { withEvidence, type TestedProposal } from '../../../src/tools/recommend/decision/proposal.ts'
import { costsIn } from '../../../src/tools/recommend/race/cost-rule.ts'
import { rowWithoutPairs, type TestedChange } from '../../../src/tools/recommend/race/row.ts'
import type { MetricEffect } from '../../../src/report/recommend/published/published-effects.ts'
import { plannedChange } from './candidates/planned-change.ts'
import { consentFor, proposalOf } from '../../../src/advice/judgement/proposal.ts'

const GIB = 2 ** 30
const WRITTEN = 'disk.writtenPerDay'
const TODAY = { [WRITTEN]: 100 * GIB, 'wait.hang': 23_700, 'expired.crash': 0, 'disk.space': GIB }
const GAIN = { metric: WRITTEN, before: 100 * GIB, after: 20 * GIB, pairs: 2, low: 0.1, high: 0.3 }
const QUESTION = consentFor([{ question: 'Is it enough?', losses: ['jvm.heapMiB'] }])
const NEEDED = { isRequired: true, gain: null } as const
const FAILED: Measurements = { evidence: [{ kind: 'failed-trial', why: 'it failed' }] }
const NO_TIME: ProposalEvidence = { kind: 'missing-test', why: 'the budget ended' }

interface Measurements extends Surroundings {
  readonly evidence?: readonly ProposalEvidence[]
}

function joint(figures: Record<string, number | null>[], gain: Partial<MetricEffect> | null = {}): Measurements {
  const costs = figures.map((each) => {
    const changed = Object.entries({ ...TODAY, [WRITTEN]: 20 * GIB, ...each }).filter(([, value]) => value !== null)
    return { today: TODAY, changed: Object.fromEntries(changed) }
  })
  const gains = gain === null ? [] : [{ ...GAIN, verdict: 'better' as const, ...gain }]
  const whole = adviceOfJoint({ kind: 'measured', value: { settings: {}, costs, speed: [], gains } })
  return { evidence: whole.kind === 'measured' ? [{ kind: 'row', row: whole.value }] : [] }
}

/** A confirmed gain, and the effect on the median write in its own pairs. */
function paired(gain: Partial<TestedChange>, write: Partial<TestedChange>): Partial<TestedProposal> {
  const same = {
    metric: 'write.p50',
    before: 900,
    after: 900,
    pairs: 3,
    low: 0.96,
    high: 1.04,
    verdict: 'inconclusive',
  } as const
  const benefit = { ...GAIN, after: 60 * GIB, verdict: 'better', ...gain } as const
  const candidate = plannedChange('batches', { needsConsent: false, aims: [{ metric: WRITTEN, test: 'ordinary' }] })
  const effects = [benefit, { ...same, ...write }].map((each) => ({
    ...each,
    ratio: each.after / each.before,
    test: 'ordinary' as const,
    isSettled: false,
  }))
  const row = { ...rowWithoutPairs(candidate, 'gain'), effects }
  return {
    name: 'batches',
    evidence: [{ kind: 'row', row: { ...row, costs: costsIn({ ...row, gain: effects[0] ?? null }) } }],
  }
}

const LONG_HANG = joint([{ 'wait.hang': 29_300 }])

test.each<[string, Partial<TestedProposal>, Measurements, string, boolean]>([
  ['a confirmed gain', {}, joint([{}]), 'recommended', false],
  ['a gain in one pair', {}, joint([{}], null), 'your-choice', true],
  ['a gain without a verdict', {}, joint([{}], { verdict: 'open' }), 'your-choice', true],
  ['a small gain', {}, joint([{}], { after: 90 * GIB }), 'not-worth-it', true],
  ['a cost in one pair', {}, LONG_HANG, 'your-choice', true],
  ['a cost that a second pair clears', {}, joint([{ 'wait.hang': 29_300 }, {}]), 'recommended', false],
  ['one expired session', {}, joint([{ 'expired.crash': 1 }, {}, {}]), 'your-choice', true],
  ['a wait without an end', {}, joint([{ 'wait.hang': null }]), 'your-choice', true],
  [
    'a cost beside missing figures',
    {},
    joint([{ 'wait.hang': 29_300 }, { 'wait.hang': null }, {}]),
    'your-choice',
    true,
  ],

  ['more space on an unknown volume', {}, joint([{ 'disk.space': 3 * GIB }]), 'recommended', true],
  [
    'more space on a known one',
    {},
    { ...joint([{ 'disk.space': 3 * GIB }]), isVolumeKnown: true },
    'recommended',
    false,
  ],
  ['a failed trial', {}, FAILED, 'your-choice', true],
  ['no rehearsal', {}, { evidence: [...(joint([{}]).evidence ?? []), NO_TIME] }, 'your-choice', true],
  ['an open question', QUESTION, joint([{}]), 'your-choice', true],
  ['an answered question', { ...QUESTION, isAnswered: true }, joint([{}]), 'recommended', true],
  ['own pairs that exclude a loss', paired({}, {}), {}, 'recommended', false],
  ['own pairs that leave a loss open', paired({}, { high: 1.3 }), {}, 'your-choice', true],
  ['too few own pairs for the cost', paired({}, { pairs: 2, low: 0.5, high: 2 }), {}, 'your-choice', true],
  ['a small gain in its own pairs', paired({ after: 90 * GIB }, {}), {}, 'not-worth-it', true],
  ['a dismissal', { dismissal: 'too little' }, {}, 'not-worth-it', true],
  ['an objection', { objection: 'it is pinned' }, joint([{}]), 'not-worth-it', false],
  ['a needed size beside a cost', NEEDED, LONG_HANG, 'recommended', false],
  ['a smaller size beside a cost', { gain: null, ...QUESTION, isAnswered: true }, LONG_HANG, 'your-choice', true],
  ['a needed size beside a failed trial', NEEDED, FAILED, 'recommended', false],
  ['a change from the facts without time for its trial', { gain: null }, { evidence: [NO_TIME] }, 'recommended', false],
  ['a change of doctor beside a cost', { source: 'doctor', gain: null }, LONG_HANG, 'your-choice', true],
  ['a change of doctor beside a failed trial', { source: 'doctor', gain: null }, FAILED, 'your-choice', true],
])('gives position and consent for %s', (_, parts, measurements, position, needsConsent) => {
  const gain = { kind: 'calculated', figures: GAIN } as const
  const proposal = proposalOf({ source: 'known', changes: [], reason: { kind: 'known', why: '' }, gain, ...parts })
  const found = positionOf(withEvidence(proposal, measurements.evidence ?? []), measurements)
  expect([found.position, found.needsConsent]).toEqual([position, needsConsent])
})
