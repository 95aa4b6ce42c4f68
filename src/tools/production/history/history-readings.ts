/** Turns series into the answers that the servers gave at each time. The meaning of a counter is not known here. */
import { groupsOf } from '../../../base/kernel/groups.ts'
import type { NamedValue } from '../../../harness/ensemble/answers/answer-names.ts'
import { isRecordCounter } from '../../../harness/ensemble/answers/record-counters.ts'
import type { ServerAnswer } from '../../../harness/ensemble/answers/server-answer.ts'
import type { InputAnswer } from '../../inputs/read-inputs.ts'
import { isBeforeGap } from '../simultaneous-peak.ts'
import { LOOKBACK_MS, metricOf, namerFor, usualStepMs, type History, type Series } from './series.ts'
import { serverKey } from './server-labels.ts'

export type TimedAnswer = InputAnswer & { readonly timeMs: number }

interface Reading {
  readonly timeMs: number
  readonly counters: Map<string, string>
  /** Some value differs from the step before. */
  isFresh: boolean
}

type Namer = ReturnType<typeof namerFor>

/** Only the present value of these counts, because the user may have changed it. The same holds for the JVM. */
const PRESENT_ONLY = ['version', 'max_file_descriptor_count']
const CUMULATIVE = /^(?:packets_|cnt_|uptime$|(?:commit|proposal)_count$)/
const NONE = new Map<string, never>()

export function isReadingValue({ part, name }: NamedValue): boolean {
  return part === 'environment' || (part === 'counters' && isRecordCounter(name))
}

/** The oldest first. */
export function historyReadings({ source, series, scrapes }: History): readonly TimedAnswer[] {
  const nameOf = namerFor(series.map(({ labels }) => labels))
  const used = series.filter(({ labels }) => nameOf(labels).some(isReadingValue))
  const endMs = used.reduce((lastMs, { timesMs }) => Math.max(lastMs, timesMs.at(-1) ?? 0), 0)
  const isPresentOnly = ({ labels }: Series): boolean =>
    nameOf(labels).some(({ part, name }) => part === 'environment' || PRESENT_ONLY.includes(name))
  const answers = groupsOf(used, ({ labels }) => serverKey(labels)).flatMap((own) => {
    const instance = serverKey(own[0].labels)
    const stepped = readingsOf(
      own.filter((each) => !isPresentOnly(each)),
      nameOf,
    )
    const times = scrapes.filter(({ labels }) => serverKey(labels) === instance)
    const readings = times.length > 0 ? atScrapes(stepped, times) : withoutStale(stepped, endMs)
    const present = presentValues(own.filter(isPresentOnly), endMs, nameOf)
    for (const { part, name, value } of present) if (part === 'counters') readings.at(-1)?.counters.set(name, value)
    const jvm = new Map(present.flatMap(({ part, name, value }) => (part === 'environment' ? [[name, value]] : [])))
    const places = placesOf(own, nameOf)
    return readings.map(({ timeMs, counters }, index): TimedAnswer => {
      const environment = index === readings.length - 1 ? jvm : NONE
      const answer = { counters, environment, settings: NONE, properties: NONE, members: [], places, instance }
      return { file: source, answer, live: null, timeMs, isStepped: times.length === 0 }
    })
  })
  return answers.sort((one, other) => one.timeMs - other.timeMs)
}

function presentValues(series: readonly Series[], endMs: number, nameOf: Namer): readonly NamedValue[] {
  return series
    .filter(({ timesMs }) => endMs - (timesMs.at(-1) ?? 0) <= LOOKBACK_MS)
    .sort(byStart)
    .flatMap(({ labels, values }) => nameOf(labels, String(values.at(-1))))
}

function byStart(one: Series, other: Series): number {
  return (one.timesMs[0] ?? 0) - (other.timesMs[0] ?? 0)
}

/** An exporter that asks `mntr` is among the connections that it reports. */
function placesOf(series: readonly Series[], nameOf: Namer): ServerAnswer['places'] {
  return new Map(
    series.flatMap(({ labels }) => {
      const quote = metricOf(labels)
      const form = quote.startsWith('zk_') ? 'mntr' : 'prometheus'
      return nameOf(labels).map(({ name }) => [name, { line: 1, form, quote }] as const)
    }),
  )
}

