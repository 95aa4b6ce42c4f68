/** The reader of shell files against the zkServer.sh of Debian's package, with a `java` that prints its arguments. */
import { execFileSync } from 'node:child_process'
import { chmodSync, copyFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, test } from 'vitest'
import { SCRIPTS } from '../../config/deployment/shell-scripts.ts'
import { written } from '../../files/folder.ts'

test.each(SCRIPTS)('zkServer.sh gives Java the expected options for %s', (_, text, options) => {
  const java = written({
    java: '#!/bin/sh\nprintf "%s\\n" "$@"\n',
    'zkEnv.sh': ['JAVA=./java ZOOCFGDIR=. ZOOCFG=./zoo.cfg ZOO_LOG_DIR=. CLASSPATH=classes JMXDISABLE=true', text],
    'zoo.cfg': 'dataDir=.',
  })
  const cwd = dirname(java)
  chmodSync(java, 0o700)
  copyFileSync('/usr/share/zookeeper/bin/zkServer.sh', join(cwd, 'zkServer.sh'))
  const env = { PATH: process.env['PATH'] }
  const words = execFileSync('bash', ['zkServer.sh', 'start-foreground'], { cwd, env, stdio: 'pipe' })
    .toString()
    .trim()
    .split('\n')
  expect(words.slice(words.indexOf('classes') + 1, -2).join(' ')).toBe(options)
})
