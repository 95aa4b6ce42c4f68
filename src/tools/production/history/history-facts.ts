import { mergedFacts } from '../../../config/production/merge.ts'
import { readAnswers } from '../answer-facts.ts'
import { eventFacts } from './event-facts.ts'
import { growthFacts } from './growth-facts.ts'
import { historyReadings } from './history-readings.ts'
import type { History } from './series.ts'

/** @param serverCount the number of servers in the user's files; null: unknown */
export function historyFacts(history: History, serverCount: number | null): ReturnType<typeof readAnswers> {
  const readings = historyReadings(history)
  const { facts, notes } = readAnswers(readings, serverCount)
  return {
    facts: mergedFacts([facts, eventFacts(history), growthFacts(readings, serverCount)]),
    notes: [...history.notes, ...notes],
  }
}
