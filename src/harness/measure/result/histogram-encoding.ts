/**
 * The standard encoding of HdrHistogram, as its logs contain it: V2, compressed, base64. Source: `AbstractHistogram.encodeIntoByteBuffer`
 * and `ZigZagEncoding` of the Java library. Readers reject or misread a histogram whose normalizing index offset is not 0.
 */
import { deflateSync } from 'node:zlib'
import { LARGEST_US } from '../../../base/stats/latency-histogram.ts'
import type { SparseHistogram } from '../../../base/stats/latency-histogram.ts'

const COOKIE = 0x1c849313
const COMPRESSED_COOKIE = 0x1c849314
const HEADER_BYTES = 40
const SIGNIFICANT_DIGITS = 3

/** Minimum and maximum are only as exact as their bucket. */
export function encodeHistogram({ pairs }: SparseHistogram): string {
  const counts: number[] = []
  let next = 0
  for (let at = 0; at < pairs.length; at += 2) {
    const bucket = pairs[at] as number
    // A negative number stands for that many empty buckets, 0 for a single one.
    if (bucket - next === 1) putNumber(counts, 0)
    else if (bucket > next) putNumber(counts, next - bucket)
    putNumber(counts, pairs[at + 1] as number)
    next = bucket + 1
  }
  const header = Buffer.alloc(HEADER_BYTES)
  header.writeInt32BE(COOKIE, 0)
  header.writeInt32BE(counts.length, 4)
  header.writeInt32BE(0, 8) // normalizing index offset
  header.writeInt32BE(SIGNIFICANT_DIGITS, 12)
  header.writeBigInt64BE(1n, 16) // lowest discernible value
  header.writeBigInt64BE(BigInt(LARGEST_US), 24)
  header.writeDoubleBE(1, 32) // factor from stored to real values
  const compressed = deflateSync(Buffer.concat([header, Buffer.from(counts)]))
  const envelope = Buffer.alloc(8)
  envelope.writeInt32BE(COMPRESSED_COOKIE, 0)
  envelope.writeInt32BE(compressed.length, 4)
  return Buffer.concat([envelope, compressed]).toString('base64')
}

/** ZigZag and LEB128: seven bits per byte, the lowest first; small numbers of either sign are short. */
function putNumber(bytes: number[], value: number): void {
  let left = value >= 0 ? 2 * value : -2 * value - 1
  for (; left >= 128; left = Math.floor(left / 128)) bytes.push((left % 128) | 128)
  bytes.push(left)
}
