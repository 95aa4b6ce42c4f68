import type { JavaJson } from './java-json.ts'

export type Fields = Readonly<Record<string, JavaJson>>

/** The result of an AdminServer command: its fields, or an error. */
export type CommandResult = Fields | { readonly error: string }
