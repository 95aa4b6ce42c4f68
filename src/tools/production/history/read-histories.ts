/** The histories among the values of `--from`. */
import { existsSync } from 'node:fs'
import { ZktuneError } from '../../../base/kernel/errors.ts'
import { publicInput } from '../../../base/kernel/secret.ts'
import { isUrl, locationOf, parseHistoryInput } from '../../../config/production/history-input.ts'
import { STDIN } from '../../../files/profile-files.ts'
import type { Inputs, ReadOptions } from '../../inputs/read-inputs.ts'
import type { ApiOptions } from './prometheus-api.ts'
import { queryHistory } from './queried-history.ts'
import { savedHistory } from './saved-history.ts'
import type { History } from './series.ts'

/** The files and folders, without the selector and the period of a saved history. */
export function pathsIn(given: readonly string[]): readonly string[] {
  return given.filter((input) => !isUrl(input)).map((input) => (hasEnding(input) ? locationOf(input) : input))
}

/** @param saved the answers in the files of `pathsIn`. A selector or a period at one of them applies to all. */
export async function readHistories(
  given: readonly string[],
  saved: Inputs['histories'],
  options: ApiOptions & Pick<ReadOptions, 'onFile'>,
): Promise<readonly History[]> {
  const histories: History[] = []
  const endings = given.filter((input) => !isUrl(input) && hasEnding(input)).map(parseHistoryInput)
  const file = saved[0]?.file
  if (file !== undefined) {
    const matchers = endings.flatMap((each) => each.matchers)
    const periodMs = endings.find((each) => each.periodMs !== null)?.periodMs ?? null
    const location = pathsIn(given).find((path) => file.startsWith(path)) ?? (given.includes(STDIN) ? STDIN : file)
    histories.push(savedHistory(saved, { location, matchers, periodMs }))
  } else if (endings[0] !== undefined) {
    const what = 'a selector or a period is only for a history of Prometheus'
    throw new ZktuneError('UsageConflict', { where: endings[0].location, what, mend: 'Remove it.' })
  }
  for (const url of given.filter(isUrl)) {
    options.onFile(publicInput(url))
    histories.push(await queryHistory(url, options))
  }
  return histories
}

function hasEnding(input: string): boolean {
  return locationOf(input) !== input && !existsSync(input)
}
