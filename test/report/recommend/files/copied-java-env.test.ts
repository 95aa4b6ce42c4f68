import { expect, test } from 'vitest'
import { readOneServer } from '../../../../src/files/server-files.ts'
import { copiedJavaEnv } from '../../../../src/report/recommend/files/java-env.ts'
import { written, ZOO_CFG } from '../../../files/folder.ts'

test('the java.env for a unit leaves out an option that the start script would split', () => {
  const command = 'ExecStart=java -Xmx1g -Da="b c" org.apache.zookeeper.server.ZooKeeperServerMain zoo.cfg'
  const { jvm } = readOneServer(written({ 'zk.service': ['[Service]', command], 'zoo.cfg': ZOO_CFG }))
  expect(jvm && copiedJavaEnv(jvm)).toMatch(/contain a space.*\nSERVER_JVMFLAGS="-Xmx1g"\n$/)
})
