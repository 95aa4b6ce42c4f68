import { expect, test } from 'vitest'

import { beginTutorial, blockOf } from '../tutorial-steps.ts'

test.each([1, 2])('step %i of the tutorial prints the output on the page', async (step) => {
  const { run } = await beginTutorial()
  const { script, shown } = blockOf(step)
  const printed = await run(script)
  expect(shown).not.toEqual([])
  for (const piece of shown) expect(printed).toContain(piece)
})

test('step 3 of the tutorial finds the proposed file worse', async () => {
  const { run } = await beginTutorial()
  const { script, shown } = blockOf(3)
  for (const text of [await run(script), shown.join('')]) expect(text).toMatch(/^Verdict: WORSE/m)
}, 300_000)
