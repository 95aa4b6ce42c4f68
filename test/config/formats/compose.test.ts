import { expect, test } from 'vitest'
import { interpolated } from '../../../src/config/formats/compose-variables.ts'
import { environmentIn } from '../../../src/config/formats/env-file.ts'
import { YamlNode } from '../../../src/config/formats/yaml-node.ts'
import { UNKNOWN } from '../readers/agreement.ts'
import { COMPOSE_PROJECTS } from '../readers/compose.ts'
import { containersIn, valuesOf } from './described.ts'

const readEnvFile = (text: string) => environmentIn(text, null).variables

test('reads variables from maps and lists, with positions through anchors and merge keys', () => {
  const yaml = [
    'x-zk: &zk',
    '  image: zookeeper:3.9',
    '  mem_limit: 512m',
    '  environment: &env',
    '    ZOO_TICK_TIME: 3000',
    'services:',
    '  zoo1:',
    '    <<: *zk',
    '    environment:',
    '      <<: *env',
    '      ZOO_MY_ID: 1',
    '  zoo2:',
    '    image: "${IMAGE:-zookeeper}"',
    '    environment:',
    '      - ZOO_MY_ID=2',
    '      - COST=5$$',
  ].join('\n')
  const [first, second, ...others] = containersIn(yaml)
  expect(others).toEqual([])
  expect(first).toMatchObject({
    name: 'zoo1',
    image: 'zookeeper:3.9',
    place: { line: 7, column: 3 },
    memoryBytes: 512 * 1024 ** 2,
    variables: [
      { name: 'ZOO_TICK_TIME', value: '3000', place: { line: 5, column: 5 } },
      { name: 'ZOO_MY_ID', value: '1', place: { line: 11, column: 7 } },
    ],
  })
  expect(second).toMatchObject({ name: 'zoo2', image: 'zookeeper', memoryBytes: null })
  expect(second && valuesOf(second)).toEqual({ ZOO_MY_ID: '2', COST: '5$' })
})

test('reads env_file and .env, which environment overrides', () => {
  const yaml = [
    'services:',
    '  zk:',
    '    image: zookeeper:${RELEASE}',
    '    env_file: [common.env, {path: other.env, required: false}]',
    '    environment: {ZOO_TICK_TIME: "${TICK}", ZOO_INIT_LIMIT: }',
  ].join('\n')
  const texts = {
    '.env': 'RELEASE=3.7\nTICK=1500\nZOO_INIT_LIMIT=9',
    'common.env': 'ZOO_TICK_TIME=1\nZOO_SYNC_LIMIT=4',
  }
  const [zk] = containersIn(yaml, texts)
  expect(zk).toMatchObject({ image: 'zookeeper:3.7', missing: [] })
  expect(zk && valuesOf(zk)).toEqual({ ZOO_TICK_TIME: '1500', ZOO_SYNC_LIMIT: '4', ZOO_INIT_LIMIT: '9' })
})

test('names the variables and files that are missing', () => {
  const yaml =
    'services:\n  zk:\n    image: zookeeper\n    env_file: zk.env\n    environment: ["ZOO_TICK_TIME=$TICK", PATH]'
  expect(containersIn(yaml)[0]?.missing.map(({ name, why }) => [name, why])).toEqual([
    [null, 'zk.env is not here'],
    ['ZOO_TICK_TIME', expect.stringContaining('TICK')],
    ['PATH', expect.stringContaining('shell')],
  ])
})

test('includes the service that a service extends', () => {
  const yaml = [
    'services:',
    '  base: {image: "zookeeper:3.8", environment: {ZOO_TICK_TIME: 1000, ZOO_MY_ID: 9}}',
    '  zoo1: {extends: {service: base}, environment: {ZOO_MY_ID: 1}}',
  ].join('\n')
  const zoo1 = containersIn(yaml)[1]
  expect(zoo1?.image).toBe('zookeeper:3.8')
  expect(zoo1 && valuesOf(zoo1)).toEqual({ ZOO_TICK_TIME: '1000', ZOO_MY_ID: '1' })
})

