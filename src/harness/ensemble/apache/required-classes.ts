/** Finds a missing class before a server starts. Apache ZooKeeper would exit with a long stack trace. */
import { readFileSync } from 'node:fs'
import { ZktuneError, type ErrorFacts } from '../../../base/kernel/errors.ts'
import type { PlannedSetting } from '../../../plan/model/plan.ts'
import type { ZooKeeperInstallation } from './find-zookeeper.ts'

/** A server does not start without the class that one of these names. */
const CLASS_KEYS: readonly string[] = ['metricsProvider.className', 'serverCnxnFactory', 'watchManagerName']
const PROMETHEUS = 'org.apache.zookeeper.metrics.prometheus.'

/** @throws ZktuneError NotSupported */
export function requireClasses(settings: readonly PlannedSetting[], installation: ZooKeeperInstallation): void {
  const missing = missingClass(settings, installation)
  if (missing === null) return
  throw new ZktuneError('NotSupported', { ...missing, mend: `${missing.mend} Or remove the setting.` })
}

/** @returns null if the installation has the classes of all these settings */
export function missingClass(
  settings: readonly PlannedSetting[],
  installation: ZooKeeperInstallation,
): ErrorFacts | null {
  const { jars, home, layout } = installation
  for (const { key, value, origin } of settings.filter((setting) => CLASS_KEYS.includes(setting.key))) {
    const name = value.trim()
    // The manifest of Debian's jar names further jars, but none with such a class.
    // A jar has the names of its files without compression.
    const file = `${name.replaceAll('.', '/')}.class`
    if (jars.some((jar) => readFileSync(jar).includes(file))) continue
    const release = installation.version ?? '3.9'
    const install = `run \`zktune install ${release}\` without --maven, and add --zookeeper-version ${release}`
    const [what, mend] = name.startsWith(PROMETHEUS)
      ? [
          'the jar zookeeper-prometheus-metrics',
          layout === 'debian'
            ? 'Use a binary release: run `zktune install 3.9`, and add --zookeeper-version 3.9'
            : `Use a binary release: move this folder away, ${install}`,
        ]
      : [
          `the class ${name}`,
          layout === 'debian'
            ? 'Run `zktune install 3.9`, copy the jar into the folder lib of that release, and add --zookeeper-version 3.9'
            : 'Copy its jar into the folder lib of the installation',
        ]
    return { where: origin, what: `${key} needs ${what}, which ${home} lacks`, mend: `${mend}.` }
  }
  return null
}
