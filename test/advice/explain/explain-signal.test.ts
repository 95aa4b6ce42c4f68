import { expect, test } from 'vitest'

import { explainSignal } from '../../../src/advice/explain/explain-signal.ts'

test.each([
  ['Too many connections', ['maxCnxns', 'maxClientCnxns']],
  ['Too many connections from /10.0.0.7 - max is 60', ['maxClientCnxns']],
])('explains each message that "%s" can be', (text, settings) => {
  const meanings = explainSignal(text).flatMap((signal) => signal.meanings)
  expect(meanings.join(' ').match(/max\w*Cnxns/g)).toEqual(settings)
})
