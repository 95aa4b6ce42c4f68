/** How zktune, and Apache ZooKeeper with Java, get into the containers. */
import type { PackageSource } from './package-source.ts'
import type { PodName } from './pod-names.ts'
import type { PodPlan } from './pod-plan.ts'

/** A volume with the installed software, in all containers of a pod. */
const SOFTWARE = '/zktune'
const PACKAGE = '/package'

/** The newest Node release that zktune is tested with. */
const NODE_IMAGE = 'node:26'
/**
 * `kubectl apply` writes a copy of each object into an annotation of at most 256 KiB, and base64 makes 4 bytes of 3.
 */
const PART_BYTES_MAX = 180_000

export function nodeImage({ image }: PodPlan, source: PackageSource): string {
  // Only the large image contains git.
  return image ?? (source.kind === 'url' && source.needsGit ? NODE_IMAGE : `${NODE_IMAGE}-slim`)
}

export function zktuneProgram(source: PackageSource): string {
  return source.kind === 'image' ? 'zktune' : `${SOFTWARE}/node_modules/.bin/zktune`
}

interface PackagePart {
  readonly name: string
  readonly base64: string
}

/** The parts of the package, each for a ConfigMap of its own. Their names sort in the order of the parts. */
export function packageParts({ name }: PodPlan, source: PackageSource): readonly PackagePart[] {
  if (source.kind !== 'bytes') return []
  const count = Math.ceil(source.bytes.length / PART_BYTES_MAX)
  return Array.from({ length: count }, (_, index) => {
    const part = source.bytes.subarray(index * PART_BYTES_MAX, (index + 1) * PART_BYTES_MAX)
    const number = String(index + 1).padStart(String(count).length, '0')
    return { name: `${name}-package-${number}`, base64: Buffer.from(part).toString('base64') }
  })
}

interface InstallStep {
  readonly name: string
  readonly image: string
  readonly command: readonly string[]
  readonly env?: readonly object[]
  readonly volumeMounts: readonly object[]
}

const SOFTWARE_MOUNT = { name: 'software', mountPath: SOFTWARE }

/** Init containers. They write into the volume at SOFTWARE. */
export function installSteps(plan: PodPlan, source: PackageSource, role: PodName['role']): readonly InstallStep[] {
  return [
    ...(source.kind === 'image' ? [] : [installZktune(plan, source)]),
    ...(plan.apacheImage === null || role !== 'server' ? [] : [copyApache(plan.apacheImage)]),
  ]
}

function installZktune(plan: PodPlan, source: Exclude<PackageSource, { readonly kind: 'image' }>): InstallStep {
  // Not --global: npm 11 then installs only a broken link from a Git URL.
  const install = ['npm', 'install', `--prefix=${SOFTWARE}`, '--no-audit', '--no-fund']
  const file = '/tmp/zktune.tgz'
  return {
    name: 'install-zktune',
    image: nodeImage(plan, source),
    command:
      source.kind === 'url'
        ? [...install, source.url]
        : ['sh', '-c', `cat ${PACKAGE}/* > ${file} && ${install.join(' ')} ${file}`],
    // npm keeps its cache in the home folder, which the user does not have in every image.
    env: [{ name: 'HOME', value: '/tmp' }],
    volumeMounts: [SOFTWARE_MOUNT, ...(source.kind === 'bytes' ? [{ name: 'package', mountPath: PACKAGE }] : [])],
  }
}

/** The official image has Java in $JAVA_HOME and ZooKeeper in /apache-zookeeper-VERSION-bin. */
function copyApache(image: string): InstallStep {
  const copies = [
    // An init container can run twice, and some files are read-only.
    `mkdir -p ${SOFTWARE}/java ${SOFTWARE}/apache`,
    `cp -Rf "$JAVA_HOME/." ${SOFTWARE}/java`,
    `cp -Rf /apache-zookeeper-*/. ${SOFTWARE}/apache`,
  ]
  return {
    name: 'copy-apache',
    image,
    command: ['sh', '-c', copies.join(' && ')],
    volumeMounts: [SOFTWARE_MOUNT],
  }
}

/** Environment of a server, in which zktune finds Java and Apache ZooKeeper. */
export function apacheVariables({ apacheImage }: PodPlan): readonly object[] {
  if (apacheImage === null) return []
  return [
    { name: 'JAVA_HOME', value: `${SOFTWARE}/java` },
    { name: 'ZOOKEEPER_HOME', value: `${SOFTWARE}/apache` },
  ]
}

export function softwareMounts(steps: readonly unknown[]): readonly object[] {
  return steps.length === 0 ? [] : [SOFTWARE_MOUNT]
}

export function softwareVolumes(plan: PodPlan, source: PackageSource, steps: readonly unknown[]): readonly object[] {
  const sources = packageParts(plan, source).map(({ name }) => ({ configMap: { name } }))
  return [
    ...(steps.length === 0 ? [] : [{ name: SOFTWARE_MOUNT.name, emptyDir: {} }]),
    ...(sources.length === 0 ? [] : [{ name: 'package', projected: { sources } }]),
  ]
}
