/** The number that Apache ZooKeeper makes of the text of a setting. */
import { findKnob } from '../catalogue/catalogue.ts'
import { javaDecodedInt, javaLong, strictNumber } from '../zoocfg/java-number.ts'

type UsedNumber =
  | { readonly kind: 'written' | 'minimum'; readonly value: number }
  /** Apache uses the default. `why` is a clause. */
  | { readonly kind: 'default'; readonly why: string }
  /** Apache does not start. */
  | { readonly kind: 'refused' }

/** For a setting whose value is a whole number. */
export function usedNumber(key: string, written: string): UsedNumber {
  const knob = findKnob(key)
  const isStrict = knob?.onInvalid === 'refuse'
  const value = isStrict ? strictNumber(key, written) : (javaDecodedInt(written) ?? javaLong(written))
  if (value === null) return isStrict ? { kind: 'refused' } : { kind: 'default', why: 'it is not a whole number' }
  if (key.startsWith('jute.') && value > 2 ** 31 - 1) return { kind: 'default', why: 'it does not fit in 32 bits' }
  const minimum = knob?.isRaisedToMin === true ? knob.min : undefined
  return minimum !== undefined && value < minimum ? { kind: 'minimum', value: minimum } : { kind: 'written', value }
}
