/** The trials of one side, without its calibration. */
export function pairedTrials<Trial extends { readonly arm: string; readonly block: number }>(
  trials: readonly Trial[],
  label: string,
): readonly Trial[] {
  return trials.filter(({ arm, block }) => arm === label && block > 0)
}
