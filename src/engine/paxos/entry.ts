/** A position in the replicated log, from 1. 0 means none. */
export type Slot = number & { readonly brand: 'slot' }

export const NO_SLOT = 0 as Slot

/** The only place that creates slots from plain numbers. */
export function slotOf(position: number): Slot {
  return position as Slot
}

/**
 * The content of a slot. `opening` is a new leader's first own entry and starts an epoch. `command` is opaque to this
 * folder. The log format reserves a third kind, `membership`.
 */
export interface Entry {
  readonly kind: 'opening' | 'command'
  readonly payload: Uint8Array
}

/** Approximate overhead of an entry in memory and on the wire, in bytes; used for limits. */
export const ENTRY_OVERHEAD_BYTES = 32
