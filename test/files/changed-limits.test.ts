import { join } from 'node:path'
import { expect, test } from 'vitest'
import { withChanges } from '../../src/files/changed-files.ts'
import { readDeployment } from '../../src/files/server-files.ts'
import { folderWith } from '../tools/doctor/diagnosis-of.ts'

const MIB = 2 ** 20

/** @returns the changed text, or null if the change is refused */
function changed(file: string, text: string, name: 'memory' | 'openFiles', value: number): string | null {
  const folder = folderWith({ [file]: text, 'zoo.cfg': 'dataDir=/data\nclientPort=2181\n' })
  const { files, refused } = withChanges(readDeployment(join(folder, file)), [{ kind: 'limit', name, value }])
  return refused.length > 0 ? null : (files[0]?.after ?? text)
}

const service = (lines: string): string => `services:\n  zk:\n    image: zookeeper:3.9\n    ${lines}\n`

function pod(request: string, limit: string): string {
  const resources = `{requests: {memory: ${request}}, limits: {memory: ${limit}}}`
  return `apiVersion: v1\nkind: Pod\nspec:\n  containers:\n  - {name: zk, image: "zookeeper:3.9", resources: ${resources}}\n`
}

test.each([
  ['a request that was equal follows', pod('1Gi', '1Gi'), 2048, pod('2048Mi', '2048Mi')],
  ['a lower request follows', pod('256Mi', '"1Gi"'), 2048, pod('2048Mi', '"2048Mi"')],
  ['a request never stays above the limit', pod('4Gi', '8Gi'), 768, pod('768Mi', '768Mi')],
  ['Compose', service('mem_limit: 512m'), 1024, service('mem_limit: 1024M')],
  [
    'swap never stays below the limit',
    service('mem_limit: 512m\n    memswap_limit: 768m'),
    1024,
    service('mem_limit: 1024M\n    memswap_limit: 1024M'),
  ],
  ['a variable is left to the user', service('mem_limit: ${MEMORY:-1g}'), 2048, null],
  ['a limit that is not set is left to the user', service('restart: always'), 2048, null],
  [
    'the limit of another program stays',
    `${service('mem_limit: &small 1g')}  kafka:\n    image: apache/kafka\n    mem_limit: *small\n`,
    768,
    null,
  ],
])('memory: %s', (_, before, mebibytes, after) => {
  expect(changed('servers.yaml', before, 'memory', mebibytes * MIB)).toBe(after)
})

test('the hard limit of open files follows the soft one', () => {
  expect(changed('compose.yaml', service('ulimits: {nofile: {soft: 1024, hard: 4096}}'), 'openFiles', 65_536)).toBe(
    service('ulimits: {nofile: {soft: 65536, hard: 65536}}'),
  )
})

test('changes the limits of a systemd unit', () => {
  const unit = (memory: string, files: number): string =>
    `[Service]\nExecStart=/opt/zk/bin/zkServer.sh start-foreground\nMemoryMax=${memory}\nLimitNOFILE=${files}\n`
  expect(changed('zk.service', unit('1G', 1024), 'memory', 2048 * MIB)).toBe(unit('2048M', 1024))
  expect(changed('zk.service', unit('1G', 1024), 'openFiles', 65_536)).toBe(unit('1G', 65_536))
})
