import type { Line, Lines } from './lines.ts'

/** The first difference between two transcripts. */
export interface Difference {
  readonly connection: string
  /** Null: this transcript has no such line. */
  readonly reference: Line | null
  readonly ours: Line | null
}

/** @returns null when the transcripts are equal, apart from known differences */
export function firstDifference(reference: Lines, ours: Lines): Difference | null {
  const found: Difference[] = []
  for (const connection of new Set([...reference.keys(), ...ours.keys()])) {
    const difference = differenceOf(connection, reference.get(connection) ?? [], ours.get(connection) ?? [])
    if (difference !== null) found.push(difference)
  }
  // Differences on other connections come first: the audit only shows the consequences of earlier steps.
  const rank = ({ connection, reference, ours }: Difference): number =>
    (connection === 'audit' ? 1e9 : 0) + Math.min(reference?.step ?? Infinity, ours?.step ?? Infinity)
  return found.sort((a, b) => rank(a) - rank(b))[0] ?? null
}

/** One transcript as text, grouped by connection, with the differing line marked. */
export function transcriptText(lines: Lines, difference: Difference | null): string {
  const text: string[] = []
  for (const [connection, all] of lines) {
    text.push(`  ${connection}`)
    for (const line of all) {
      const isIt = line === difference?.reference || line === difference?.ours
      text.push(`${isIt ? '=>' : '  '} ${String(line.step).padStart(4)} ${line.text}`)
    }
  }
  return text.join('\n')
}

function differenceOf(connection: string, reference: readonly Line[], ours: readonly Line[]): Difference | null {
  const left = reference.filter(isSeen)
  const right = ours.filter(isSeen)
  const count = Math.max(left.length, right.length)
  for (let index = 0; index < count; index++) {
    const one = left[index] ?? null
    const other = right[index] ?? null
    if (one === null || other === null) return { connection, reference: one, ours: other }
    if (one.text !== other.text) return { connection, reference: one, ours: other }
  }
  return null
}

/** Compares received lines only. The sent lines are the same, but events may arrive before or after them. */
function isSeen({ text }: Line): boolean {
  return text.startsWith('<')
}
