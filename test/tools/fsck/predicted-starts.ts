import { cpSync, mkdirSync, mkdtempSync } from 'node:fs'
import { join } from 'node:path'
import { checkData } from '../../../src/tools/fsck/fsck.ts'
import { freePorts } from '../../releases/free-ports.ts'
import { inParallel } from '../../releases/in-parallel.ts'
import type { LiveApache } from '../../releases/live-apache.ts'
import { makeApacheData, writeZooCfg } from './apache-data.ts'
import type { Damage } from './damages.ts'

/**
 * Starts a real server on damaged copies of its data.
 *
 * @returns a line for each start that differs from what the check of the same copy says
 */
export async function wrongPredictions(
  apache: LiveApache,
  folder: string,
  damages: readonly Damage[],
): Promise<readonly string[]> {
  const isLater = /^3\.(9|\d\d)/.test(apache.version)
  const dataDir = await makeApacheData(apache, folder, { starts: 3, writesPerStart: 40 })
  return await inParallel(damages, async ({ name, apply, startLater }) => {
    const own = mkdtempSync(join(folder, 'copy-'))
    const copy = join(own, 'data')
    mkdirSync(copy)
    cpSync(dataDir, copy, { recursive: true })
    apply(join(copy, 'version-2'))
    const [report] = await checkData({ path: copy, dataLogDir: null, onFile: () => undefined })
    const said = isLater && startLater !== undefined ? startLater : report?.start
    const expected = said === 'refused' ? 'refused' : 'started'
    const [port = 0] = await freePorts(1)
    const { kind, printed } = await apache.start(writeZooCfg(copy, port), own, expected)
    return kind === expected ? [] : [`${apache.version}, ${name}: expected ${expected}, but ${kind}\n${printed}`]
  })
}
