import { counted, sizeText } from '../../base/text/numbers.ts'

interface ShownLeftovers {
  readonly leftovers: readonly ShownLeftover[]
  readonly leftAlone: readonly { readonly folder: string; readonly because: string }[]
  /** True: nothing was removed. */
  readonly dryRun: boolean
  /** Other machines. */
  readonly hosts?: readonly (Pick<ShownLeftovers, 'leftovers' | 'leftAlone'> & { readonly host: string })[]
}

interface ShownLeftover {
  readonly folder: string
  readonly startedAt: string
  readonly pid: number
  readonly folders: readonly string[]
  readonly sizeBytes: number
  readonly servers: readonly number[]
  readonly isKept: boolean
}

/** `zktune clean`. Ends with a newline. */
export function cleanText({ leftovers, leftAlone, dryRun, hosts = [] }: ShownLeftovers): string {
  const places = [{ host: null, leftovers, leftAlone }, ...hosts]
  const lines = places.flatMap(({ host, ...found }) => {
    const of = (line: string): string => (host === null ? line : `${line} on ${host}`)
    return [
      ...found.leftovers.map((leftover) => of(lineOf(leftover, dryRun))),
      ...found.leftAlone.map(({ folder, because }) => of(`skipped      ${folder} ${because}`)),
    ]
  })
  if (places.every((place) => place.leftovers.length === 0)) lines.push('Nothing to clean up.')
  else if (dryRun) lines.push('Dry run: nothing was removed. Next: zktune clean')
  return `${lines.join('\n')}\n`
}

function lineOf(
  { folder, startedAt, pid, folders, sizeBytes, servers, isKept }: ShownLeftover,
  dryRun: boolean,
): string {
  const doing = dryRun ? 'would remove' : 'removed     '
  const size = `${sizeText(sizeBytes)} in ${counted(folders.length, 'folder')}`
  const running = servers.length === 0 ? '' : `, running servers: ${servers.join(', ')}`
  const what = isKept ? 'folders kept' : size
  return `${doing} ${folder} (run of ${startedAt}, pid ${pid}: ${what}${running})`
}
