import { createHmac, randomBytes } from 'node:crypto'

/** With shorter names, different znodes of a large folder could get the same one. */
const LENGTH_MIN = 8
const KNOWN_MAX = 50_000

/** @returns the path as it is written to a trace */
export type PathNames = (path: string) => string

/**
 * Replaces each name in a path by random characters, as many as the name has but at least eight. The same znode always
 * gets the same name. Nothing leads back, because the key of the replacement exists only in memory.
 */
export function madeUpNames(): PathNames {
  const key = randomBytes(32)
  const known = new Map<string, string>()
  const of = (path: string): string => {
    const slash = path.lastIndexOf('/')
    if (slash < 0 || path === '/') return path
    const earlier = known.get(path)
    if (earlier !== undefined) return earlier
    const length = Math.max(LENGTH_MIN, Buffer.byteLength(path) - Buffer.byteLength(path.slice(0, slash + 1)))
    let name = ''
    for (let part = 0; name.length < length; part++) {
      name += createHmac('sha256', key).update(`${part}${path}`).digest('base64url')
    }
    const made = `${slash === 0 ? '' : of(path.slice(0, slash))}/${name.slice(0, length)}`
    if (known.size >= KNOWN_MAX) known.clear()
    known.set(path, made)
    return made
  }
  return of
}
