import type { BenchResult } from '../../harness/measure/result/bench-result.ts'
import { warningsOf } from '../../report/bench/bench-warnings.ts'
import { sentenceOf } from '../../report/bench/threshold-text.ts'
import { annotation } from '../shell/github.ts'

/** Failed thresholds, and one warning for each reason to distrust the results. */
export function annotationsOf(result: BenchResult): readonly string[] {
  const failed = result.thresholds.filter(({ isKept }) => !isKept)
  return [
    ...failed.map((verdict) => annotation('error', 'zktune: threshold failed', sentenceOf(verdict))),
    ...warningsOf(result).map((text) => annotation('warning', 'zktune bench', text)),
  ]
}
