/** The hard limits that the data of a server is close to. */
import type { ServerView } from '../../../config/deployment/server-view.ts'
import type { ClientName } from '../../../config/production/client-load.ts'
import {
  HARD_LIMITS,
  precautionOf,
  risksOf,
  riskText,
  type KnownLimits,
  type LimitUse,
} from '../../../advice/sizing/hard-limits.ts'
import { does } from '../apache-releases.ts'
import { limitOf, settingsIn } from '../apache-settings.ts'
import type { FsckFinding } from '../data-report.ts'
import type { MeasuredData } from '../data-sizes.ts'
import type { SessionAmounts } from './session-map.ts'

/** The address of each session that a list of connections has. */
export type SessionAddresses = ReadonlyMap<string, string>

/** A smaller part does not make one client the cause. */
export const MAIN_SHARE = 2 / 3

/** Adds up the sessions of each address. @returns the largest first */
export function byClient(
  { sessions }: SessionAmounts,
  addresses: SessionAddresses,
): readonly (ClientName & { readonly amount: number })[] {
  const clients = new Map<string, ClientName & { amount: number }>()
  for (const { session, amount } of sessions) {
    const address = addresses.get(session) ?? null
    const known = clients.get(address ?? session)
    clients.set(address ?? session, {
      address,
      session: known && known.session !== session ? null : session,
      amount: amount + (known?.amount ?? 0),
    })
  }
  return [...clients.values()].sort((one, other) => other.amount - one.amount)
}

export function mainClient(amounts: SessionAmounts, addresses: SessionAddresses): ClientName | null {
  const [first] = byClient(amounts, addresses)
  return first === undefined || first.amount < MAIN_SHARE * amounts.total
    ? null
    : { address: first.address, session: first.session }
}

/** The built-in engine has no Java heap, and logs no paths at the end of a session. */
export function dataUses({ format, activity }: MeasuredData, addresses: SessionAddresses): readonly LimitUse[] {
  return activity.uses
    .filter(({ kind }) => format === 'apache' || (kind !== 'heap' && kind !== 'session-end'))
    .map(({ writers, ...use }) => ({ ...use, client: mainClient(writers, addresses) }))
}

/** @param bufferBytes jute.maxbuffer of the servers; null: unknown */
export function bufferLimits(view: ServerView, bufferBytes: number | null): KnownLimits {
  const settings = settingsIn(view)
  const listsPaths = does(view.release, 'readsClosePaths') && settings['closeSessionTxn.enabled']
  const recordBytes = bufferBytes && limitOf(view.release, { ...settings, 'jute.maxbuffer': bufferBytes })
  return { value: bufferBytes, 'session-end': listsPaths ? recordBytes : Infinity }
}

/** Without a file with the options of the JVM, nothing is known about them. */
export function configuredBuffer(view: ServerView): number | null {
  const { kind } = view.setting('jute.maxbuffer')
  return kind === 'unknown' || (kind === 'default' && view.jvm === null) ? null : view.number('jute.maxbuffer')
}

/** fsck does not judge the heap. */
export function limitFindings(data: MeasuredData, view: ServerView): readonly FsckFinding[] {
  const limits = { ...bufferLimits(view, configuredBuffer(view)), heap: Infinity }
  return risksOf(dataUses(data, new Map()), limits).map((risk) => ({
    rule: `${risk.kind}-limit`,
    severity: 'warning',
    where: data.folder,
    what: `${riskText(risk)} ${HARD_LIMITS[risk.kind].trigger}`.slice(0, -1),
    mend: `${precautionOf(risk) ?? ''} ${HARD_LIMITS[risk.kind].cure} zktune doctor lists all steps.`.trim(),
    effect: 'none',
  }))
}
