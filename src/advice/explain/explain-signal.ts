/** Explains a metric, or a message of a log. */
import { suggestKey } from '../../config/catalogue/catalogue.ts'
import { MESSAGES, SIGNALS } from '../../config/signals/log-signals.ts'
import { findMetric, PERIODS } from '../../config/signals/metric-signals.ts'

const PART_LENGTH_MIN = 5
const MATCHES_MAX = 6

export interface SignalExplanation {
  readonly kind: 'metric' | 'message'
  /** The name of the metric, or the fixed part of the message. */
  readonly name: string
  /** Several for a message whose meaning depends on its stack trace. */
  readonly meanings: readonly string[]
  readonly releases: string
  /** For a metric: the time that its value covers. */
  readonly period: string | null
  readonly isHarmless: boolean
}

/** @param text the name of a metric, a part of a message, or a whole line; @returns none for other texts */
export function explainSignal(text: string): readonly SignalExplanation[] {
  const typed = text.trim().toLowerCase()
  const metric = findMetric(typed.replace(/\s+[\d.]+$/, ''))
  if (metric !== null) {
    const { name, meaning, releases = '3.6+', period } = metric
    return [{ kind: 'metric', name, meanings: [meaning], releases, period: PERIODS[period], isHarmless: false }]
  }
  const within = MESSAGES.filter((each) => typed.includes(each.text.trim().toLowerCase()))
  const whole = within.filter(({ line }) => line?.test(text) ?? true)
  // The class of a KeeperException has the name of its code.
  const part = typed.replace(/^(?:keeperexception\$)?(\w{5,})exception$/, '$1')
  const around = MESSAGES.filter(
    ({ text: own, line }) =>
      typed.length >= PART_LENGTH_MIN &&
      suggestKey(text) === null &&
      `${own} ${line?.source ?? ''}`.toLowerCase().includes(part),
  )
  // The fixed part of one message can also be a part of another.
  const found = whole.length > 0 ? whole : [...within, ...around]
  return [...new Set(found.map((each) => each.text))].slice(0, MATCHES_MAX).map((name) => {
    const own = found.filter((each) => each.text === name)
    const signals = [...new Set(own.map(({ id }) => SIGNALS[id]))]
    return {
      kind: 'message',
      name: name.trim(),
      meanings: signals.map(({ meaning }) => meaning),
      period: null,
      releases: own.some(({ releases }) => releases === undefined) ? 'all releases' : (own[0]?.releases ?? ''),
      isHarmless:
        signals.every(({ role }) => role === 'harmless' || role === 'routine') &&
        own.every(({ stack }) => stack === undefined),
    }
  })
}