function readingsOf(server: readonly Series[], nameOf: Namer): readonly Reading[] {
  const readings = new Map<number, Reading>()
  const [longest] = server.toSorted((one, other) => other.timesMs.length - one.timesMs.length)
  const stepMs = usualStepMs(longest?.timesMs ?? [])
  const steps = new Set(longest?.timesMs)
  /** For each counter and step: the time at which its value appeared. */
  const changesMs = new Map<string, Map<number, number>>()
  for (const { labels, timesMs, values } of server.toSorted(byStart)) {
    // Separate queries start at different times, so their steps are moved onto the same ones.
    const offsetMs = (longest?.timesMs[0] ?? 0) - (timesMs[0] ?? 0)
    const isAligned = stepMs === 0 || steps.has(timesMs[0] ?? 0)
    const shiftMs = isAligned ? 0 : offsetMs - stepMs * Math.round(offsetMs / stepMs)
    // Naming each sample is slow. A name whose value is not the sample has it from a label.
    const ofZero = nameOf(labels, '0').filter(isReadingValue)
    const ofOthers = nameOf(labels, '1').filter(isReadingValue)
    let changedMs = 0
    values.forEach((sample, at) => {
      const timeMs = (timesMs[at] ?? 0) + shiftMs
      const reading = readings.get(timeMs) ?? { timeMs, counters: new Map<string, string>(), isFresh: false }
      const isFresh = sample !== values[at - 1]
      readings.set(timeMs, reading)
      reading.isFresh ||= isFresh
      if (isFresh) changedMs = timeMs
      // After a change of a label, such as the role or the address, the old series is repeated beside the new one.
      for (const { name, value } of sample === 0 ? ofZero : ofOthers) {
        const changes = changesMs.get(name) ?? new Map<number, number>()
        if (changedMs < (changes.get(timeMs) ?? 0)) continue
        changesMs.set(name, changes.set(timeMs, changedMs))
        reading.counters.set(name, value === '1' ? String(sample) : value)
      }
    })
  }
  return [...readings.values()].sort((one, other) => one.timeMs - other.timeMs)
}

/** One reading for each scrape, at its true time. A server that does not serve has no tree, and so no such time. */
function atScrapes(readings: readonly Reading[], scrapes: readonly Series[]): readonly Reading[] {
  const trueMs = new Map<number, number>()
  for (const { timesMs, values } of scrapes)
    timesMs.forEach((ms, at) => trueMs.set(ms, Math.max(trueMs.get(ms) ?? 0, Math.round(1_000 * (values[at] ?? 0)))))
  const timed = readings.map((reading) => ({ ...reading, timeMs: trueMs.get(reading.timeMs) ?? 0 }))
  return groupsOf(timed, ({ timeMs }) => timeMs).flatMap(([first]) => (first.timeMs === 0 ? [] : [first]))
}

/** A repeated sample, and the last one before a gap, are older than their step. The next rate would be too high. */
function withoutStale(readings: readonly Reading[], endMs: number): readonly Reading[] {
  const hasCounters = ({ counters }: Reading): boolean => [...counters.keys()].some((name) => CUMULATIVE.test(name))
  const stepsMs = readings.map(({ timeMs }) => timeMs)
  const stopsMs = stepsMs.filter((ms, at) => (at === stepsMs.length - 1 ? ms < endMs : isBeforeGap(stepsMs, at)))
  let freshMs = 0
  // A gauge can keep its value, so it is suspect only before its series stops.
  const canBeRepeated = (reading: Reading): boolean =>
    hasCounters(reading)
      ? reading.timeMs - freshMs <= LOOKBACK_MS
      : stopsMs.some((ms) => ms >= reading.timeMs && ms - reading.timeMs < LOOKBACK_MS)
  const fresh = readings.filter((reading) => {
    if (reading.isFresh) freshMs = reading.timeMs
    return reading.isFresh || !canBeRepeated(reading)
  })
  const timesMs = fresh.map(({ timeMs }) => timeMs)
  return fresh.filter((each, at) => each.counters.has('uptime') || !isBeforeGap(timesMs, at) || !hasCounters(each))
}
