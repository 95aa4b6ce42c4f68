/** The optional libraries of a server, which some settings need. */
import type { Facts } from './production.ts'

export const LIBRARIES = ['snappy', 'netty', 'tcnative'] as const
export type Library = (typeof LIBRARIES)[number]

/** The value of the fact `libraries`. */
export function librariesText(libraries: readonly Library[]): string {
  return libraries.join('+') || 'none'
}

/** Null: the class path is unknown. */
export function hasLibrary({ libraries }: Facts, library: Library): boolean | null {
  return libraries === undefined ? null : libraries.value.split('+').includes(library)
}
