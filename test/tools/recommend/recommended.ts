import type { Disk } from '../../../src/base/kernel/ports.ts'
import { Prng } from '../../../src/base/kernel/prng.ts'
import { parseThreshold } from '../../../src/harness/measure/result/threshold.ts'
import { terminalText } from '../../../src/report/document/terminal.ts'
import { screenOf, shortScreen } from '../../../src/report/recommend/screen/screen.ts'
import { advised, concluded } from '../../../src/tools/recommend/decision/conclusion.ts'
import { propose } from '../../../src/tools/recommend/decision/fact-proposals.ts'
import { JOURNAL_FILE } from '../../../src/tools/recommend/trials/journal.ts'
import type { RecommendFacts } from '../../../src/tools/recommend/facts/recommend-facts.ts'
import type { MeasuredRecommendation } from '../../../src/tools/recommend/decision/recommendation.ts'
import { parseObjective } from '../../../src/tools/recommend/facts/objective.ts'
import type { RecommendTask } from '../../../src/tools/recommend/run/recommend-task.ts'
import {
  rehearseRecommendation,
  type RehearsalOptions,
} from '../../../src/tools/recommend/run/rehearse-recommendation.ts'
import { runTrials } from '../../../src/tools/recommend/run/run-trials.ts'
import { searchSpaceOf } from '../../../src/tools/recommend/space/search-space.ts'
import type { TrialCheck, TrialOutcome, TrialRequest } from '../../../src/tools/recommend/trials/logged-trial.ts'
import type { RunTrial } from '../../../src/tools/recommend/trials/trial-log.ts'
import { DISK } from '../../report/bench/bench-example.ts'
import { factsWith } from './facts-with.ts'
import { outcomeOf, onOwnServers, planWith } from './synthetic.ts'
import { DEFAULT_SPACE_OPTIONS } from './space/default-options.ts'
import { PLAIN_METHOD } from '../../../src/harness/trial/trial-method.ts'
import { JOURNAL_VERSION } from '../../../src/library/recommend/recommend-session.ts'

const TREE = { znodes: 1_000, valueBytes: 100 }

/**
 * Runs a complete tuning with simulated trials and a journal in `folder`. `ran` counts the trials that were not taken from
 * the journal.
 */
export async function recommended(
  disk: Disk,
  folder: string,
  outcome: (...given: [...Parameters<typeof outcomeOf>, TrialCheck?]) => TrialOutcome = outcomeOf,
  task: Partial<RecommendTask & RecommendFacts> = {},
  rehearse: RehearsalOptions['rehearse'] = () => Promise.reject(new Error('no rehearsal is expected')),
): Promise<{
  readonly recommendation: MeasuredRecommendation
  readonly ran: { readonly trials: number }
  /** The checks that ran in slices. */
  readonly sliced: readonly (TrialCheck | undefined)[]
}> {
  const plan = planWith('tickTime=2000\nmaxBatchSize=20\n')
  const ran = { trials: 0 }
  const facts = factsWith(task)
  const proposals = propose(facts)
  const { signal } = new AbortController()
  const isResumed = disk.exists(`${folder}/${JOURNAL_FILE}`)
  const servers = {
    kind: 'warm-jvms' as const,
    setupOf: ({ check }: TrialRequest) => ({ plan, costs: check?.known?.costs ?? [] }),
  }
  const sliced: (TrialCheck | undefined)[] = []
  const run: RunTrial = ({ configuration, fraction, number, check }, shared) => {
    ran.trials++
    if (shared?.turn) sliced.push(check)
    const ended = outcome(configuration, new Prng(3).fork(`noise ${number}`), fraction, check)
    return Promise.resolve({ outcome: ended, startedAt: '2026-11-23T00:00:00Z', tookMs: 10_000 })
  }
  const inputs = await runTrials(
    {
      space: searchSpaceOf(plan, DEFAULT_SPACE_OPTIONS, 2),
      objective: parseObjective('throughput'),
      constraints: [parseThreshold('errors==0')],
      budget: { kind: 'trials', count: 20 },
      seed: 3,
      method: PLAIN_METHOD,
      facts,
      proposals,
      host: {
        cores: 2,
        memoryBytes: 2 ** 33,
        roomBytes: 2 ** 34,
        cgroup: { cores: null, memoryBytes: null },
        disks: [DISK],
      },
      pinned: [],
      statedTree: TREE,
      tolerate: null,
      averageWrites: null,
      ...task,
      plan: onOwnServers(task.plan ?? plan),
    },
    {
      disk,
      folder,
      session: { schemaVersion: JOURNAL_VERSION, flags: {} },
      signal,
      keep: false,
      run: Object.assign(run, task.plan?.engine === 'apache' ? { servers } : {}),
    },
  )
  const advice = advised(inputs) as MeasuredRecommendation
  const isAskedAgain = isResumed && facts.accepted.some((name) => name !== 'recommended')
  const options = { disk, folder, signal, isAskedAgain, rehearse, leftMs: inputs.evidence.leftMs }
  const checked = facts.server === null ? advice : await rehearseRecommendation(advice, options)
  return { recommendation: concluded(inputs, checked) as MeasuredRecommendation, ran, sliced }
}

export function shortScreenText(recommendation: MeasuredRecommendation): string {
  const screen = shortScreen(recommendation, { changed: null, rollout: '', next: null, step: null, page: 'The page' })
  return terminalText(screen, { hasColour: false, hasUnicode: false, columns: 80 })
}

/** In one line. */
export function screenText(recommendation: MeasuredRecommendation): string {
  const screen = screenOf(recommendation, { changed: null, rollout: '', next: null })
  return terminalText(screen, { hasColour: false, hasUnicode: false, columns: 80 }).replaceAll(/\s+/g, ' ')
}
