import { FACT_KINDS } from '../../config/production/fact-kinds.ts'
import type { FactName, Facts } from '../../config/production/production.ts'
import { answerOf, type Counters } from '../../harness/ensemble/answers/server-answer.ts'
import type { ServerCounters } from '../../harness/ensemble/ensemble.ts'
import { answerFacts } from './answer-facts.ts'

/** Reads two readings of the test servers as if they were those of production. */
export function copyFacts(before: ServerCounters, after: ServerCounters, seconds: number): Facts {
  const endMs = Date.now()
  const answers = [...after].flatMap(([id, counters]) => {
    const earlier = before.get(id) ?? null
    if (counters === null || earlier === null) return []
    const file = `server ${id}`
    const answer = { ...answerOf(''), counters: withoutUptime(counters), instance: file }
    return [{ file, answer, live: { earlier: withoutUptime(earlier), seconds, endMs } }]
  })
  const facts = answerFacts(answers, after.size)
  if (facts.writesPerSecond !== undefined) return facts
  // Without a period, the means of the requests are those since the start.
  return Object.fromEntries(Object.entries(facts).filter(([name]) => FACT_KINDS[name as FactName].topic !== 'requests'))
}

/** With it, a rate could be the mean since the start, which includes the warm-up. */
function withoutUptime(counters: Counters): Counters {
  return new Map([...counters].filter(([name]) => name !== 'uptime'))
}
