/** Restart times of servers, and how they compare with initLimit and syncLimit. */
import { durationText } from '../../base/kernel/duration-text.ts'
import type { RecoveryResult } from '../../harness/measure/recovery.ts'
import { INIT_MARGIN, slowestSyncMs, SYNC_MARGIN, tickOf, written } from '../../tools/recommend/derived-settings.ts'
import { treeText } from '../../tools/recommend/tree-size.ts'
import { markdownTable } from '../../base/text/markdown.ts'
import { rounded, significant } from '../../base/text/numbers.ts'
import type { Recommendation } from '../../tools/recommend/recommendation.ts'

export function recoverySection(recommendation: Recommendation): string {
  const { afterwards } = recommendation
  if (afterwards === null) return ''
  const { recovery } = afterwards
  if (recovery.kind === 'not-measured') return `Not measured: ${recovery.why}.`
  const { tree, returns } = recovery.value
  const rows = returns.map(({ server, lost, awayMs, missedWrites, startMs, syncMs }) => [
    String(server),
    lost === 'data' ? 'all data' : 'nothing',
    `${durationText(awayMs, 3)}, ${rounded(missedWrites)} writes`,
    durationText(startMs, 3),
    durationText(syncMs, 3),
  ])
  const head = ['server', 'lost', 'downtime', 'process start', 'sync until ready']
  return [
    `Servers were restarted one after the other under light writes, each with ${treeText(tree)}:`,
    markdownTable(head, rows),
    ...limitLines(recommendation, recovery.value),
  ].join('\n\n')
}

function limitLines({ plan, derived }: Recommendation, recovery: RecoveryResult): readonly string[] {
  const lines = [
    { key: 'initLimit', ms: slowestSyncMs(recovery, 'data'), margin: INIT_MARGIN, what: 'without data' },
    { key: 'syncLimit', ms: slowestSyncMs(recovery, 'nothing'), margin: SYNC_MARGIN, what: 'with its data' },
  ].flatMap(({ key, ms, margin, what }) => {
    const ticks = Number(derived.find((each) => each.key === key)?.to ?? written(plan, key))
    if (ms === null || !(ticks > 0)) return []
    const limitMs = ticks * tickOf(plan)
    return [
      `- \`${key}=${ticks}\` allows ${durationText(limitMs, 3)}, ${significant(limitMs / ms, 2)} times the slowest sync ${what}. ` +
        `The rule raises it to at least ${margin} times, as a margin for networks and busier machines, and never lowers it.`,
    ]
  })
  return lines.length === 0 ? [] : [lines.join('\n')]
}
