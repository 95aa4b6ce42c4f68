import { PassThrough } from 'node:stream'
import { setImmediate as turn } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { readLines, writeMessage } from '../../../src/base/io/message-lines.ts'

test('reads lines that arrive in pieces and together, and reports the end once', async () => {
  const input = new PassThrough()
  const lines: string[] = []
  let endCount = 0
  readLines(input, { onLine: (line) => lines.push(line), onEnd: () => endCount++ })
  for (const piece of ['o', 'ne\ntwo\n\nth', Buffer.from('réé\n').subarray(0, 2), Buffer.from('réé\n').subarray(2)]) {
    input.write(piece)
    await turn()
  }
  input.end('without an end')
  await turn()
  input.destroy()
  await turn()
  expect(lines).toEqual(['one', 'two', '', 'thréé'])
  expect(endCount).toBe(1)
})

test('writes each message as one line, and nothing to a closed stream', () => {
  const output = new PassThrough()
  writeMessage(output, { text: 'a\nb' })
  expect(String(output.read())).toBe('{"text":"a\\nb"}\n')
  output.destroy()
  writeMessage(output, { text: 'late' })
})
