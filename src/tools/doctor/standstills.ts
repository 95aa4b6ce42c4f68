/** A server can answer mntr and no client. Its latencies then look normal, because they count only answered requests. */
import { STALL_MS } from '../../config/signals/signal.ts'
import type { Counters } from '../../harness/ensemble/answers/server-answer.ts'
import { sourceProcess, timeless, type SignalEvent } from '../inputs/observations.ts'
import type { InputAnswer } from '../inputs/read-inputs.ts'

/** Readings with the same four values are of one server, which has answered nothing between them. */
const ANSWERED = ['cnt_readlatency', 'sum_readlatency', 'cnt_updatelatency', 'sum_updatelatency']
/** Two servers with fewer requests can have the same values by chance. */
const TELLING_TOTAL = 100
const QUEUE = 'outstanding_requests'

interface Reading {
  readonly input: InputAnswer
  readonly uptimeMs: number
  readonly queued: number
}

export function standstills(answers: readonly InputAnswer[]): readonly SignalEvent[] {
  const spans = new Map<string, readonly [first: Reading, last: Reading]>()
  const add = (input: InputAnswer, counters: Counters): void => {
    const totals = ANSWERED.map((name) => Number(counters.get(name)))
    const reading = { input, uptimeMs: Number(counters.get('uptime')), queued: Number(counters.get(QUEUE)) }
    if (!(Math.max(...totals) >= TELLING_TOTAL && reading.uptimeMs > 0 && reading.queued > 0)) return
    const [first, last] = spans.get(totals.join()) ?? [reading, reading]
    spans.set(totals.join(), [
      reading.uptimeMs < first.uptimeMs ? reading : first,
      reading.uptimeMs > last.uptimeMs ? reading : last,
    ])
  }
  for (const input of answers) {
    if (input.live !== null) add(input, input.live.earlier)
    add(input, input.answer.counters)
  }
  return [...spans.values()].flatMap(([first, last]) => {
    const amount = last.uptimeMs - first.uptimeMs
    // An idle server can keep a count of requests that it has dropped, so only a growing queue is evidence.
    if (amount < STALL_MS || last.queued <= first.queued) return []
    const { file, answer, live } = last.input
    const { line = 0, quote = `zk_${QUEUE} ${last.queued}` } = answer.places.get(QUEUE) ?? {}
    const source = sourceProcess(file, { isServer: true, prefix: live && file })
    return timeless('standstill', source, quote, { amount, line, period: 'now' })
  })
}
