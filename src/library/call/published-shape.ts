/** The types of the published schema, as checks of parsed JSON. */
import { readFileSync } from 'node:fs'

import { misfitIn } from '../../base/io/shape-check.ts'
import type { Shape } from '../../base/kernel/shape.ts'

/** At the same relative path from `dist/` and from `src/`. */
const SCHEMA_FILE = new URL('../../../docs/result.schema.json', import.meta.url)
let definitions: Shape | null = null

/** @param name of a type in the published schema */
export function publishedShape(name: string): Shape {
  return { $ref: `#/$defs/${name}` }
}

/** `misfitIn` for a shape that contains published ones. */
export function publishedMisfitIn(value: unknown, shape: Shape): string | null {
  definitions ??= (JSON.parse(readFileSync(SCHEMA_FILE, 'utf8')) as { $defs: Shape }).$defs
  return misfitIn(value, shape, definitions)
}
