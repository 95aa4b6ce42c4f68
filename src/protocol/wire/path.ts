/**
 * Rules for znode paths. Servers check create, setData, setACL and check; clients check before sending. Paths are
 * compared by UTF-16 code units without normalisation.
 *
 * Source: PathUtils.validatePath (Apache ZooKeeper 3.9).
 */

const SLASH = 0x2f
const DOT = 0x2e

/** @returns the error as the end of a sentence; null when the path is valid */
export function validatePath(path: string): string | null {
  const length = path.length
  if (length === 0) return 'is empty'
  if (path.charCodeAt(0) !== SLASH) return 'does not start with "/"'
  if (length === 1) return null
  if (path.charCodeAt(length - 1) === SLASH) return 'ends with "/"'

  let elementStart = 1
  for (let index = 1; index <= length; index++) {
    const unit = index === length ? SLASH : path.charCodeAt(index)
    if (unit !== SLASH) {
      if (isForbidden(unit)) return `has the character ${codePointText(unit)} at ${index}`
      continue
    }
    const elementLength = index - elementStart
    if (elementLength === 0) return `has an empty element at ${elementStart}`
    if (path.charCodeAt(elementStart) === DOT) {
      const isDots = elementLength === 1 || (elementLength === 2 && path.charCodeAt(elementStart + 1) === DOT)
      if (isDots) return `has a relative element at ${elementStart}`
    }
    elementStart = index + 1
  }
  return null
}

/**
 * Validates the path of a create request. The last element of a sequential path may be empty, because the server
 * appends the sequence number.
 */
export function validateCreatePath(path: string, isSequential: boolean): string | null {
  return validatePath(isSequential ? `${path}1` : path)
}

/** @param path any path except the root @returns `/` for a child of the root */
export function parentPath(path: string): string {
  const slash = path.lastIndexOf('/')
  return slash <= 0 ? '/' : path.slice(0, slash)
}

/** Control characters, surrogates (and so all characters above U+FFFF), the private use area and the specials. */
function isForbidden(unit: number): boolean {
  if (unit > 0x1f && unit < 0x7f) return false
  return unit <= 0x1f || unit <= 0x9f || (unit >= 0xd800 && unit <= 0xf8ff) || unit >= 0xfff0
}

function codePointText(unit: number): string {
  return `U+${unit.toString(16).toUpperCase().padStart(4, '0')}`
}
