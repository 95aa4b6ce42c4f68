/** The answer of `recommend --quick` for new servers: its dangers, its assumptions, and the steps for the user. */
import { MIB } from '../../base/kernel/units.ts'
import { exactRelease } from '../../config/catalogue/release.ts'
import { readJvmOptions } from '../../config/deployment/jvm-options.ts'
import { ALL_KNOWN } from '../../config/catalogue/knowledge.ts'
import { isHardening } from '../../advice/lint/hardening.ts'
import { lint, RELEASE_DEFAULT } from '../../advice/lint/lint.ts'
import type { RunPlan } from '../../plan/model/plan.ts'
import { memoryFor } from '../../advice/sizing/memory.ts'
import { capitalised } from '../../report/document/text.ts'
import { calculatedEnsemble, type NewEnsemble } from '../../report/recommend/files/new-ensemble.ts'
import { lostInContainers, newServerFiles } from '../../report/recommend/files/new-server-files.ts'
import { setupSteps } from '../../report/recommend/files/new-zoo-cfg.ts'
import type { Recommendation } from '../../tools/recommend/decision/recommendation.ts'
import { sizeName, sizeValue } from '../../advice/judgement/sizes/size-text.ts'
import type { Sizing } from '../../advice/judgement/sizes/sizing.ts'
import type { RecommendFlags } from '../call/options.ts'
import { gapsOf, gapText } from '../../plan/gaps/plan-gaps.ts'
import { allProfileNames } from '../../plan/profiles/profile-names.ts'
import { onCores } from './known-cores.ts'
import type { RecommendFacts } from '../../tools/recommend/facts/recommend-facts.ts'
import { missingDemand } from '../../advice/judgement/sizes/size-notes.ts'
import { moreMemoryMiB } from '../../advice/judgement/sizes/larger-sizes.ts'

/** Without a plan of profiles, the recommendation stays as it is. */
export function withNewServers(
  recommendation: Recommendation,
  { profilePlan: plan = null, cores }: Pick<RecommendFacts, 'profilePlan' | 'cores'>,
  flags: RecommendFlags,
): Recommendation {
  const { sizing, zookeeperVersion } = recommendation
  if (plan === null || sizing === null) return recommendation
  const ensemble = calculatedEnsemble(sizing, zookeeperVersion, plan)
  const { voters, observers, clients, splitsLog, heap } = ensemble
  const lost = gapsOf(plan).filter(({ kind }) => kind === 'overridden' || kind === 'unused')
  const newServers = {
    profiles: plan.profiles,
    profileNames: allProfileNames(plan),
    voters,
    observers,
    settings: plan.settings,
    clients,
    splitsLog,
    heapMiB: heap.heapMiB,
    ...(cores !== undefined && { cores }),
    warnings: [
      ...lost.map(gapText),
      ...lintWarnings(ensemble, cores ?? null),
      ...sizeWarnings(sizing),
      ...memoryWarnings(sizing, heap.heapMiB),
    ],
    assumptions: assumptionsOf(ensemble, plan, sizing, flags),
    steps: setupSteps(ensemble),
  }
  return { ...recommendation, newServers }
}

function lintWarnings(ensemble: NewEnsemble, cores: number | null): readonly string[] {
  const [zooCfg, javaEnv] = newServerFiles(ensemble)
  const server = {
    file: zooCfg.name,
    text: zooCfg.content,
    jvm: readJvmOptions(javaEnv.name, javaEnv.content.reveal()),
  }
  return lint(
    [onCores({ ...server, knowledge: ALL_KNOWN }, cores)],
    exactRelease(ensemble.zookeeperVersion) ?? RELEASE_DEFAULT,
  )
    .filter(
      (finding) => (finding.severity !== 'info' || finding.rule === 'threads-above-cores') && !isHardening(finding),
    )
    .map(({ message, effect }) => `${message}. ${effect}`)
}

function sizeWarnings(sizing: Sizing): readonly string[] {
  const { sizes, recommended } = sizing
  // The headline reports missing memory.
  return sizes
    .filter(({ key }) => key !== 'container.memoryMiB' || moreMemoryMiB(sizes) === null)
    .filter(
      ({ key, verdict, today }) => verdict === 'too-small' && (key !== 'size' || recommended.values.size === today),
    )
    .map(({ key, today, why }) => `${capitalised(sizeName(key))}: ${sizeValue(key, today)} is not enough. ${why}`)
}

/** The sizes judge the memory only for a heap that is stated or calculated. */
function memoryWarnings({ recommended: { values } }: Sizing, heapMiB: number): readonly string[] {
  const memoryMiB = values['container.memoryMiB']
  if (values['jvm.heapMiB'] !== null || memoryMiB === null || memoryMiB * MIB >= memoryFor(heapMiB * MIB)) return []
  return [
    `Memory: ${sizeValue('container.memoryMiB', memoryMiB)} is not enough for the default heap. Add --tree or --heap.`,
  ]
}

function assumptionsOf(ensemble: NewEnsemble, plan: RunPlan, sizing: Sizing, flags: RecommendFlags): readonly string[] {
  const { zookeeperVersion, clients, settings } = ensemble
  const missing = missingDemand(sizing.production)
  const lost = lostInContainers(ensemble)
  const calculated = sizing.changes.filter(({ key }) => settings.some((setting) => setting.key === key))
  const isOpen = clients.tls !== 'mutual' && clients.auth === 'none'
  return [
    ensemble.voters === 3 &&
      'Three voters survive one failure. Five (--tolerate 2) survive two, or one during maintenance.',
    flags.zookeeperVersion === undefined &&
      `The servers run Apache ZooKeeper ${zookeeperVersion} (--zookeeper-version).`,
    missing.length > 0 && `These are small, and not counted: ${missing.join(', ')}.`,
    ...calculated.map(({ key, to }) =>
      key === 'autopurge.purgeInterval'
        ? `No backup needs old snapshots and logs: ${key}=${to} deletes them.`
        : `${key}=${to} is calculated; a comment in zoo.cfg explains it.`,
    ),
    isOpen && 'Only trusted clients reach the servers: nobody has to log in.',
    plan.links.length > 0 && 'The delays of the profile describe your network. They are not a ZooKeeper setting.',
    lost !== null && `The servers run without containers: zktune has no Compose or Kubernetes file with ${lost}.`,
  ].filter((text) => text !== false)
}
