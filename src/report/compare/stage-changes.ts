import { insteadOf } from '../../base/text/numbers.ts'
import { armName } from '../../tools/compare/arm-name.ts'
import type { ArmComparison, ComparedStages, CompareResult } from '../../tools/compare/compare-result.ts'
import { msText, STAGE_WORDS, stageChart } from '../config/latency/stage-text.ts'
import { inDepth, paragraph, type Document } from '../document/document.ts'
import { baselineName } from './compare-figures.ts'

export function stageChanges(result: CompareResult, { arm, stages }: ArmComparison): Document {
  if (stages === undefined) return null
  const chart = stageChart('Where a write spends its time', [
    [baselineName(result), stages.baseline],
    [armName(result.arms, arm), stages.value],
  ])
  return [paragraph(changesText(stages)), inDepth(chart)]
}

function changesText({ baseline, value, changed }: ComparedStages): string {
  const changes = changed.map(
    (stage) =>
      `${STAGE_WORDS[stage]} ${insteadOf(msText(value.stagesMs?.[stage] ?? 0), msText(baseline.stagesMs?.[stage] ?? 0))}`,
  )
  return changes.length === 0 ? '' : `These stages of a write changed: ${changes.join(', ')}.`
}
