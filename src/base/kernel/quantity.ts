/**
 * Durations, sizes and counts as people write them: a decimal number directly followed by its unit. The unit is
 * required where its absence would be ambiguous.
 */
import { ZktuneError } from './errors.ts'

const QUANTITY = /^(\d+(?:\.\d+)?|\.\d+)([A-Za-zµ]*)$/
const SIZE = /^((?:\d+(?:\.\d*)?|\.\d+)(?:[eE][+-]?\d+)?)([A-Za-z]*)$/

export const US_PER_UNIT = new Map(Object.entries({ us: 1, µs: 1, ms: 1e3, s: 1e6, m: 6e7, min: 6e7, h: 3.6e9 }))

/** Each program has its own units for sizes: `1G` is a GiB for Java and Docker, and 10^9 bytes for Kubernetes. */
const BYTES_PER_UNIT = {
  zktune: new Map([['', 1], ['B', 1], ['KB', 1e3], ...powers(1024, 'KiB MiB GiB'), ...powers(1000, 'kB MB GB')]),
  java: new Map([['', 1], ...powers(1024, 'k m g t')]),
  docker: new Map([
    ['', 1],
    ['b', 1],
    ...['k m g t', 'kb mb gb tb', 'ki mi gi ti', 'kib mib gib tib'].flatMap((units) => powers(1024, units)),
  ]),
  kubernetes: new Map([['', 1], ...powers(1000, 'k M G T P E'), ...powers(1024, 'Ki Mi Gi Ti Pi Ei')]),
}

function powers(base: number, units: string): (readonly [string, number])[] {
  return units.split(' ').map((unit, index) => [unit, base ** (index + 1)])
}

const ONES_PER_UNIT = new Map([
  ['', 1],
  ['k', 1e3],
  ['K', 1e3],
  ['M', 1e6],
])

export interface QuantityRange {
  /** The flag, or the file and key, that the error names. */
  readonly where: string
  readonly min?: number
  readonly max?: number
}

/**
 * Accepts `30s`, `250ms`, `1.5m`, `1h`. Only `0` needs no unit.
 *
 * @returns whole milliseconds
 * @throws ZktuneError BadConfigValue
 */
export function parseDurationMs(text: string, range: QuantityRange): number {
  const kind = 'a duration such as 30s, 250ms, 5m or 1h'
  const match = split(text)
  if (match === null) throw badQuantity(text, kind, range, `Write ${kind.slice(kind.indexOf('such as ') + 8)}.`)
  if (match.unit === '' && match.number !== 0) {
    throw badQuantity(text, kind, range, `Add a unit: ${text}s or ${text}ms.`)
  }
  const factor = match.unit === '' ? 1 : (US_PER_UNIT.get(match.unit) ?? 0) / 1_000
  if (factor < 1) throw badQuantity(text, kind, range, 'The units are ms, s, m and h.')
  return within(Math.round(match.number * factor), text, range, 'ms')
}

/**
 * Accepts `1024`, `1KiB`, `1.5MiB`, `1kB` (1000).
 *
 * @returns whole bytes
 * @throws ZktuneError BadConfigValue
 */
export function parseSizeBytes(text: string, range: QuantityRange): number {
  const kind = 'a size such as 512, 1KiB or 2MB'
  const match = split(text)
  if (match === null) throw badQuantity(text, kind, range, 'Write 512 (bytes), 1KiB (1024 bytes) or 1kB (1000 bytes).')
  const bytes = bytesOf(text.trim(), 'zktune')
  if (bytes === null) {
    const letter = match.unit.slice(0, 1).toUpperCase()
    const mend = /^[kmg]$/i.test(match.unit)
      ? `Write ${match.digits}${letter}iB (powers of 1024) or ${match.digits}${letter}B (powers of 1000).`
      : 'The units are B, KiB, MiB, GiB (powers of 1024) and kB, MB, GB (powers of 1000).'
    throw badQuantity(text, kind, range, mend)
  }
  return within(Math.round(bytes), text, range, 'bytes')
}

/** @returns null if the text is no size in that notation */
export function bytesOf(text: string, notation: keyof typeof BYTES_PER_UNIT): number | null {
  const ignoresCase = notation === 'java' || notation === 'docker'
  const [, digits, unit = ''] = SIZE.exec(notation === 'docker' ? text.replace(' ', '') : text) ?? []
  const factor = BYTES_PER_UNIT[notation].get(ignoresCase ? unit.toLowerCase() : unit)
  return digits === undefined || factor === undefined ? null : Number(digits) * factor
}

/** Accepts `5%` and `0.1 %`, and a number alone if it is 0 or the sign is optional. @returns NaN for other texts */
export function percentOf(text: string, sign: 'required' | 'optional' = 'required'): number {
  const [, digits, given] = /^(\d+(?:\.\d+)?)\s*(%?)$/.exec(text.trim()) ?? []
  return given === '%' || sign === 'optional' || Number(digits) === 0 ? Number(digits) : Number.NaN
}

/** The inverse of `parseDurationMs`. */
export function durationArgument(ms: number): string {
  return `${ms / 1_000}s`
}

/** The inverse of `parseSizeBytes`: the largest binary unit without a fraction. */
export function sizeArgument(bytes: number): string {
  const [unit, size] = powers(1024, 'KiB MiB GiB').findLast(([, each]) => bytes >= each && bytes % each === 0) ?? [
    'B',
    1,
  ]
  return `${bytes / size}${unit}`
}

/**
 * Accepts `16`, `10k` (10,000), `1.5M`.
 *
 * @throws ZktuneError BadConfigValue, also for a fraction
 */
export function parseCount(text: string, range: QuantityRange): number {
  const kind = 'a whole number such as 16 or 10k'
  const match = split(text)
  const factor = match === null ? undefined : ONES_PER_UNIT.get(match.unit)
  if (match === null || factor === undefined) throw badQuantity(text, kind, range, 'Write 16, or 10k for 10000.')
  const count = match.number * factor
  // Floating point makes 1.1k slightly different from the whole number 1100.
  if (Math.abs(count - Math.round(count)) > 1e-6) throw badQuantity(text, kind, range, 'Write 16, or 10k for 10000.')
  return within(Math.round(count), text, range, '')
}

function split(text: string): { readonly number: number; readonly digits: string; readonly unit: string } | null {
  const match = QUANTITY.exec(text.trim())
  if (match === null) return null
  const [, digits = '', unit = ''] = match
  return { number: Number(digits), digits, unit }
}

function within(value: number, text: string, range: QuantityRange, unit: string): number {
  const { min = 0, max = Number.MAX_SAFE_INTEGER } = range
  if (value >= min && value <= max) return value
  const bound = `${value < min ? `at least ${min}` : `at most ${max}`}${unit === '' ? '' : ` ${unit}`}`
  throw new ZktuneError('BadConfigValue', {
    where: range.where,
    what: `"${text}" is out of range`,
    mend: `Use a value that is ${bound}.`,
  })
}

function badQuantity(text: string, kind: string, range: QuantityRange, mend: string): ZktuneError {
  return new ZktuneError('BadConfigValue', { where: range.where, what: `"${text}" is not ${kind}`, mend })
}
