/** The bytes are not valid DER, or do not have the expected structure. */
export class DerError extends Error {
  override readonly name = 'DerError'
}

/** One DER element (X.690). */
export interface DerElement {
  /** The first octet, including class and form: 0x30 is a SEQUENCE. Tags above 30 need more octets and are rejected. */
  readonly tag: number
  /** A view of the content octets. */
  readonly content: Buffer
  /** A view of the whole element, including tag and length. */
  readonly bytes: Buffer
}

export const DerTag = {
  integer: 0x02,
  octetString: 0x04,
  objectIdentifier: 0x06,
  sequence: 0x30,
  set: 0x31,
  /** Context-specific and constructed, number 0. */
  context0: 0xa0,
} as const

/** The consecutive elements in `bytes`. @throws DerError */
export function derElements(bytes: Buffer): DerElement[] {
  const elements: DerElement[] = []
  for (let at = 0; at < bytes.length;) {
    const element = derElementAt(bytes, at)
    elements.push(element)
    at += element.bytes.length
  }
  return elements
}

/** The first element in `bytes`; bytes after it are ignored. @throws DerError, also for another tag */
export function derElement(bytes: Buffer, tag: number): DerElement {
  const element = derElementAt(bytes, 0)
  if (element.tag !== tag) throw new DerError(`expected tag ${tag}, got ${element.tag}`)
  return element
}

/** The elements inside a constructed element. @throws DerError, also for another tag */
export function derChildren(element: DerElement | undefined, tag: number): DerElement[] {
  if (element === undefined || element.tag !== tag) throw new DerError(`expected an element with tag ${tag}`)
  return derElements(element.content)
}

/** In dotted form: `1.2.840.113549.1.7.1`. @throws DerError */
export function objectIdentifier(element: DerElement | undefined): string {
  if (element === undefined || element.tag !== DerTag.objectIdentifier)
    throw new DerError('expected an object identifier')
  const parts: number[] = []
  let value = 0
  for (const octet of element.content) {
    if (value > Number.MAX_SAFE_INTEGER / 128) throw new DerError('an object identifier component does not fit 53 bits')
    value = value * 128 + (octet & 0x7f)
    if ((octet & 0x80) !== 0) continue
    if (parts.length === 0) {
      const first = Math.min(2, Math.floor(value / 40))
      parts.push(first, value - first * 40)
    } else {
      parts.push(value)
    }
    value = 0
  }
  return parts.join('.')
}

function derElementAt(bytes: Buffer, at: number): DerElement {
  const tag = bytes[at]
  const short = bytes[at + 1]
  if (tag === undefined || short === undefined) throw new DerError('the element ends before its length')
  if ((tag & 0x1f) === 0x1f) throw new DerError('tags of more than one octet are not supported')
  let length = short
  let contentAt = at + 2
  if (short >= 0x80) {
    const octets = short & 0x7f
    if (octets === 0 || octets > 4 || contentAt + octets > bytes.length)
      throw new DerError('invalid or unsupported length encoding')
    length = bytes.readUIntBE(contentAt, octets)
    contentAt += octets
  }
  const end = contentAt + length
  if (end > bytes.length)
    throw new DerError(`the element needs ${length} bytes but ${bytes.length - contentAt} are left`)
  return { tag, content: bytes.subarray(contentAt, end), bytes: bytes.subarray(at, end) }
}
