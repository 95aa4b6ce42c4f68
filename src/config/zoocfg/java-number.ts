/** Parses numbers exactly like Java. Each function returns null where Java throws an exception. */

const DECIMAL = /^[+-]?[0-9]+$/
const INT_MIN = -(2 ** 31)
const INT_MAX = 2 ** 31 - 1

/** `Integer.parseInt`: no blanks, no units, 32 bits. */
export function javaInt(text: string): number | null {
  if (!DECIMAL.test(text)) return null
  const value = Number(text) + 0 // "-0" is 0
  return value >= INT_MIN && value <= INT_MAX ? value : null
}

/** `Long.parseLong`, but only up to the safe integers of JavaScript. */
export function javaLong(text: string): number | null {
  if (!DECIMAL.test(text)) return null
  const value = Number(text) + 0
  return Number.isSafeInteger(value) ? value : null
}

/** `Double.parseDouble` for decimal numbers, which may end in f or d. */
export function javaDouble(text: string): number | null {
  return /^[+-]?(\d+(\.\d*)?|\.\d+)(e[+-]?\d+)?[fd]?$/i.test(text) ? Number.parseFloat(text) : null
}

/** `Integer.decode`, which `Integer.getInteger` uses: also 0x1f, #1f and the octal 037. */
export function javaDecodedInt(text: string): number | null {
  const match = /^([+-]?)(?:(?:0[xX]|#)([0-9a-fA-F]+)|0([0-7]+)|(0|[1-9][0-9]*))$/.exec(text)
  if (match === null) return null
  const [, sign, hexadecimal, octal, decimal] = match
  let magnitude = Number(decimal)
  if (hexadecimal !== undefined) magnitude = Number.parseInt(hexadecimal, 16)
  else if (octal !== undefined) magnitude = Number.parseInt(octal, 8)
  const value = sign === '-' ? -magnitude + 0 : magnitude
  return value >= INT_MIN && value <= INT_MAX ? value : null
}

/**
 * A whole number of a setting for which Apache refuses other text. It reads these as decimal numbers, so `010` is 10, and most
 * of them in 32 bits. Source: QuorumPeerConfig, PrometheusMetricsProvider.
 */
export function strictNumber(key: string, text: string): number | null {
  return /^(jvm\.pause|weight)\.|workerShutdownTimeoutMs$/.test(key) ? javaLong(text) : javaInt(text)
}

/** `true` or `false` in any case, like QuorumPeerConfig.parseBoolean. */
export function javaSwitch(text: string): boolean | null {
  const word = text.toLowerCase()
  if (word === 'true') return true
  return word === 'false' ? false : null
}
