import { commandLine } from '../../base/text/command-line.ts'
import { counted } from '../../base/text/numbers.ts'
import { releaseOfVersion } from '../../config/catalogue/release.ts'
import type { Deployment } from '../../config/deployment/deployment.ts'
import { RELEASE_DEFAULT } from '../../advice/lint/lint.ts'
import { securityRisks } from '../../advice/lint/security/security-risks.ts'
import { ON_APACHE, workloadFlags } from '../../plan/profiles/command-flags.ts'
import type { RunPlan } from '../../plan/model/plan.ts'
import type { MeasuredRecommendation } from '../../tools/recommend/decision/recommendation.ts'
import { commands, type Document, list, paragraph } from '../document/document.ts'
import { code, strong } from '../document/text.ts'

const SHOWN_MAX = 3
/** Profiles with the number of voters. */
const CLUSTERS: ReadonlyMap<number, string> = new Map([
  [1, 'standalone'],
  [3, 'small-cluster'],
  [5, 'medium-cluster'],
  [7, 'large-cluster'],
])
const OF_CLIENTS = ['clients-unauthenticated', 'clients-unencrypted']
const OF_SERVERS = ['peers-unauthenticated', 'peers-unencrypted']

/** The worst open risks of the starting file, and the command that measures what TLS costs; empty without risks. */
export function securitySection(
  { zookeeperVersion, plan }: Pick<MeasuredRecommendation, 'zookeeperVersion' | 'plan'>,
  { name: startFile, servers }: Deployment,
): Document {
  const release = releaseOfVersion(zookeeperVersion) ?? RELEASE_DEFAULT
  const risks = securityRisks(servers, release)
  if (risks.length === 0) return null
  const shown = risks
    .slice(0, SHOWN_MAX)
    .map(({ message, effect, rule }) => [strong(message), ' (', code(rule), `). ${effect}`])
  const all = commandLine('zktune lint --security', [startFile], { '--zookeeper-version': zookeeperVersion })
  const rules = risks.map(({ rule }) => rule)
  const cost = costCommand(plan, rules)
  return [
    paragraph(
      `Your file leaves ${counted(risks.length, 'security risk')} open${risks.length > SHOWN_MAX ? '. The worst are' : ''}:`,
    ),
    list(shown),
    paragraph('All risks and their fixes:'),
    commands(all),
    cost === null
      ? null
      : [paragraph('To measure the cost of TLS with intervals, with default settings:'), commands(cost)],
  ]
}

/** Null if no risk needs TLS. */
function costCommand(plan: RunPlan, rules: readonly string[]): string | null {
  const isFor = (names: readonly string[]): boolean => rules.some((rule) => names.includes(rule))
  const clients = isFor(OF_CLIENTS) ? 'mtls-client' : null
  const withServers = clients === null ? 'tls-quorum' : 'mtls-everything'
  const profile = isFor(OF_SERVERS) ? withServers : clients
  if (profile === null) return null
  const cluster = CLUSTERS.get(plan.voters) ?? 'small-cluster'
  const engine = plan.engine === 'apache' ? ON_APACHE : { '--engine': plan.engine }
  return commandLine('zktune compare', ['open', profile], { '--profile': cluster, ...engine, ...workloadFlags(plan) })
}
