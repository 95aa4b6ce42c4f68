import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { Readable } from 'node:stream'
import type { Facts } from '../../../src/config/production/production.ts'
import { readProductionFiles } from '../../../src/tools/production/read-production.ts'
import { folderWith } from '../doctor/diagnosis-of.ts'

export function fileWith(content: string | Buffer): string {
  const file = join(folderWith({}), 'input')
  writeFileSync(file, content)
  return file
}

export function read(
  paths: readonly string[],
  serverCount: number | null = null,
): ReturnType<typeof readProductionFiles> {
  return readProductionFiles(paths, {
    live: [],
    environment: {},
    serverCount,
    configurationFix: () => 'Use --config.',
    stdin: () => Readable.from([]),
    signal: new AbortController().signal,
    onFile: () => undefined,
  })
}

export async function factsOf(...texts: readonly string[]): Promise<Facts> {
  return (await read(texts.map(fileWith))).facts
}

export const measured = (value: unknown): object => ({ value, basis: 'measured' })
export const estimated = (value: unknown): object => ({ value, basis: 'estimated' })
