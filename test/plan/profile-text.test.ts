import { expect, test } from 'vitest'
import { readProfile } from '../../src/plan/profiles/profile-text.ts'
import type { Profile } from '../../src/plan/profiles/profile.ts'

function read(text: string, name = 'mine'): Profile {
  return readProfile({ file: `${name}.ini`, name, text })
}

function messageOf(text: string): string {
  try {
    read(text)
  } catch (error) {
    if (error instanceof Error) return error.message
  }
  return ''
}

const workload = '[profile]\nconcern=workload\ndescription=x\n'
const storage = '[profile]\nconcern=storage\ndescription=x\n'

test('reads all sections of a profile', () => {
  const text = `; what it stands for
[profile]
name = mine
concern = workload
description = lock queues
extends = mixed, write-heavy
[settings]
maxClientCnxns = 0
4lw.commands.whitelist = *
[apache]
fips-mode = false
[workload]
mix.get = 90
mix.set = 9.5
mix.delete = 0
rate = 350.5
sessions = 1k
inFlight = 4
valueSize = 90:100B, 10:1KiB..2KiB
keys = 500
keyOrder = zipf
depth = 3
watchers = 20
parties = 3
stormSize = 50
stormSpread = 1500ms
via = gateway
watches = 2M
idleSessions = 0
`
  expect(read(text)).toEqual({
    name: 'mine',
    concern: 'workload',
    hardware: {},
    file: 'mine.ini',
    description: 'lock queues',
    isUnsafe: null,
    parents: ['mixed', 'write-heavy'],
    voters: null,
    observers: null,
    links: null,
    splitsLog: null,
    security: { clientTls: null, clientAuth: null },
    settings: [
      { key: 'maxClientCnxns', value: '0', where: 'mine.ini [settings] maxClientCnxns' },
      { key: '4lw.commands.whitelist', value: '*', where: 'mine.ini [settings] 4lw.commands.whitelist' },
    ],
    apacheSettings: [{ key: 'fips-mode', value: 'false', where: 'mine.ini [apache] fips-mode' }],
    workload: {
      mix: { get: 90, set: 9.5 },
      ratePerSecond: 350.5,
      sessions: 1_000,
      inFlight: 4,
      valueSizes: [
        { weight: 90, minBytes: 100, maxBytes: 100 },
        { weight: 10, minBytes: 1_024, maxBytes: 2_048 },
      ],
      clientMaxBuffer: null,
      keepCreated: null,
      keyCount: 500,
      keyOrder: 'zipf',
      folderSize: null,
      depth: 3,
      detail: {},
      multiSize: null,
      watchers: 20,
      parties: 3,
      stormSize: 50,
      stormSpreadMs: 1_500,
      standing: { idleSessions: 0, watches: 2_000_000 },
      via: 'gateway',
    },
  })
})

test.each([
  ['valueSize=1q', /The units are B, KiB/],
  ['valueSize=4KiB..1KiB', /"4KiB\.\.1KiB"/],
  ['valueSize=x:1KiB', /"x:1KiB".*weight/],
  ['valueSize=1..2..3', /"1\.\.2\.\.3"/],
  ['keyOrder=zip', /keyOrder must be uniform or zipf or sequential, got "zip"/],
  ['depth=0', /out of range/],
  ['mix.gt=1', /Did you mean "mix.get"/],
])('rejects %s with a fix', (line, message) => {
  expect(messageOf(`${workload}[workload]\n${line}\n`)).toMatch(message)
})

test('reports all errors together, with section and key', () => {
  const text = `stray=1
[profile]
concern=storge
descripton=x
unsafe=maybe
[setings]
a=b
[settings]
tickTme=2000
[workload]
sessions=0
`
  const lines = messageOf(text).split('\n')
  expect(lines.map((line) => line.slice(0, line.indexOf(': ')))).toEqual([
    'mine.ini',
    'mine.ini',
    'mine.ini [profile] descripton',
    'mine.ini [profile] concern',
    'mine.ini [profile]',
    'mine.ini [profile] unsafe',
    'mine.ini [settings] tickTme',
    'mine.ini [workload] sessions',
  ])
  const suggestions = lines.flatMap((line) => /Did you mean "(\w+)"/.exec(line)?.[1] ?? [])
  expect(suggestions).toEqual(['settings', 'description', 'storage', 'tickTime'])
})

test.each([
  [`${workload}[cluster]\nvoters=3`, '[cluster]'],
  [`${storage}[workload]\nsessions=3`, '[workload]'],
  ['[profile]\nconcern=cluster\ndescription=x\n[cluster]\nvoters=0', 'voters: "0" is out of range'],
  ['[profile]\nconcern=cluster\ndescription=x\n[cluster]\nvoters=three', '"three" is not a whole number'],
  [`${workload}[workload]\nmix.gets=5`, 'Did you mean "mix.get"?'],
  [`${workload}[workload]\nmix.get=-5`, 'got "-5"'],
  [`${workload}[workload]\nmix.get=0`, 'all weights of the mix are 0'],
  [`${workload}[workload]\nvalueSize=1q`, 'The units are'],
  [`${storage}[settings]\nforceSync=false`, 'got "false"'],
  [`${storage}[settings]\nsnapCount=10k`, 'got "10k"'],
  [`${storage}[settings]\nsnapCount=1`, 'snapCount is 1'],
  [`${storage}[settings]\ntickTime=2s`, 'got "2s"'],
  [`${storage}[settings]\nsslQuorum=yes`, 'got "yes"'],
  [`${storage}[settings]\ndataDir=/data`, 'dataDir cannot be set in a profile'],
  [`${storage}[settings]\nserver.1=a:1:2`, 'server.1 cannot be set in a profile'],
  [`${storage}[settings]\nsnapCount[]=5`, 'lists are not supported'],
  [`${storage}name=other`, '"other"'],
])('rejects %j', (text, what) => {
  expect(messageOf(text)).toContain(what)
})

test('accepts a single session timeout limit', () => {
  expect(read(`${storage}[settings]\nminSessionTimeout=100000`).settings).toHaveLength(1)
  expect(read(`${storage}[settings]\nmaxSessionTimeout=1000`).settings).toHaveLength(1)
})
