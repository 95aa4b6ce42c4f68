import { readFileSync } from 'node:fs'
import { Ajv2020 } from 'ajv/dist/2020.js'

/** Location of the published schema, beside the documentation. */
export const SCHEMA_FILE = new URL('../../../docs/result.schema.json', import.meta.url)

const ajv = new Ajv2020({ allErrors: true }).addSchema(
  closed(JSON.parse(readFileSync(SCHEMA_FILE, 'utf8'))) as object,
  'published',
)

/**
 * Stricter than the published schema: unknown properties are errors too.
 *
 * @param name definition that the document must match
 * @returns one message for each error in the document
 */
export function faultsOf(document: unknown, name: string): readonly string[] {
  const validate = ajv.getSchema(`published#/$defs/${name}`)
  if (validate === undefined) return [`the schema has no definition ${name}`]
  void validate(document)
  return (validate.errors ?? []).map(({ instancePath, message, params }) => {
    return `${instancePath} ${message ?? ''} ${JSON.stringify(params)}`
  })
}

function closed(schema: unknown): unknown {
  if (Array.isArray(schema)) return schema.map(closed)
  if (typeof schema !== 'object' || schema === null) return schema
  const parts = Object.fromEntries(Object.entries(schema).map(([key, value]) => [key, closed(value)]))
  return 'properties' in schema && 'required' in schema ? { additionalProperties: false, ...parts } : parts
}
