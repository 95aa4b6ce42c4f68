import { dirname, join } from 'node:path'
import { expect, test } from 'vitest'
import { written, ZOO_CFG, type Texts } from '../../files/folder.ts'
import { zktune } from '../zktune.ts'

const MEMBERS = [1, 2, 3].map((id) => `server.${id}=zk${id}:2888:3888;2181`)
const storeOf = (id: number): string => `ssl.keyStore.location=/keys/zk${id}.jks`

function services(ids: readonly number[], lineOf: (id: number) => string = () => '', disk = 'data'): string[] {
  const variables = (id: number): string =>
    `ZOO_MY_ID: ${id}, ZOO_SERVERS: "${MEMBERS.join(' ')}", ZOO_CFG_EXTRA: "${lineOf(id)}"`
  const service = (id: number): string =>
    `  zk${id}: {image: "zookeeper:3.9", volumes: [./${disk}${id}:/data, ./log${id}:/datalog], environment: {${variables(id)}}}`
  return ['services:', ...ids.map(service)]
}

async function run(texts: Texts, command: string, ...names: readonly string[]) {
  const folder = dirname(written({ '.keep': '', ...texts }))
  const flags = command === 'diff' ? [] : ['--print-config']
  const { stdout, stderr } = await zktune(command, ...names.map((name) => join(folder, name)), ...flags)
  return { text: stdout.replaceAll(/\s+/g, ' '), stderr }
}

const FILES = { 'old.yml': services([1, 2, 3]), 'new.yml': services([1, 2, 3], storeOf) }

test.each([
  ['old.yml', 'new.yml'],
  ['old.yml', 'new.yml#zk1'],
  ['old.yml#zk2', 'new.yml#zk2'],
])('the plan from %s to %s gives each server its own store, and moves no data', async (...names) => {
  const { text } = await run(FILES, 'diff', ...names)
  expect(text).toContain('/keys/zk3.jks on server 3')
  expect(text).not.toContain('Move')
})

test('a file with one of the services moves data only if the volume of that service changes', async () => {
  const files = { ...FILES, 'one.yml': services([1], storeOf), 'moved.yml': services([1], storeOf, 'ssd') }
  const { text } = await run(files, 'diff', 'old.yml', 'one.yml')
  expect(text).toContain('the own file of each server')
  expect(text).not.toContain('Move')
  expect((await run(files, 'diff', 'one.yml', 'old.yml')).text).not.toContain('Move')
  const moved = await run(files, 'diff', 'old.yml', 'moved.yml')
  expect(moved.text).toContain('Move myid')
  expect(moved.text).not.toContain('Move the log')
})

test('the new zoo.cfg of one server leaves the others their folders', async () => {
  const cfg = (id: number): string[] => [`dataDir=/srv/absent${id}`, 'initLimit=10', 'syncLimit=5', ...MEMBERS]
  const old = Object.fromEntries([1, 2, 3].map((id) => [`old/${id}/zoo.cfg`, cfg(id)]))
  const { text } = await run({ ...old, 'zoo.cfg': [...cfg(1), 'snapCount=5000'] }, 'diff', 'old', 'zoo.cfg')
  expect(text).toContain('Set snapCount=5000')
  expect(text).not.toMatch(/Move|dataDir/)
})

test('a run takes an ensemble whose servers differ, and names only the settings among the differences', async () => {
  const file = services([1, 2, 3], (id) => `${storeOf(id)} snapCount=${id}000`)
  const { text } = await run({ 'a.yml': file }, 'bench', 'a.yml')
  expect(text).toContain('its servers differ in snapCount, and all test servers have the values of zk1')
})

test.each(['bench', 'recommend'])('%s takes the zoo.cfg of a folder, and not its sample or copy', async (command) => {
  const files = {
    'conf/zoo.cfg': [...ZOO_CFG, 'snapCount=54321'],
    'conf/old.cfg': ZOO_CFG,
    'conf/zoo_sample.cfg': ZOO_CFG,
  }
  expect((await run(files, command, 'conf')).text).toMatch(/54,?321/)
})

test('refuses a folder with two versions of a file', async () => {
  const cfg = [...ZOO_CFG, ...MEMBERS]
  const { stderr } = await run({ 'conf/a.cfg': cfg, 'conf/b.cfg': [...cfg, 'snapCount=5000'] }, 'bench', 'conf')
  expect(stderr).toMatch(/Select one: \S+a\.cfg, \S+b\.cfg/)
})
