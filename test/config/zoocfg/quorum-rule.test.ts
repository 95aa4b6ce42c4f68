import { expect, test } from 'vitest'
import { readServerConfig } from '../../../src/config/zoocfg/server-config.ts'

const ENSEMBLE = `tickTime=2000
initLimit=10
syncLimit=5
dataDir=/data
clientPort=2181
server.1=a:2888:3888
server.2=b:2888:3888
server.3=c:2888:3888
`

function read(lines: string, id = '1') {
  const { config, problems } = readServerConfig({ file: 'zoo.cfg', text: ENSEMBLE + lines, myid: id, dynamic: null })
  return { quorum: config?.quorum, problems: problems.map(({ what }) => what) }
}

test('uses a majority by default', () => {
  expect(read('').quorum).toEqual({ kind: 'majority' })
  expect(read('zktune.quorum=majority\n').quorum).toEqual({ kind: 'majority' })
})

test('accepts unanimous and overlapping sizes', () => {
  expect(read('zktune.quorum=unanimous\n').quorum).toEqual({ kind: 'unanimous' })
  expect(read('zktune.quorum=3:1\n').quorum).toEqual({ kind: 'sizes', phase1: 3, phase2: 1 })
})

test('rejects sizes that do not overlap or are out of range', () => {
  for (const value of ['1:2', '4:2', '0:3', 'most']) {
    expect(read(`zktune.quorum=${value}\n`).problems).toEqual([expect.stringContaining(value)])
  }
})

test('does not count observers', () => {
  const observer = 'server.4=d:2888:3888:observer\n'
  expect(read(`${observer}zktune.quorum=2:2\n`).problems).toEqual([])
  expect(read(`${observer}group.1=1:2:3:4\n`).quorum).toMatchObject({ groups: [[{ id: 1 }, { id: 2 }, { id: 3 }]] })
})

test('rejects, like Apache, voters in two groups or in none', () => {
  expect(read('group.1=1:2:3\ngroup.2=3\n').problems).toEqual(['server 3 is in more than one group'])
  expect(read('group.1=1:2\n').problems).toEqual(['server 3 is not in a group'])
  expect(read('weight.1=2\n').problems).toEqual(['servers 1, 2, 3 are not in a group'])
})

test('rejects weights with which no leader can be elected, unlike Apache', () => {
  const weightless = 'group.1=1:2:3\nweight.1=0\nweight.2=0\nweight.3=0\n'
  expect(read(weightless).problems).toEqual([expect.stringContaining('weight 0')])
  expect(read('group.1=1:2:3\nweight.1=-1\n').problems).toEqual([expect.stringContaining('"-1"')])
})

test('rejects zktune.quorum together with groups', () => {
  expect(read('group.1=1:2:3\nzktune.quorum=unanimous\n').problems).toEqual([expect.stringContaining('zktune.quorum')])
})

test('warns that unanimous quorums survive no failure', () => {
  const text = `${ENSEMBLE}zktune.quorum=unanimous\n`
  const { remarks } = readServerConfig({ file: 'zoo.cfg', text, myid: '1', dynamic: null })
  expect(remarks).toMatchObject([
    {
      where: 'zoo.cfg:9',
      what: expect.stringContaining('3 voters') as string,
    },
  ])
})