test.each([
  ['a file', 'volumes: ["./zoo.cfg:/conf/zoo.cfg:ro"]', { kind: 'file', path: './zoo.cfg' }],
  ['a map', 'volumes: [{type: bind, source: ./zoo.cfg, target: /conf/zoo.cfg}]', { kind: 'file', path: './zoo.cfg' }],
  ['a folder', 'volumes: ["./etc/:/conf"]', { kind: 'file', path: './etc/zoo.cfg' }],
  [
    'a file that is not here',
    'volumes: ["./none.cfg:/conf/zoo.cfg"]',
    { kind: 'missing', why: './none.cfg is not here' },
  ],
  ['a named volume', 'volumes: ["zk-conf:/conf"]', { kind: 'missing', why: 'the volume zk-conf holds it' }],
  ['another folder', 'volumes: ["./data:/data", "/conf2:/conf2"]', null],
  ['a config', 'configs: [{source: cfg, target: /conf/zoo.cfg}]', { kind: 'text', text: { text: 'tickTime=5\n' } }],
])('finds the zoo.cfg that is mounted as %s', (_, mount, found) => {
  const yaml = `services:\n  zk:\n    image: zookeeper\n    ${mount}\nconfigs:\n  cfg:\n    content: |\n      tickTime=5\n`
  const [zk] = containersIn(yaml, { 'zoo.cfg': 'a', 'etc/zoo.cfg': 'b' })
  const mounted = zk?.mountedAt('/conf/zoo.cfg')
  if (found === null) expect(mounted).toBeNull()
  else expect(mounted).toMatchObject(found)
})

test('replaces variables like Compose', () => {
  const values = new Map([
    ['A', 'one'],
    ['E', ''],
  ])
  const textOf = (text: string): string => interpolated(text, values).text
  expect(textOf('$A ${A} $$A ${B-two} ${E-x}${E:-three} ${B:-${A}}')).toBe('one one $A two three one')
  expect(textOf('${A:+set}${E:+set}${B+set}|5$')).toBe('set|5$')
  expect(interpolated('${B}${C:?why}$D', values).missing).toEqual(['B', 'C', 'D'])
})

test('reads comments, quotes, escapes and line ends of env files', () => {
  const lines = [
    '\ufeff# ZOO_A=1',
    "export B='x # $y'\r",
    '  C="z\\n\\"q\\"" # comment',
    'D= # nothing',
    'E=plain#text # comment',
    'nonsense',
    'F="two',
    'lines"',
    'G=${B}!',
    'H: yes',
  ]
  const found = readEnvFile(lines.join('\n'))
  expect(Object.fromEntries(found.map(({ name, value }) => [name, value]))).toEqual({
    B: 'x # $y',
    C: 'z\n"q"',
    D: '# nothing',
    E: 'plain#text',
    F: 'two\nlines',
    G: 'x # $y!',
    H: 'yes',
  })
  expect(found.map(({ place }) => place.line)).toEqual([2, 3, 4, 5, 7, 9, 10])
})

test('reads YAML with any line ends', () => {
  const lines = ['services:', '  zk:', '    image: zookeeper', '    mem_limit: 1g']
  for (const end of ['\r', '\r\n']) {
    expect(containersIn(lines.join(end))).toMatchObject([{ name: 'zk', memoryBytes: 1024 ** 3, place: { line: 2 } }])
  }
})

test('reports the position of invalid YAML', () => {
  expect(YamlNode.documents('a: [1\nb: 2')).toMatchObject({ line: 2 })
})

test.each([
  ['removes a variable from a map', '    environment: { ZOO_TICK_TIME: 1000 }', undefined],
  ['leaves a variable of a list unknown', '    environment: [ZOO_TICK_TIME=1000]', UNKNOWN],
  ['leaves a variable unknown in two merged maps', '    extends: map\n    environment: { ZOO_MY_ID: 1 }', UNKNOWN],
  ['leaves a variable unknown that extends has merged', '    extends: base\n    environment: [ZOO_MY_ID=1]', UNKNOWN],
])('!reset in a later file %s', (_, lines, expected) => {
  const files = {
    'compose.yaml': `services:\n  base:\n    environment: [ZOO_TICK_TIME=1000]\n  map:\n    environment: { ZOO_TICK_TIME: 1000 }\n  zk:\n    image: zookeeper:3.9\n${lines}\n`,
    'compose.override.yaml': 'services:\n  zk:\n    environment:\n      ZOO_TICK_TIME: !reset null\n',
  }
  expect(COMPOSE_PROJECTS.own('', files)).toMatchObject({ ZOO_TICK_TIME: expected })
})

test.each([
  [['a', 'b', 'a'], UNKNOWN, UNKNOWN],
  [['a', 'b', 'a', 'a'], UNKNOWN, UNKNOWN],
  [['b', 'a', 'a'], 'a', ['a:/data']],
  [['a', 'b', 'c'], 'c', ['c:/data']],
])('a chain of extends with the values %j', (values, HEAP, volumes) => {
  const services = values.map((value, at) => {
    const start = at === 0 ? 'image: zookeeper:3.9' : `extends: s${at - 1}`
    const name = at === values.length - 1 ? 'zk' : `s${at}`
    return `  ${name}:\n    ${start}\n    environment: { HEAP: ${value} }\n    volumes: ["${value}:/data"]\n`
  })
  expect(COMPOSE_PROJECTS.own('', { 'compose.yaml': `services:\n${services.join('')}` })).toMatchObject({
    HEAP,
    volumes,
  })
})
