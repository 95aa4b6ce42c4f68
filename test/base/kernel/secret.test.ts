import { inspect } from 'node:util'
import { expect, test } from 'vitest'
import { ZktuneError } from '../../../src/base/kernel/errors.ts'
import { concealing, hiddenInMessage, revealing, Secret } from '../../../src/base/kernel/secret.ts'

test('a secret is not in text, JSON, an inspection or a copy', () => {
  const holder = { secret: new Secret('hunter') }
  const forms = [
    String(holder.secret),
    JSON.stringify(holder),
    inspect(holder, { showHidden: true }),
    inspect(structuredClone(holder)),
  ]
  expect(forms.join()).not.toContain('hunter')
})

test('a secret arrives as a secret in a message that reveals it', () => {
  const sent = JSON.stringify({ list: [{ secret: new Secret('hunter') }] }, revealing)
  const { list } = JSON.parse(sent, concealing) as { list: { secret: Secret }[] }
  expect(list[0]?.secret.reveal()).toBe('hunter')
})

test('a message hides a value named pw', () => {
  expect(hiddenInMessage('got "60 # pw=hunter"')).toBe('got "60 # pw=(hidden)"')
})

test('an error hides a secret that it quotes', () => {
  const what = 'tickTime must be a number, got "2000 ssl.keyStore.password=two hunters"'
  const error = new ZktuneError('BadConfigValue', {
    where: 'zoo.cfg:1',
    what,
    mend: 'Remove -Dmy.pasword=hunter there.',
  })
  expect(inspect(error)).not.toContain('hunter')
  expect(error.what).toBe('tickTime must be a number, got "2000 ssl.keyStore.password=(hidden)"')
})

test.each([
  'ssl.keyStore.password: the store does not open',
  'ssl.keyStore.password is in clear text',
  'Set ssl.keyStore.password=PASSWORD, or ssl.keyStore.passwordPath=/etc/p.',
  'ZooKeeper has no setting "ssl.keyStore.pasword". Did you mean "ssl.keyStore.password"?',
])('the message %j stays as it is', (message) => {
  expect(hiddenInMessage(message)).toBe(message)
})
