/** Finds a missing class before a server starts. Apache ZooKeeper would exit with a long stack trace. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { ZktuneError, type ErrorFacts } from '../../../base/kernel/errors.ts'
import type { PlannedSetting } from '../../../plan/model/plan.ts'
import { cachedReleases, type ZooKeeperInstallation } from './find-zookeeper.ts'
import { nearestWithProvider, type Environment } from './release-cache.ts'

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
  environment: Environment = process.env,
): ErrorFacts | null {
  for (const { key, value, origin } of settings.filter((setting) => CLASS_KEYS.includes(setting.key))) {
    const name = value.trim()
    if (hasClass(installation, name)) continue
    const [what, mend] = name.startsWith(PROMETHEUS)
      ? ['the jar zookeeper-prometheus-metrics', providerFix(installation, name, environment)]
      : [`the class ${name}`, jarFix(installation, environment)]
    return { where: origin, what: `${key} needs ${what}, which ${installation.home} lacks`, mend: `${mend}.` }
  }
  return null
}

/** A jar has the names of its files without compression. The manifest of Debian's jar names further jars, but none with such a class. */
function hasClass({ jars }: ZooKeeperInstallation, name: string): boolean {
  const file = `${name.replaceAll('.', '/')}.class`
  return jars.some((jar) => readFileSync(jar).includes(file))
}

function providerFix(installation: ZooKeeperInstallation, name: string, environment: Environment): string {
  const cached = cachedReleases(environment)
  const complete = cached.find((each) => hasClass(each, name))
  if (complete !== undefined) return `Add --zookeeper-version ${complete.version}, an installed release that has it`
  const [nearest] = [installation, ...cached].flatMap(({ home }) => nearestWithProvider(home) ?? [])
  if (nearest !== undefined)
    return `Use the nearest release for which Maven has it: run \`zktune install ${nearest} --maven\`, and add --zookeeper-version ${nearest}`
  if (installation.layout === 'debian' && cached.length === 0) return 'Use a binary release: run `zktune install 3.9`'
  return "Unpack Apache's binary archive of this release, and give that folder with --zookeeper-home"
}

function jarFix({ layout }: ZooKeeperInstallation, environment: Environment): string {
  if (layout !== 'debian') return 'Copy its jar into the folder lib of the installation'
  const [cached] = cachedReleases(environment)
  return cached === undefined
    ? 'Run `zktune install 3.9`, and copy the jar into the folder lib of that release'
    : `Copy its jar into ${join(cached.home, 'lib')}, and add --zookeeper-version ${cached.version}`
}
