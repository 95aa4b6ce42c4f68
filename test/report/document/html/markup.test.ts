import { expect, test } from 'vitest'
import { dataBlock, markup } from '../../../../src/report/document/html/markup.ts'

test('escapes inserted text, and keeps inserted markup', () => {
  const inner = markup`<b>${'<script>'}</b>`
  expect(markup`<p title="${`"'&`}">${[inner, 3]}</p>`.markup).toBe(
    '<p title="&quot;&#39;&amp;"><b>&lt;script&gt;</b>3</p>',
  )
})

test('keeps a data block closed to text that would end it', () => {
  const { markup: block } = dataBlock('data', { name: '</script><!--' })
  expect(block.match(/</g)).toHaveLength(2)
  expect(JSON.parse(block.replace(/^[^>]*>|<\/script>$/g, ''))).toEqual({ name: '</script><!--' })
})
