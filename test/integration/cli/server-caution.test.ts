import { join } from 'node:path'
import { writeFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { freePorts } from '../../releases/free-ports.ts'
import { folderWith } from '../../tools/doctor/diagnosis-of.ts'
import { Run } from '../command-line.ts'

test('zktune server prints a fix that moves data only with the caution of lint', async () => {
  const folder = folderWith({})
  const file = join(folder, 'zoo.cfg')
  const ports = `clientPort=${(await freePorts(1)).join()}\nclientPortAddress=127.0.0.1\nadmin.enableServer=false`
  writeFileSync(file, `dataDir=${folder}/data\ndatalogdir=${folder}/log\n${ports}\n`)
  const run = new Run(['server', file], folder)
  await run.until('the remark', () => run.stderr.includes('datalogdir')).finally(() => run.child.kill('SIGKILL'))
  await run.ended
  expect(run.stderr).toContain(`"dataLogDir"? This fix needs extra steps: first run zktune lint ${file}.`)
})
