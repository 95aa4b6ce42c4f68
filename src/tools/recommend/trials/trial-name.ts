import type { CostTest } from './tests.ts'
import type { LoggedTrial, TrialPurpose } from './logged-trial.ts'

const NAMES: Readonly<Record<TrialPurpose, string>> = {
  given: 'first candidate',
  screening: 'race',
  search: 'search',
  ablation: 'effect of one change',
  validation: 'confirmation',
  check: 'full load',
}

const TESTS: Readonly<Record<CostTest, string>> = {
  full: 'full load',
  ordinary: 'ordinary load',
  latency: 'your load',
  cycle: 'snapshot cycle',
  hang: 'the leader hangs',
  failures: 'crash, hang and restart',
  'short-lists': 'shorter lists',
  memory: 'process memory',
}

/** The purpose of a trial as people read it. @param first the number of the first trial of the search */
export function trialName(
  { number, purpose, check }: Pick<LoggedTrial, 'number' | 'purpose' | 'check'>,
  first = 1,
): string {
  if (check?.known !== undefined) return `${check.known.name ?? 'today'}, ${TESTS[check.known.test]}`
  if (check?.hasFailover === true) return 'loss of the leader'

  if (check?.alternative?.kind === 'faster-disk') return 'faster disk'
  if (check?.alternative !== undefined)
    return Object.entries(check.alternative.settings ?? {})
      .map(([key, value]) => (value === '' ? `no ${key}` : `${key}=${value}`))
      .join(', ')
  if (check?.load === 'ordinary') return 'ordinary load'
  return number === first ? 'baseline' : NAMES[purpose]
}
