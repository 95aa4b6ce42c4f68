/** The daily growth of data, clients and writes, from the facts of each day. */
import { groupsOf } from '../../../base/kernel/groups.ts'
import { DAY_MS } from '../../../base/kernel/units.ts'
import { DAILY_GROWTH } from '../../../config/production/growth.ts'
import type { Fact, Facts, FigureName, Period } from '../../../config/production/production.ts'
import { answerFacts } from '../answer-facts.ts'
import type { TimedAnswer } from './history-readings.ts'
import { lowerMedian } from './series.ts'

interface Point {
  readonly day: number
  readonly value: number
}

/** A shorter history cannot tell growth from the days of the week. */
const DAYS_MIN = 7
/** A part of a day can lack the peak. */
const DAY_SHARE_MIN = 0.75
/** A smaller rise over the whole history counts as none. */
const RISE_SHARE_MIN = 0.005
const RISE_PER_SCATTER_MIN = 8
/** Each half of the history must grow at this share of the whole rate, so that a single jump is no trend. */
const HALF_SHARE_MIN = 1 / 3

/** @param readings the oldest first */
export function growthFacts(readings: readonly TimedAnswer[], serverCount: number | null): Facts {
  const last = readings.at(-1)
  if (last === undefined) return {}
  const dayOf = ({ timeMs }: TimedAnswer): number => -Math.floor((last.timeMs - timeMs) / DAY_MS)
  const days = groupsOf(readings, dayOf).filter(
    (own) => (own.at(-1)?.timeMs ?? 0) - own[0].timeMs >= DAY_SHARE_MIN * DAY_MS,
  )
  if (days.length < DAYS_MIN) return {}
  const daily = days.map((own) => ({ day: dayOf(own[0]), facts: answerFacts(own, serverCount) }))
  const period: Period = {
    kind: 'interval',
    seconds: (days.length * DAY_MS) / 1_000,
    end: new Date(last.timeMs).toISOString(),
  }
  const growth: Partial<Record<FigureName, Fact>> = {}
  for (const { name, of } of DAILY_GROWTH) {
    const value = steadySlope(daily.flatMap(({ day, facts }) => (facts[of] ? [{ day, value: facts[of].value }] : [])))
    if (value !== null) growth[name] = { value, basis: 'estimated', source: last.file, period }
  }
  return growth
}

/** @returns 0 for a figure that does not rise, and null for one that rises without a trend */
function steadySlope(points: readonly Point[]): number | null {
  if (points.length < DAYS_MIN) return null
  const slope = medianSlope(points)
  const halves = [points.slice(0, (points.length + 1) >> 1), points.slice(points.length >> 1)].map(medianSlope)
  const today = lowerMedian(points.map(({ day, value }) => value - slope * day))
  if (Math.max(slope, ...halves) * points.length <= RISE_SHARE_MIN * today) return 0
  const scatter = lowerMedian(points.map(({ day, value }) => Math.abs(value - today - slope * day)))
  const isSteady =
    slope * points.length > RISE_PER_SCATTER_MIN * scatter && Math.min(...halves) >= HALF_SHARE_MIN * slope
  return isSteady ? slope : null
}

/** The Theil-Sen estimator, which ignores a few unusual days. */
function medianSlope(points: readonly Point[]): number {
  return lowerMedian(
    points.flatMap((one, at) => points.slice(at + 1).map(({ day, value }) => (value - one.value) / (day - one.day))),
  )
}
