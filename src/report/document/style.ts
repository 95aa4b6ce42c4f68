/** Capabilities of the output. */
export interface Style {
  readonly hasColour: boolean
  readonly hasUnicode: boolean
  /** Characters per line. */
  readonly columns: number
}
