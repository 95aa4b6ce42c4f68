/** Restart times of servers, and how they compare with initLimit and syncLimit. */
import { durationText } from '../../base/kernel/duration-text.ts'
import { rounded, significant } from '../../base/text/numbers.ts'
import { INIT_MARGIN } from '../../advice/sizing/full-sync.ts'
import { otherProgramsText } from '../../harness/measure/machine/machine-finding.ts'
import type { RecoveryResult } from '../../harness/measure/run/recovery.ts'
import { slowestSyncMs, SYNC_MARGIN, tickOf } from '../../tools/recommend/decision/measured-limits.ts'
import { listedChanges } from '../../tools/recommend/decision/proposal.ts'
import type { MeasuredRecommendation } from '../../tools/recommend/decision/recommendation.ts'
import { treeText } from '../../tools/recommend/facts/tree-size.ts'
import { list, paragraph, table, type Document } from '../document/document.ts'
import { code } from '../document/text.ts'
import { settingsOf } from '../../plan/model/plan-settings.ts'

export function recoverySection(recommendation: MeasuredRecommendation): Document {
  const { afterwards } = recommendation
  if (afterwards === null) return null
  const { recovery } = afterwards
  if (recovery.kind === 'not-measured') return paragraph(`Not measured: ${recovery.why}.`)
  const { tree, returns, otherShare } = recovery.value
  const rows = returns.map(({ server, lost, awayMs, missedWrites, startMs, syncMs }) => [
    String(server),
    lost === 'data' ? 'all data' : 'nothing',
    `${durationText(awayMs, 3)}, ${rounded(missedWrites)} writes`,
    durationText(startMs, 3),
    durationText(syncMs, 3),
  ])
  const head = ['server', 'lost', 'downtime', 'process start', 'sync until ready']
  return [
    paragraph(`Servers were restarted one after the other under light writes, each with ${treeText(tree)}:`),
    table(head, rows),
    otherShare === undefined
      ? limitList(recommendation, recovery.value)
      : paragraph(`zktune derives no timeout from these times, because ${otherProgramsText(otherShare)}.`),
  ]
}

function limitList(recommendation: MeasuredRecommendation, recovery: RecoveryResult): Document {
  const { plan } = recommendation
  const lines = [
    { key: 'initLimit', ms: slowestSyncMs(recovery, 'data'), margin: INIT_MARGIN, what: 'without data' },
    { key: 'syncLimit', ms: slowestSyncMs(recovery, 'nothing'), margin: SYNC_MARGIN, what: 'with its data' },
  ].flatMap(({ key, ms, margin, what }) => {
    const ticks = Number(
      listedChanges(recommendation).find((each) => each.key === key)?.to ?? settingsOf(plan).written(key),
    )
    if (ms === null || !(ticks > 0)) return []
    const limitMs = ticks * tickOf(plan)
    return [
      [
        code(`${key}=${ticks}`),
        ` allows ${durationText(limitMs, 3)}, ${significant(limitMs / ms, 2)} times the slowest sync ${what}. ` +
          `It should allow at least ${margin} times, as a margin for networks and busier machines.`,
      ],
    ]
  })
  return list(lines)
}
