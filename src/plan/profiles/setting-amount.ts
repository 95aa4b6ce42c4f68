import { bytesOf, microsecondsOf, numberOf } from '../../base/kernel/quantity.ts'
import { findKnob } from '../../config/catalogue/catalogue.ts'

const MICROSECONDS: Readonly<Record<string, number>> = { ms: 1e3, s: 1e6, min: 6e7, hours: 3.6e9 }
const BYTES: Readonly<Record<string, number>> = { bytes: 1, KiB: 1_024 }

/**
 * ZooKeeper reads only plain numbers. A flag also takes `10k`, `1e6`, `4MiB` and `5ms`, as all other flags do.
 *
 * @returns the number in the unit of the setting; any other text as it is
 */
export function plainAmount(key: string, text: string): string {
  const { type, unit = '' } = findKnob(key) ?? {}
  if ((type !== 'int' && type !== 'bytes' && type !== 'duration-ms') || !/^[\d.]+\s*[a-wyzµ]/i.test(text)) return text
  const amount = /^[\d.]+e\d+$/i.test(text) ? Number(text) : amountIn(unit, text)
  return Number.isSafeInteger(amount) ? String(amount) : text
}

function amountIn(unit: string, text: string): number {
  const [us, bytes] = [MICROSECONDS, BYTES].map((sizes) => sizes[unit])
  if (us !== undefined) return (microsecondsOf(text) ?? NaN) / us
  return bytes === undefined ? numberOf(text) : (bytesOf(text, 'zktune') ?? NaN) / bytes
}
