/**
 * Tells a damaged result from a bug. Results of earlier releases need not match today's schema, so only a result that could
 * not be shown is compared with it.
 */
import { readFileSync } from 'node:fs'

import { ZktuneError } from '../../base/kernel/errors.ts'
import {
  fields,
  isRecord,
  jsonRecordIn,
  listOf,
  misfitIn,
  oneOf,
  optional,
  satisfying,
  type Shape,
} from '../../base/kernel/shape.ts'
import { resultText } from '../../harness/measure/read-run.ts'

/** The part of JSON Schema that the published schema uses. */
interface Schema {
  readonly $ref?: string
  readonly anyOf?: readonly Schema[]
  readonly type?: string
  readonly const?: unknown
  readonly enum?: readonly unknown[]
  readonly items?: Schema
  readonly properties?: Readonly<Record<string, Schema>>
  readonly additionalProperties?: Schema
  readonly required?: readonly string[]
}

/** At the same relative path from `dist/` and from `src/`. */
const SCHEMA_FILE = new URL('../../../docs/result.schema.json', import.meta.url)
let definitions: Readonly<Record<string, Schema>> | null = null

/** @param paths of saved runs or comparisons. @returns the damage of the first one that has any, or else the error */
export function explained(error: unknown, paths: readonly string[]): unknown {
  return error instanceof ZktuneError ? error : (paths.map(damageAt).find((each) => each !== null) ?? error)
}

/** @returns null for a result that matches the published schema, and without a result */
export function damageAt(path: string): ZktuneError | null {
  let result: ReturnType<typeof jsonRecordIn>
  try {
    result = jsonRecordIn(resultText(path))
  } catch {
    return null
  }
  if (result === null) return null
  const search = 'connect' in result ? 'RemoteAdvice' : 'RecommendDocument'
  const other = result['command'] === 'recommend' ? search : 'BenchResult'
  return damageOf(path, result, publishedShape(result['command'] === 'compare' ? 'CompareResult' : other))
}

/** A plan starts servers, so it is checked before its use. @throws ZktuneError BadConfigValue */
export function checkPlanOf(path: string, result: object): void {
  const damage = damageOf(path, result, fields({ plan: publishedShape('Plan') }))
  if (damage !== null) throw damage
}

/** @param name of a type in the published schema */
export function publishedShape(name: string): Shape {
  return (value) => shapeOf({ $ref: name })(value)
}

function damageOf(where: string, result: object, shape: Shape): ZktuneError | null {
  const misfit = misfitIn(result, shape)
  if (misfit === null) return null
  const what = `the saved result is damaged: ${misfit}`
  return new ZktuneError('BadConfigValue', { where, what, mend: 'Use the files as zktune has written them.' })
}

function shapeOf(schema: Schema): Shape {
  const { $ref, anyOf, type, items, properties = {}, additionalProperties, required = [] } = schema
  definitions ??= (JSON.parse(readFileSync(SCHEMA_FILE, 'utf8')) as { $defs: Record<string, Schema> }).$defs
  if ($ref !== undefined) {
    let shape: Shape | undefined
    return (value) => (shape ??= shapeOf(definitions?.[$ref.replace('#/$defs/', '')] ?? {}))(value)
  }
  if (anyOf !== undefined) {
    const shapes = anyOf.map(shapeOf)
    // The variant with the longest place is the one that was meant.
    return (value) =>
      shapes
        .map((shape) => shape(value))
        .reduce((one, other) => (one === null || other === null ? null : other.length > one.length ? other : one))
  }
  if ('const' in schema || schema.enum !== undefined) return oneOf(schema.enum ?? [schema.const])
  if (type === 'array') return listOf(shapeOf(items ?? {}))
  if (type !== 'object')
    return satisfying((value) => type === undefined || type === (value === null ? 'null' : typeof value))
  const named = fields(
    Object.fromEntries(
      Object.entries(properties).map(([name, own]) => [
        name,
        required.includes(name) ? shapeOf(own) : optional(shapeOf(own)),
      ]),
    ),
  )
  const other = shapeOf(additionalProperties ?? {})
  return (value) => {
    const wrong = Object.entries(isRecord(value) ? value : {}).find(
      ([name, own]) => !(name in properties) && other(own) !== null,
    )
    return named(value) ?? (wrong === undefined ? null : `.${wrong[0]}`)
  }
}
