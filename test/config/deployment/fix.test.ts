import { expect, test } from 'vitest'
import { deleted, say, setting, THE_LINE } from '../../../src/config/catalogue/instruction.ts'
import type { Instruction } from '../../../src/config/catalogue/instruction.ts'
import { ROLLING } from '../../../src/config/catalogue/rollout-steps.ts'
import { fixOf } from '../../../src/config/deployment/fix.ts'
import { ServerView } from '../../../src/config/deployment/server-view.ts'
import { inUserFormat } from '../../../src/config/deployment/user-format.ts'
import { wordedFix } from '../../../src/config/deployment/worded-fix.ts'
import { readOneServer } from '../../../src/files/server-files.ts'
import { RELEASE_DEFAULT } from '../../../src/advice/lint/lint.ts'
import { settingFix } from '../../../src/advice/rollout/setting-rollout.ts'
import { compose, written, ZOO_CFG } from '../../files/folder.ts'
import type { Texts } from '../../files/folder.ts'

const OFFICIAL = { 'c.yml': compose('zookeeper') }

function viewOf(texts: Texts): ServerView {
  return new ServerView(readOneServer(written(texts)), RELEASE_DEFAULT)
}

function mendFor(texts: Texts, instruction: Instruction, key: string | null = null): string {
  return wordedFix(inUserFormat(fixOf(instruction, ROLLING, key), viewOf(texts))).mend
}

test('names variables only for the settings to change', () => {
  expect(mendFor(OFFICIAL, say`Set ${setting('tickTime')} and ${setting('initLimit')}. Back up dataDir.`)).toBe(
    'Set ZOO_TICK_TIME and ZOO_INIT_LIMIT. Back up dataDir.',
  )
})

test('finds the variable whatever the words of the fix are', () => {
  expect(mendFor(OFFICIAL, say`Pick a larger ${setting('syncLimit')}.`)).toBe('Pick a larger ZOO_SYNC_LIMIT.')
  expect(mendFor(OFFICIAL, say`Get rid of ${THE_LINE}.`, 'syncLimit')).toMatch(/^Get rid of ZOO_SYNC_LIMIT\. /)
  expect(mendFor(OFFICIAL, 'Use 5 to 10.', 'syncLimit')).toBe('Use 5 to 10. The value comes from ZOO_SYNC_LIMIT.')
})

test('names the variable that wins, and a default that stays', () => {
  const texts = { 'c.yml': compose('bitnami/zookeeper:3.9', 'environment: {ZOO_CFG_snapCount: 5}') }
  expect(mendFor(texts, say`Set ${setting('snapCount', 9)}. Drop ${deleted('clientPort')}.`)).toBe(
    'Set ZOO_CFG_snapCount=9. Drop ZOO_PORT_NUMBER. Without ZOO_PORT_NUMBER, the image still writes clientPort=2181.',
  )
})

test('a new value has its place in the change and in the steps', () => {
  const view = viewOf({ 'zoo.cfg': ZOO_CFG, 'java.env': 'JVMFLAGS=-Djute.maxbuffer=2000000' })
  const fix = inUserFormat(settingFix({ key: 'jute.maxbuffer', from: '2000000', to: '4000000' }, view), view)
  const place = { kind: 'option', property: 'jute.maxbuffer', variable: 'JVMFLAGS' }
  expect(fix.changes).toEqual([{ kind: 'set', key: 'jute.maxbuffer', value: '4000000', place }])
  const { rollout } = wordedFix(fix)
  expect(JSON.stringify(rollout)).toContain('Set -Djute.maxbuffer=4000000 in JVMFLAGS.')
})
