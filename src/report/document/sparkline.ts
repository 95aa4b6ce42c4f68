const BARS = ['▁', '▂', '▃', '▄', '▅', '▆', '▇', '█'] as const

/**
 * One bar for each value, on a scale from 0 to the largest.
 *
 * @param values 0 or more, oldest first
 */
export function sparkline(values: readonly number[]): string {
  const greatest = Math.max(...values)
  if (!(greatest > 0)) return BARS[0].repeat(values.length)
  return values.map((value) => BARS[Math.min(BARS.length - 1, Math.floor((value / greatest) * BARS.length))]).join('')
}
