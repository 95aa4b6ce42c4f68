/** The ports, relays, certificates and logins through which servers and clients reach each other. */
import type { PlannedLink } from '../../plan/model/plan.ts'
import type { EnsembleOptions, EnsemblePart } from './ensemble-options.ts'
import { LinkRelays } from './link-relay.ts'
import { makeRunCertificates, writeRunCertificates, type RunCertificates } from './run-certificates.ts'
import type { RunFolders } from './run-folders.ts'
import { hasQuorumSasl, makeRunUsers, type EnsembleSasl } from './run-users.ts'
import { connectsWithTls, hasPeerTls, type ServerPorts, type ConfigLine } from './server-config.ts'
import { choosePorts } from './server-ports.ts'

export interface EnsembleNetwork {
  readonly ports: readonly ServerPorts[]
  readonly voters: number
  readonly relays: LinkRelays
  /** Null without TLS. */
  readonly certificates: RunCertificates | null
  /** Null without SASL. */
  readonly sasl: EnsembleSasl | null
}

/** The caller closes the relays. */
export async function openNetwork(
  folders: RunFolders,
  voters: number,
  settings: readonly ConfigLine[],
  options: EnsembleOptions,
  part: EnsemblePart | null,
): Promise<EnsembleNetwork> {
  const certificates = await certificatesFor(folders, settings, options, part)
  const sasl = needsSasl(settings, options) ? makeRunUsers(folders.run, part?.saslPassword ?? undefined) : null
  const ports =
    part?.ports ??
    (await choosePorts(folders.servers.length, options.firstClientPort ?? null, options.hasGateway ?? false))
  const planned = options.links ?? []
  const links = options.hasRelays === true ? linksOfAll(ports.length, planned) : planned
  const relays = await LinkRelays.start(ports, links, {
    seed: options.seed ?? 0,
    peerStores: connectsWithTls(settings) ? (certificates?.peers ?? null) : null,
  })
  return { ports, voters, relays, certificates, sasl }
}

async function certificatesFor(
  folders: RunFolders,
  settings: readonly ConfigLine[],
  { tls = 'none' }: EnsembleOptions,
  part: EnsemblePart | null,
): Promise<RunCertificates | null> {
  if (part !== null) return part.certificates === null ? null : writeRunCertificates(folders.run, part.certificates)
  const isPeerTls = folders.servers.length > 1 && hasPeerTls(settings)
  return tls === 'none' && !isPeerTls ? null : await makeRunCertificates(folders.run, tls, isPeerTls)
}

/** Whether the run has a SASL user, for clients or between servers. */
export function needsSasl(settings: readonly ConfigLine[], { sasl }: Pick<EnsembleOptions, 'sasl'>): boolean {
  return sasl === true || hasQuorumSasl(settings)
}

/** The planned links, and one without delay for each other pair of servers. */
function linksOfAll(servers: number, planned: readonly PlannedLink[]): readonly PlannedLink[] {
  const links: PlannedLink[] = []
  for (let a = 1; a <= servers; a++) {
    for (let b = a + 1; b <= servers; b++) {
      const link = planned.find((each) => each.a === a && each.b === b)
      links.push(link ?? { a, b, delayMs: 0, jitterMs: 0, lossPercent: 0 })
    }
  }
  return links
}
