import type { Problem } from '../../base/kernel/problems.ts'
import { can, refuseUnlessCan } from '../model/engine.ts'
import type { Capability, EngineKind } from '../model/engine.ts'

/** The capability that a flag needs. All engines support the other flags. */
const NEEDS: Readonly<Record<string, Capability>> = {
  '--servers': 'settings',
  '--zookeeper-home': 'java',
  '--heap': 'java',
  '--java-env': 'java',
  '--fresh-jvm': 'java',
  '--link-delay': 'links',
  '--link-jitter': 'links',
  '--link-loss': 'links',
  '--connect': 'connect',
  '--chroot': 'connect',
  '--allow-remote-writes': 'connect',
  '--tls': 'connect',
  '--tls-ca': 'connect',
  '--tls-cert': 'connect',
  '--tls-key': 'connect',
  '--tls-passphrase-file': 'connect',
  '--no-tls-verify-host': 'connect',
  '--auth-file': 'connect',
  '--sasl-file': 'connect',
  '--admin-port': 'connect',
  '--data-dir': 'folders',
  '--log-dir': 'folders',
  '--keep': 'folders',
}

/** Whether the engine supports the flag. */
export function isFlagFor(engine: EngineKind, flag: string): boolean {
  const needed = NEEDS[flag]
  return needed === undefined || can(engine, needed)
}

/** Adds a problem for each flag that the engine does not support. @param given undefined or false: the flag is not set */
export function refuseFlags(engine: EngineKind, given: Readonly<Record<string, unknown>>, problems: Problem[]): void {
  for (const [flag, value] of Object.entries(given)) {
    const needed = NEEDS[flag]
    if (needed !== undefined && value !== undefined && value !== false) refuseUnlessCan(engine, needed, flag, problems)
  }
}
