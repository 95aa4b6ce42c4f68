/** One program, ensemble or change of the field test. */
export interface Case {
  /** Gets all inputs and results. */
  readonly folder: string
  /** The release of Apache ZooKeeper. */
  readonly home: string
}

export interface Outcome {
  /** Markdown. */
  readonly text: string
  readonly isPassed: boolean
}
