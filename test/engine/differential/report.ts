import { transcriptText, type Difference } from './compare.ts'
import type { Line, Lines } from './lines.ts'
import type { Bench, Outcome } from './run.ts'
import { partsOf, shrink, withParts } from './shrink.ts'

/**
 * Shortens a sequence with a difference. @returns both transcripts and the command that repeats them; the original
 * transcripts when a repetition fails
 */
export async function reportOf(
  outcome: Outcome,
  bench: Bench,
  servers: number,
  release: string | null = null,
): Promise<string> {
  try {
    return await shrunkReportOf(
      outcome,
      bench,
      `--servers ${servers}${release === null ? '' : ` --release ${release}`}`,
    )
  } catch (error) {
    return `seed ${outcome.sequence.seed}: difference found, but repeating the sequence failed: ${String(error)}\n${bothTexts(outcome)}`
  }
}

async function shrunkReportOf(outcome: Outcome, bench: Bench, flags: string): Promise<string> {
  const { sequence } = outcome
  const again = await bench.run(sequence)
  const name = `seed ${sequence.seed}`
  if (again.difference === null) return `${name}: difference not reproducible\n${bothTexts(outcome)}`
  const parts = await shrink(sequence, async (shorter) => (await bench.run(shorter)).difference !== null)
  const shrunk = await bench.run(withParts(sequence, parts))
  const command = `npm run differential -- --seed ${sequence.seed} ${flags} --keep ${parts.join(',')} --trace`
  return `${name}: reduced to ${parts.length} of ${partsOf(sequence).length} parts\n${bothTexts(shrunk)}\nreplay: ${command}`
}

function bothTexts({ reference, ours, difference }: Outcome): string {
  const what =
    difference === null
      ? ''
      : `${difference.connection}: ${textOf(difference.reference)}\n  zktune: ${textOf(difference.ours)}\n`
  return `${what}Apache ZooKeeper\n${transcriptText(shown(reference, difference), difference)}\nzktune\n${transcriptText(shown(ours, difference), difference)}`
}

/** Hides the audit unless it contains the difference. */
function shown(lines: Lines, difference: Difference | null): Lines {
  if (difference === null || difference.connection === 'audit') return lines
  return new Map([...lines].filter(([connection]) => connection !== 'audit'))
}

function textOf(line: Line | null): string {
  return line?.text ?? 'nothing'
}
