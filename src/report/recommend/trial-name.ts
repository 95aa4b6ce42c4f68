import type { LoggedTrial, TrialPurpose } from '../../tools/recommend/trial-log.ts'

const NAMES: Readonly<Record<TrialPurpose, string>> = {
  given: 'known candidate',
  search: 'search',
  ablation: 'effect of one change',
  validation: 'confirmation',
}

/** The purpose of a trial as people read it. The first trial always measures the starting file. */
export function trialName({ number, purpose }: Pick<LoggedTrial, 'number' | 'purpose'>): string {
  return number === 1 ? 'baseline' : NAMES[purpose]
}
