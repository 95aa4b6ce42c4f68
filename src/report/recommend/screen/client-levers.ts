/** Gains that only a change of the clients gives, each with its measured effect. */
import { durationText } from '../../../base/kernel/duration-text.ts'
import { insteadOf, percent, rounded, sizeText } from '../../../base/text/numbers.ts'
import type { MeasuredRecommendation } from '../../../tools/recommend/decision/recommendation.ts'
import { valueText } from '../../../tools/recommend/trials/metric-effect.ts'
import type { TodaysFigures } from '../../../tools/recommend/trials/survey.ts'
import { isWorthwhile } from '../../../tools/recommend/trials/worth.ts'

export function clientLevers({ today }: MeasuredRecommendation): readonly string[] {
  return today === undefined ? [] : [...timeoutLever(today), ...listLever(today)]
}

function timeoutLever({ survey }: TodaysFigures): readonly string[] {
  const {
    value = null,
    shorterTimeout: shorter,
    clients,
  } = survey?.costs.find(({ metric }) => metric === 'wait.hang') ?? {}
  if (value === null || clients === undefined) return []
  const assumed = clients.isTimeoutAssumed ? 'an assumed ' : ''
  const own = `${assumed}${durationText(clients.sessionTimeoutMs)}`
  if (shorter === undefined || !isWorthwhile({ metric: 'wait.hang', before: value, after: shorter.waitMs }))
    return clients.isTimeoutAssumed
      ? [`These waits assume a session timeout of ${own}. The cons command shows yours.`]
      : []
  // Curator counts a session as lost when its timeout passes without a connection.
  const risk =
    shorter.waitMs > shorter.sessionTimeoutMs ? 'Curator gives such a session up' : 'a shorter pause expires them'
  const price = shorter.expiredPercent > 0 ? `${percent(shorter.expiredPercent / 100, 'whole')} of them expired` : risk
  return [
    `Sessions with a timeout of ${durationText(shorter.sessionTimeoutMs)} instead of ${own} wait ${valueText('wait.hang', shorter.waitMs)} in a hang. The cost: ${price}.`,
  ]
}

function listLever({ shortLists }: TodaysFigures): readonly string[] {
  if (shortLists === undefined) return []
  const { listBytes, watchers, sentBytesPerSecond: sent } = shortLists
  return [
    `${rounded(watchers)} watchers read ${sizeText(listBytes)} of children after each change. With lists a tenth as long, the servers send ${insteadOf(sizeText(sent.after), sizeText(sent.before))} a second.`,
  ]
}
