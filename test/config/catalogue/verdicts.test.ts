import { expect, test } from 'vitest'
import { allKnobs, findKnob, ownKnobs } from '../../../src/config/catalogue/catalogue.ts'
import { SETTING_SUPPORT } from '../../../src/config/catalogue/setting-support-data.ts'
import type { SettingSupport } from '../../../src/config/catalogue/setting-support.ts'
import { settingsPage } from './settings-page.ts'

const keys = SETTING_SUPPORT.map(({ key }) => key)

test('covers each setting of the catalogue once', () => {
  const catalogue = [...allKnobs(), ...ownKnobs()].map(({ key }) => key)
  expect([...keys].sort()).toEqual([...catalogue].sort())
})

test('is sorted by group and key, which avoids merge conflicts', () => {
  const place = (key: string): string => `${findKnob(key)?.group === 'zktune' ? '' : findKnob(key)?.group} ${key}`
  const places = keys.map((key) => place(key).toLowerCase())
  expect(places).toEqual([...places].sort())
})

test.each(SETTING_SUPPORT)('$key: the text can follow a colon', (verdict) => {
  const text = textOf(verdict)
  expect(text).not.toMatch(/[.:]$|^(The|An?|It|No|With|If|This)\b/)
  expect(text.length).toBeGreaterThan(10)
})

test('docs/reference/settings.md is generated; `npx vitest run test/config/catalogue/verdicts -u` updates it', async () => {
  await expect(settingsPage()).toMatchFileSnapshot('../../../docs/reference/settings.md')
})

function textOf(verdict: SettingSupport): string {
  switch (verdict.kind) {
    case 'honoured':
      return verdict.how
    case 'not-applicable':
      return verdict.reason
    case 'not-yet':
      return verdict.instead
  }
}
