/** The bytes of one character of UTF-8 beyond ASCII, decoded as latin1. */
const SEQUENCE = /[\xc2-\xdf][\x80-\xbf]|[\xe0-\xef][\x80-\xbf]{2}|[\xf0-\xf4][\x80-\xbf]{3}/g

/** Apache reads zoo.cfg as latin1, but editors write UTF-8. Returns a text with parts of a file as the user sees them. */
export function asWritten(text: string): string {
  return text.replace(SEQUENCE, (bytes) => Buffer.from(bytes, 'latin1').toString('utf8'))
}
