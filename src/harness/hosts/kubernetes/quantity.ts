/** Quantities of the Kubernetes API: `2`, `500m`, `4Gi`. */
import { bytesOf } from '../../../base/kernel/quantity.ts'
import { ZktuneError } from '../../../base/kernel/errors.ts'

const QUANTITY = /^((?:\d+(?:\.\d*)?|\.\d+)(?:[eE][+-]?\d+)?)\s*([A-Za-z]*)$/

interface QuantityLimits {
  /** The flag that the error names. */
  readonly where: string
  /** In the notation of Kubernetes: `500m`, `1Gi`. */
  readonly min: string
  readonly max: string
}

/**
 * Accepts `2`, `0.5` and `500m`.
 *
 * @returns the text for the manifest
 * @throws ZktuneError BadConfigValue
 */
export function checkCpu(text: string, limits: QuantityLimits): string {
  const cores = coresOf(text)
  if (cores === null) {
    const mend = 'Write a number of cores, such as 2, or thousandths of a core, such as 500m.'
    throw bad(limits, `"${text}" is not a number of CPU cores`, mend)
  }
  return within(text, cores, coresOf, limits)
}

/**
 * Accepts `512Mi`, `2Gi` and `2G`.
 *
 * @returns the text for the manifest
 * @throws ZktuneError BadConfigValue
 */
export function checkBytes(text: string, limits: QuantityLimits): string {
  const read = (size: string): number | null => bytesOf(size, 'kubernetes')
  const bytes = read(text)
  if (bytes !== null) return within(text, bytes, read, limits)
  const [, digits = '', unit = ''] = QUANTITY.exec(text.trim()) ?? []
  const mend = /^[KMGT]i?b?$/i.test(unit)
    ? `Write ${digits}${unit.slice(0, 1).toUpperCase()}i.`
    : 'Write for example 512Mi or 2Gi.'
  if (unit === 'm') throw bad(limits, `"${text}" means thousandths of a byte`, mend)
  throw bad(limits, `"${text}" is not a size in the notation of Kubernetes`, mend)
}

function coresOf(text: string): number | null {
  const [, digits, unit] = QUANTITY.exec(text) ?? []
  if (digits === undefined || /\s/.test(text) || (unit !== '' && unit !== 'm')) return null
  const cores = unit === 'm' ? Number(digits) / 1_000 : Number(digits)
  // The API refuses parts of a thousandth.
  return Math.abs(cores * 1_000 - Math.round(cores * 1_000)) > 1e-6 ? null : cores
}

function within(text: string, value: number, read: (text: string) => number | null, limits: QuantityLimits): string {
  const { min, max } = limits
  if (value < (read(min) ?? 0)) throw bad(limits, `"${text}" is too little`, `Use at least ${min}.`)
  if (value > (read(max) ?? Infinity)) throw bad(limits, `"${text}" is too much`, `Use at most ${max}.`)
  return text
}

function bad({ where }: QuantityLimits, what: string, mend: string): ZktuneError {
  return new ZktuneError('BadConfigValue', { where, what, mend })
}
