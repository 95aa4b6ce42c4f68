/** Creates files and classes that configurations of the corpus need for a start on this machine. */
import { execFileSync } from 'node:child_process'
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'

import type { Secret } from '../../../src/base/kernel/secret.ts'
import type { LiveApache } from '../../releases/live-apache.ts'

/** Digest logins for servers and clients, because there is no KDC and a configuration does not name the login method. */
const JAAS = ['QuorumServer', 'QuorumLearner', 'Server']
  .map((section) => {
    const module = 'org.apache.zookeeper.server.auth.DigestLoginModule required'
    return `${section} {\n  ${module} username="zk" password="a" user_zk="a";\n};\n`
  })
  .join('\n')

/** @returns the JVM properties that refer to the login file */
export function loginIn(folder: string): Readonly<Record<string, string>> {
  const file = join(folder, 'jaas.conf')
  writeFileSync(file, JAAS)
  return { 'java.security.auth.login.config': file }
}

/**
 * Compiles the replacement for the metrics provider that Debian's package does not contain. @returns the folder to add to the class path
 */
export function metricsProviderIn(folder: string, apache: LiveApache): string {
  const classes = join(folder, 'classes')
  const source = fileURLToPath(new URL('stand-in/PrometheusMetricsProvider.java', import.meta.url))
  mkdirSync(classes, { recursive: true })
  execFileSync('javac', ['-cp', apache.classPath, '-d', classes, source])
  return classes
}

/** The JVM properties of a server without those of Java's remote management, which needs a port and a password file of its own. */
export function jvmPropertiesOf(properties: ReadonlyMap<string, Secret> | undefined): Record<string, string> {
  return Object.fromEntries(
    [...(properties ?? [])]
      .filter(([name]) => !name.startsWith('com.sun.management.'))
      .map(([name, value]) => [name, value.reveal()]),
  )
}
