import {
  derChildren,
  derElement,
  DerError,
  DerTag,
  objectIdentifier,
  type DerElement,
} from '../../../base/kernel/der.ts'

/** The attribute types that have a name in RFC 2253; Java prints all others as numbers. */
const NAMES: Readonly<Record<string, string>> = {
  '2.5.4.3': 'CN',
  '2.5.4.6': 'C',
  '2.5.4.7': 'L',
  '2.5.4.8': 'ST',
  '2.5.4.9': 'STREET',
  '2.5.4.10': 'O',
  '2.5.4.11': 'OU',
  '0.9.2342.19200300.100.1.1': 'UID',
  '0.9.2342.19200300.100.1.25': 'DC',
}

/** PrintableString, UTF8String, TeletexString, IA5String, GeneralString, UniversalString, BMPString. */
const STRING_TAGS: ReadonlySet<number> = new Set([0x13, 0x0c, 0x14, 0x16, 0x1b, 0x1c, 0x1e])

/**
 * The subject of an X.509 certificate in the format of Java's `X500Principal.getName()`, which access lists contain:
 * RFC 2253, most specific part first, `CN=client,O=Example`.
 *
 *
 * @param certificate DER
 *
 * @returns null if the bytes are not a certificate
 */
export function certificateSubject(certificate: Uint8Array): string | null {
  try {
    const bytes = Buffer.from(certificate.buffer, certificate.byteOffset, certificate.byteLength)
    const [toBeSigned] = derChildren(derElement(bytes, DerTag.sequence), DerTag.sequence)
    const fields = derChildren(toBeSigned, DerTag.sequence)
    // The fields are [version] serialNumber signature issuer validity subject. Version 1 certificates have no version
    // field.
    const subject = fields[fields[0]?.tag === DerTag.context0 ? 5 : 4]
    return derChildren(subject, DerTag.sequence).map(relativeName).reverse().join(',')
  } catch (error) {
    if (error instanceof DerError) return null
    throw error
  }
}

function relativeName(set: DerElement): string {
  return derChildren(set, DerTag.set)
    .map((attribute) => {
      const [type, value] = derChildren(attribute, DerTag.sequence)
      const oid = objectIdentifier(type)
      if (value === undefined) throw new DerError('an attribute without a value')
      const name = NAMES[oid]
      const text =
        name === undefined || !STRING_TAGS.has(value.tag) ? `#${value.bytes.toString('hex')}` : escaped(value)
      return `${name ?? oid}=${text}`
    })
    .join('+')
}

/** Decodes every string type as UTF-8, even if it is not. Java does the same, and the results must match. */
function escaped(value: DerElement): string {
  const text = value.content
    .toString('utf8')
    .replaceAll(/[,=+<>#;"\\]/g, '\\$&')
    .replaceAll('\0', '\\00')
  const [lead = ''] = /^[ \r]*/.exec(text) ?? []
  if (lead.length === text.length) return text.replaceAll(/[ \r]/g, '\\$&')
  const [trail = ''] = /[ \r]*$/.exec(text) ?? []
  const middle = text.slice(lead.length, text.length - trail.length)
  return lead.replaceAll(/[ \r]/g, '\\$&') + middle + trail.replaceAll(/[ \r]/g, '\\$&')
}
