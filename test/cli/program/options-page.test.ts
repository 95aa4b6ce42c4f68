import { expect, test } from 'vitest'

import { optionsPage } from './options-page.ts'

test('docs/reference/options.md is generated; `npx vitest run test/cli/program/options-page -u` updates it', async () => {
  await expect(await optionsPage()).toMatchFileSnapshot('../../../docs/reference/options.md')
})
