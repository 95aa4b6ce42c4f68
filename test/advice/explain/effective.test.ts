import { expect, test } from 'vitest'
import { Secret } from '../../../src/base/kernel/secret.ts'
import { consequencesOf, effectiveValues } from '../../../src/advice/explain/effective.ts'
import type { ValueOrigin } from '../../../src/advice/explain/effective.ts'
import { ServerView } from '../../../src/config/deployment/server-view.ts'
import { parseRelease } from '../../../src/config/catalogue/release.ts'
import { valueDifferences } from '../../../src/advice/explain/value-diff.ts'
import { ALL_KNOWN } from '../../../src/config/catalogue/knowledge.ts'

const ENSEMBLE = 'server.1=a:2888:3888\nserver.2=b:2888:3888\nserver.3=c:2888:3888\n'

function view(text: string, release = '3.8'): ServerView {
  return new ServerView(
    { file: 'zoo.cfg', knowledge: ALL_KNOWN, text: new Secret(text) },
    parseRelease(release) ?? { major: 3, minor: 8 },
  )
}

function effective(text: string, key: string, release?: string): readonly [string | null, ValueOrigin['kind']] {
  const value = effectiveValues(view(text, release)).find((each) => each.key === key)
  return [value?.value ?? null, value?.origin.kind ?? 'default']
}

test.each([
  ['', 'tickTime', '3000', 'default'],
  ['tickTime=2000', 'tickTime', '2000', 'file'],
  ['tickTime=2000', 'minSessionTimeout', '4000', 'derived'],
  ['tickTime=2000\nminSessionTimeout=-1', 'minSessionTimeout', '4000', 'derived'],
  ['minSessionTimeout=7000', 'minSessionTimeout', '7000', 'file'],
  ['snapCount=1', 'snapCount', '2', 'replaced'],
  ['snapCount=0x10', 'snapCount', '16', 'file'],
  ['snapCount=10k', 'snapCount', '100000', 'replaced'],
  ['forceSync=false', 'forceSync', 'yes', 'replaced'],
  ['forceSync=no', 'forceSync', 'no', 'file'],
  ['digest.enabled=off', 'digest.enabled', 'false', 'replaced'],
  ['peerType=OBSERVER', 'peerType', 'observer', 'file'],
  ['dataDir=/d', 'dataLogDir', '/d', 'derived'],
  ['flushDelay=30', 'maxWriteQueuePollTime', '10', 'derived'],
  ['tickTime=1\ntickTime=2', 'tickTime', '2', 'file'],
  ['', 'dataDir', null, 'default'],
])('with %j, %s is %s (%s)', (text, key, value, kind) => {
  expect(effective(text, key)).toEqual([value, kind])
})

test('uses the defaults of the release', () => {
  expect(effective('', 'admin.enableServer', '3.9')).toEqual(['true', 'default'])
  expect(effective('', 'admin.enableServer', '3.10')).toEqual(['false', 'default'])
})

test('calculates session timeouts, failure detection and limits', () => {
  const lines = consequencesOf(view(`tickTime=2000\ninitLimit=10\nsyncLimit=5\n${ENSEMBLE}`))
  expect(lines.map(({ name, value }) => `${name}: ${value}`)).toEqual([
    'session timeout: 4 s to 40 s',
    'delay of session expiry: up to 2 s',
    'detection of a failed leader: after 10 s',
    'time to synchronize with a new leader: up to 20 s',
    'requests in progress per voter: 500',
    'failed voters that the ensemble survives: 1',
  ])
  expect(consequencesOf(view('tickTime=2000'))).toHaveLength(2)
})

test('ignores formatting, order and explicit defaults', () => {
  const one = view(`tickTime=3000\nforceSync=false\n${ENSEMBLE}`)
  const other = view(`# the same\n${ENSEMBLE}forceSync : yes\nmaxClientCnxns=60\n`)
  expect(valueDifferences(one, other)).toEqual([])
})

test('reports both values with their origins, and consequences last', () => {
  const differences = valueDifferences(view(`tickTime=2000\n${ENSEMBLE}`), view(`${ENSEMBLE}server.4=d:2888:3888\n`))
  expect(differences.map(({ key, values }) => [key, ...values.map(({ value }) => value)])).toEqual([
    ['tickTime', '2000', '3000'],
    ['server.4', null, 'd:2888:3888'],
    ['minSessionTimeout', '4000', '6000'],
    ['maxSessionTimeout', '40000', '60000'],
    ['session timeout', '4 s to 40 s', '6 s to 1 min'],
    ['delay of session expiry', 'up to 2 s', 'up to 3 s'],
    ['requests in progress per voter', '500', '333'],
  ])
  expect(differences[0]?.values.map(({ origin }) => origin.kind)).toEqual(['file', 'default'])
})
