import type { Prng } from '../../../src/base/kernel/prng.ts'

const NUMBERS = [0, -1, 1, 0x7fffffff, -0x80000000, 0xfffff, 0x100000, 127, 128, 255, 65_535, 1_000_000] as const
const TEXTS = [
  '',
  ' ',
  '=',
  '-1',
  '0',
  '1e999',
  '99999999999999999999',
  '\u0000',
  '\\',
  '\\u12',
  '%',
  '${x}',
  'é',
  '\ufffe',
  '../..',
  '[',
  ']',
  ';',
  '#',
  ':::',
  '|',
  'true',
  'null',
  '\r',
  '\n\n',
  '\t',
] as const
const REPEATED_MAX = 5_000

/** Returns a copy with one to four changes. */
export function mutated(prng: Prng, bytes: Buffer): Buffer {
  let result: Buffer = Buffer.from(bytes)
  for (let left = prng.between(1, 4); left > 0; left--) result = changed(prng, result)
  return result
}

function changed(prng: Prng, bytes: Buffer): Buffer {
  const at = prng.below(bytes.length + 1)
  const to = Math.min(bytes.length, at + prng.between(1, 16))
  switch (prng.below(7)) {
    case 0:
      if (at < bytes.length) bytes[at] = (bytes[at] ?? 0) ^ (1 << prng.below(8))
      return bytes
    case 1:
      if (at + 4 <= bytes.length) bytes.writeInt32BE(prng.pick(NUMBERS), at)
      return bytes
    case 2:
      return bytes.subarray(0, at)
    case 3:
      return Buffer.concat([bytes.subarray(0, at), bytes.subarray(to)])
    case 4:
      return Buffer.concat([bytes.subarray(0, to), bytes.subarray(at)])
    case 5: {
      const more = Buffer.alloc(prng.between(1, 16))
      prng.fill(more)
      return Buffer.concat([bytes.subarray(0, at), more, bytes.subarray(at)])
    }
    default:
      bytes.fill(prng.pick([0, 0xff, 0x7f, 0x2f]), at, to)
      return bytes
  }
}

/** The same for text: changes lines, numbers and single characters. */
export function mutatedText(prng: Prng, text: string): string {
  let result = text
  for (let left = prng.between(1, 5); left > 0; left--) result = changedText(prng, result)
  return result
}

function changedText(prng: Prng, text: string): string {
  const lines = text.split('\n')
  const at = prng.below(lines.length)
  const line = lines[at] ?? ''
  const place = prng.below(line.length + 1)
  switch (prng.below(7)) {
    case 0:
      lines.splice(at, 1)
      break
    case 1:
      lines.splice(prng.below(lines.length + 1), 0, line)
      break
    case 2:
      lines[at] = line.replace(/\d+/, () => String(prng.pick(NUMBERS)))
      break
    case 3:
      lines[at] = line.slice(0, place) + prng.pick(TEXTS) + line.slice(place)
      break
    case 4:
      lines[at] = line.slice(0, place)
      break
    case 5:
      lines[at] = line.slice(0, place) + (line[place] ?? 'x').repeat(prng.between(2, REPEATED_MAX)) + line.slice(place)
      break
    default:
      lines[at] = line.replace(/=.*/, () => `=${prng.pick(TEXTS)}`)
  }
  return lines.join('\n')
}
