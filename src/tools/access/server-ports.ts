/** The client ports of a running server, besides the one that the user has named. */
import type { ServerView } from '../../config/deployment/server-view.ts'
import { isLoopback } from '../../config/zoocfg/host-name.ts'
import type { ServerReport } from '../../harness/ensemble/remote/server-report.ts'
import type { Endpoint } from '../../protocol/client/connect-string.ts'

type PortKey = 'clientPort' | 'secureClientPort'

export type OtherPort =
  /** `isLocal`: the server line or the file binds it to the loopback address. */
  | { readonly kind: 'open'; readonly endpoint: Endpoint; readonly isLocal: boolean }
  /** `local`: only on a loopback address. `unreported`: neither conf nor the AdminServer tells. */
  | { readonly kind: 'none' | 'local' | 'unreported' }
  /** The named port is a forward, so the same host can have another program at this number. */
  | { readonly kind: 'elsewhere'; readonly port: number }

export const NO_SERVERS = 'Add --from with the addresses of all servers.'
const LOCAL_HOST = /^(127\.0\.0\.1|localhost)(:|$)/

/** @param views the files of the servers, because `conf` has no addresses */
export function otherPort(
  report: ServerReport,
  key: PortKey,
  all: readonly ServerReport[],
  views: readonly ServerView[] = [],
): OtherPort {
  const { host, port: named, settings, settingsFrom, members, id } = report
  const isFromConf = settingsFrom === 'conf'
  // The AdminServer reports only the plain port.
  if (settings === null || !(isFromConf || (key === 'clientPort' && settings.has(key) && ownsAdminServer(report, all))))
    return { kind: 'unreported' }
  const portOf = (name: string): number => Number(settings.get(name) ?? -1)
  const port = portOf(key)
  if (!(port > 0)) return { kind: 'none' }
  const inLine = members.find((line) => line.startsWith(`server.${id}=`))?.split(';')[1]
  const inFiles = views.filter((view) => view.number(key) === port).map((view) => view.written('clientPortAddress'))
  const addresses = inLine === undefined ? inFiles : [inLine]
  const isLocal = key === 'clientPort' && addresses.length > 0 && addresses.every((each) => LOCAL_HOST.test(each ?? ''))
  if (isLocal && inLine !== undefined && !isLoopback(host)) return { kind: 'local' }
  const isDirect = !isFromConf || portOf('clientPort') === named || portOf('secureClientPort') === named
  if (isDirect) return { kind: 'open', endpoint: { host, port }, isLocal }
  return isLocal ? { kind: 'local' } : { kind: 'elsewhere', port }
}

/** Several servers on one host cannot all have the AdminServer at one port. */
export function ownsAdminServer(report: ServerReport, all: readonly ServerReport[]): boolean {
  const { hasAdminServer, hasOwnAdminPort, settingsFrom, host } = report
  const isAlone = all.every((other) => other === report || other.host !== host)
  return hasAdminServer && (settingsFrom === 'conf' || hasOwnAdminPort === true || isAlone)
}

export function silenceText({ endpoint, notes, isTlsFailure }: ServerReport): string {
  if (isTlsFailure === true) return `${endpoint}: ${notes[0]}`
  return `${endpoint} does not serve. ${notes[0] ?? ''} Check the server, and the flags for TLS.`
}

/** @returns a sentence if the server list has more members than were asked */
export function unnamedMembers(reports: readonly ServerReport[]): readonly string[] {
  const count = Math.max(...reports.map(({ members }) => members.filter((line) => line.startsWith('server.')).length))
  const asked = new Set(reports.map(({ id, endpoint }) => id ?? endpoint)).size
  return count > asked ? [`The ensemble has ${count} servers, and --from names ${asked}. Specify all of them.`] : []
}
