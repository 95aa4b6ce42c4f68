import type { PlannedLink } from '../../plan/model/plan.ts'

/** `20 ms each way, up to 5 ms jitter, 0.1 % loss`, with a range where links differ; null without links. */
export function linksText(links: readonly PlannedLink[]): string | null {
  if (links.length === 0) return null
  const most = (values: readonly number[]): number => Math.max(...values)
  const delays = links.map(({ delayMs }) => delayMs)
  const least = Math.min(...delays)
  const delay = least === most(delays) ? String(least) : `${least} to ${most(delays)}`
  const jitterMs = most(links.map((link) => link.jitterMs))
  const loss = most(links.map(({ lossPercent }) => lossPercent))
  return [
    `${delay} ms each way`,
    ...(jitterMs === 0 ? [] : [`up to ${jitterMs} ms jitter`]),
    ...(loss === 0 ? [] : [`${loss} % loss`]),
  ].join(', ')
}

/** One row for all links with the same delay, else one for each link. */
export function linkRows(links: readonly PlannedLink[]): readonly (readonly [name: string, text: string])[] {
  const all = linksText(links)
  if (all === null) return []
  if (links.every(({ delayMs }) => delayMs === links[0]?.delayMs)) return [['links', all]]
  return links.map((link) => [`link ${link.a}-${link.b}`, linksText([link]) ?? ''])
}
