/** The record as a file: JSON with one line for each value, which people can read and complete. */
import { didYouMean } from '../../base/kernel/did-you-mean.ts'
import { ZktuneError } from '../../base/kernel/errors.ts'
import { isRecord, jsonRecordIn } from '../../base/kernel/shape.ts'
import { FACT_KINDS, FACT_NAMES } from './fact-kinds.ts'
import { SERVERS_MAX, stated, type Fact, type FactName, type Facts, type Observed, type Period } from './production.ts'

const MARK = 'zktuneProduction'
const FORMAT = 1
const UNKNOWN = 'unknown'
const BASES: readonly unknown[] = ['measured', 'estimated', 'stated']
const PERIODS: readonly unknown[] = ['moment', 'interval', 'uptime']
const VALUE_MAX = 2 ** 64
const DEMAND_MAX = 1e15
const HEAD_LENGTH = 4_096

export function recordText(facts: Observed): string {
  const lines = FACT_NAMES.map((name) => `    "${name}": ${spaced(facts[name] ?? UNKNOWN)}`)
  const latency = facts.latency === undefined ? '' : `,\n  "latency": ${spaced(facts.latency)}`
  return `{\n  "${MARK}": ${FORMAT},\n  "facts": {\n${lines.join(',\n')}\n  }${latency}\n}\n`
}

/** Also for a damaged record. A program that sorts the keys puts the mark last. */
export function isRecordText(text: string): boolean {
  return /^\s*\{/.test(text) && `${text.slice(0, HEAD_LENGTH)}${text.slice(-HEAD_LENGTH)}`.includes(`"${MARK}"`)
}

/** A plain number or text in place of a value counts as stated. @throws ZktuneError DamagedFile, NotSupported */
export function readRecord(file: string, text: string): Facts {
  const damaged = (what: string, mend = 'Correct it, or save the metrics again with zktune inspect --save.'): never => {
    throw new ZktuneError('DamagedFile', { where: file, what, mend })
  }
  const { [MARK]: format, facts } =
    jsonRecordIn(text) ?? damaged('the saved metrics are cut off, or are not valid JSON')
  if (typeof format === 'number' && format > FORMAT) {
    const what = `a later release of zktune saved these metrics, in format ${format}`
    throw new ZktuneError('NotSupported', { where: file, what, mend: 'Update zktune.' })
  }
  if (format !== FORMAT || !isRecord(facts))
    return damaged(`saved metrics need "${MARK}": ${FORMAT} and an object "facts"`)
  const read: Partial<Record<FactName, Fact<number | string>>> = {}
  for (const [key, written] of Object.entries(facts)) {
    const name = FACT_NAMES.find((known) => known === key)
    if (name === undefined)
      return damaged(`"${key}" is not a known production metric`, `Delete it.${didYouMean(key, FACT_NAMES)}`)
    if (written === UNKNOWN || written === null) continue
    const fact = isRecord(written) ? written : { ...stated(written, file) }
    const { value, basis, source, period = null } = fact
    if (!fits(name, value))
      return damaged(
        `"${name}" must be ${FACT_KINDS[name].unit === 'text' ? 'a short text' : 'a number from 0 on, without a unit'}, or "${UNKNOWN}"`,
      )
    const range = rangeOf(name)
    if (
      typeof value === 'number' &&
      (value < range.min || value > range.max || (range.isWhole && !Number.isInteger(value)))
    )
      return damaged(
        `"${name}" must be a ${range.isWhole ? 'whole ' : ''}number from ${range.min} to ${range.max}, got ${value}`,
      )
    if (!BASES.includes(basis) || typeof source !== 'string' || !(period === null || isPeriod(period)))
      return damaged(`"${name}" has no valid basis, source or period`)
    read[name] = { value, basis: basis as Fact['basis'], source, period }
  }
  return read as Facts
}

function fits(name: FactName, value: unknown): value is number | string {
  if (FACT_KINDS[name].unit === 'text') return typeof value === 'string' && /^[\w.+-]{1,40}$/.test(value)
  return typeof value === 'number' && value >= 0 && value <= VALUE_MAX
}

function rangeOf(name: FactName): { readonly min: number; readonly max: number; readonly isWhole?: boolean } {
  if (name === 'voters' || name === 'observers')
    return { min: name === 'voters' ? 1 : 0, max: SERVERS_MAX, isWhole: true }
  if (/sessionTimeoutMs$/i.test(name)) return { min: 1, max: 2 ** 31 - 1 }
  if (name === 'heapBytes' || name === 'memoryBytes') return { min: 2 ** 20, max: VALUE_MAX }
  if (name === 'cores') return { min: 0.01, max: 100_000 }
  const { unit, grows } = FACT_KINDS[name]
  if (unit === 'share') return { min: 0, max: 1 }
  return { min: 0, max: grows ? DEMAND_MAX : VALUE_MAX }
}

const ISO_TIME = /^\d{4}-(0[1-9]|1[0-2])-(0[1-9]|[12]\d|3[01])[T ]([01]\d|2[0-3]):[0-5]\d/

function isPeriod(period: unknown): period is Period {
  if (!isRecord(period)) return false
  const { kind, seconds, leastSeconds = 0, end } = period
  if (typeof leastSeconds !== 'number' || leastSeconds < 0) return false
  const isTime = end === null || (typeof end === 'string' && ISO_TIME.test(end))
  return PERIODS.includes(kind) && (seconds === null || (typeof seconds === 'number' && seconds >= 0)) && isTime
}

function spaced(value: unknown): string {
  const rounded = (_: string, each: unknown): unknown =>
    typeof each === 'number' && !Number.isInteger(each) ? Number(each.toPrecision(4)) : each
  return JSON.stringify(value, rounded, 1).replaceAll(/\n */g, ' ')
}
