import { HIDDEN } from '../../../base/kernel/secret.ts'
import type { Recording } from '../recording.ts'
import type { Patience } from './patience.ts'
import type { PlannedChange } from './planned-change.ts'
import { reasonInLog } from './start-log.ts'
import type { TestClients } from './test-clients.ts'
import type { TestEnsemble } from './test-servers.ts'

/** The running parts of a rehearsal, which its actions and checks share. */
export interface Scene {
  readonly change: PlannedChange
  readonly ensemble: TestEnsemble
  readonly clients: TestClients
  readonly recording: Recording
  readonly patience: Patience
  /** The values of `--ignore`. */
  readonly accepted: readonly string[]
  readonly onPhase: (phase: string) => void
}

/** Adds the cause from the log of a server, without secrets. */
export function withReason(
  { change, ensemble }: Scene,
  what: string,
  log: string,
  warning: 'first' | 'last' = 'last',
): string {
  const plans = change.servers.flatMap(({ from, to }) => [from.plan, to.plan])
  const secrets = plans.flatMap(({ settings }) => settings).flatMap(({ secret }) => secret ?? [])
  const shown = secrets.reduce((text, secret) => text.replaceAll(secret.reveal(), HIDDEN), log)
  const reason = reasonInLog(shown.replaceAll(`${ensemble.folder}/`, ''), warning)
  return reason === null ? what : `${what}; its log says "${reason}"`
}
