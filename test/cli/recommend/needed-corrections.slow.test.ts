import { expect, test } from 'vitest'
import { adviceFor, PLAIN } from './quick-advice.ts'

test.each([
  ['dataDir', 'datadir-unset'],
  ['initLimit', 'initlimit-missing'],
])('repairs %s only together with the folder of the log', async (key, name) => {
  const text = `${PLAIN.replace(key, key.toLowerCase())}datalogdir=/srv/log\n`
  expect((await adviceFor(text, 'zoo.cfg', '--accept', 'recommended')).written).not.toContain(key)
  const alone = await adviceFor(text, 'zoo.cfg', '--accept', name)
  expect([alone.written.includes(key), alone.written.includes('dataLogDir')]).toEqual([false, false])
  const names = /Next: .* --accept (\S+,\S+)/.exec(alone.screen)?.[1] ?? ''
  const { written, checklist } = await adviceFor(text, 'zoo.cfg', '--accept', names)
  expect([written.includes(key), written.includes('dataLogDir=/srv/log')]).toEqual([true, true])
  expect(checklist).toMatch(/repair it.*dataLogDir=\/srv\/log.*Then start/)
})
