/** Checks the fields of parsed JSON before code relies on them. Fields that a shape does not name are allowed. */

/** @returns null for a value that fits; otherwise the place of the first part that does not: `.run.faults[0]`, or `` for the value */
export type Shape = (value: unknown) => string | null

export function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}

/** @returns null for a text that is not a JSON object. A byte order mark is ignored. */
export function jsonRecordIn(text: string): Readonly<Record<string, unknown>> | null {
  try {
    const value: unknown = JSON.parse(text.startsWith('\uFEFF') ? text.slice(1) : text)
    return isRecord(value) ? value : null
  } catch {
    return null
  }
}

export function satisfying(fits: (value: unknown) => boolean): Shape {
  return (value) => (fits(value) ? null : '')
}

export const TEXT = satisfying((value) => typeof value === 'string')
export const NUMBER = satisfying(Number.isFinite)
export const BOOLEAN = satisfying((value) => typeof value === 'boolean')

export function numberFrom(min: number, max: number): Shape {
  return satisfying((value) => typeof value === 'number' && value >= min && value <= max)
}

export function wholeFrom(min: number, max = Number.MAX_SAFE_INTEGER): Shape {
  const inRange = numberFrom(min, max)
  return (value) => (Number.isInteger(value) ? inRange(value) : '')
}

export function oneOf(values: readonly unknown[]): Shape {
  return satisfying((value) => values.includes(value))
}

export function orNull(shape: Shape): Shape {
  return (value) => (value === null ? null : shape(value))
}

export function optional(shape: Shape): Shape {
  return (value) => (value === undefined ? null : shape(value))
}

export function listOf(item: Shape, lengthMax = Infinity): Shape {
  return (value) => {
    if (!Array.isArray(value) || value.length > lengthMax) return ''
    for (const [index, each] of value.entries()) {
      const place = item(each)
      if (place !== null) return `[${index}]${place}`
    }
    return null
  }
}

/** An object with any names. Each value has this shape. */
export function recordOf(item: Shape): Shape {
  return (value) =>
    isRecord(value) ? fields(Object.fromEntries(Object.keys(value).map((name) => [name, item])))(value) : ''
}

export function fields(shapes: Readonly<Record<string, Shape>>): Shape {
  const entries = Object.entries(shapes)
  return (value) => {
    if (!isRecord(value)) return ''
    for (const [name, shape] of entries) {
      const place = shape(value[name])
      if (place !== null) return `.${name}${place}`
    }
    return null
  }
}

/** A union of objects, of which the field `tag` selects one. */
export function variants(tag: string, shapes: Readonly<Record<string, Shape>>): Shape {
  return (value) => {
    if (!isRecord(value)) return ''
    const name = value[tag]
    const shape = typeof name === 'string' && Object.hasOwn(shapes, name) ? shapes[name] : undefined
    return shape === undefined ? `.${tag}` : shape(value)
  }
}

/** @returns the problem as a clause; null when the value fits */
export function misfitIn(value: unknown, shape: Shape): string | null {
  const place = shape(value)
  if (place === null) return null
  return place === '' ? 'this is not a JSON object' : `the field "${place.slice(1)}" is missing or has a wrong value`
}
