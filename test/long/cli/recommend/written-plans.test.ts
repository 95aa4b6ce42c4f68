import { cpSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect, onTestFinished, test } from 'vitest'
import { SET_UPS } from '../../../../bench/deployments/set-ups.ts'
import { expectPlansOfWrittenFiles } from '../../../library/plan/planned-search.ts'

function copyOf(name: string): string {
  const folder = mkdtempSync(join(tmpdir(), 'zktune-set-up-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  cpSync(fileURLToPath(new URL(`../../../../bench/deployments/${name}`, import.meta.url)), folder, { recursive: true })
  return folder
}

test.for(SET_UPS)(
  'the trial of each change that fits $name gets the plan of the written files',
  async ({ name, input }) => {
    expect(await expectPlansOfWrittenFiles(join(copyOf(name), input))).not.toEqual([])
  },
)
