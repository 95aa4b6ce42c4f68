/** A zxid as ZooKeeper prints it: `0x1a`, and `0xffffffffffffffff` for -1. */
export function zxidText(zxid: number): string
export function zxidText(zxid: number | null): string | null
export function zxidText(zxid: number | null): string | null {
  return zxid === null ? null : `0x${(zxid < 0 ? BigInt.asUintN(64, BigInt(zxid)) : zxid).toString(16)}`
}

/** Accepts hexadecimal with the prefix `0x`, or decimal. @returns null for other texts */
export function parseZxid(text: string): bigint | null {
  return /^(0x[0-9a-f]{1,16}|\d{1,19})$/i.test(text) ? BigInt(text) : null
}
