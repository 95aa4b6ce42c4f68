/** Facts about the change of one setting. `advice/rollout` puts them in order, with the edits and the restarts. */
import { say, setting, type Change, type Instruction } from './instruction.ts'

export interface Precautions {
  /** The harm of the change without them, in full sentences. */
  readonly why: string
  /** Checks and work before the first restart, each in full sentences. */
  readonly first: readonly Instruction[]
  /** The same after the last restart. */
  readonly last?: string
  /** Set if a changed server does not work with an unchanged one. */
  readonly stopsAll?: true
}

export interface SettingChange {
  readonly key: string
  /** Null: not set. */
  readonly from: string | null
  readonly to: string | null
  /** The values with the default filled in; empty without one. */
  readonly before: string
  readonly after: string
  /** The servers are known to run elsewhere. */
  readonly isOutsideKubernetes?: boolean
  /** The value of another setting after the change; null: not set, or not known. */
  readonly other: (key: string) => string | null
  /** The default of another setting, if it is a number. */
  readonly defaultOf: (key: string) => number
}

/** Null: the change needs no precautions. */
export type Procedure = (change: SettingChange) => Precautions | null

export const NETTY_LINE = setting('serverCnxnFactory', 'org.apache.zookeeper.server.NettyServerCnxnFactory')
const NO_FIPS = say`From Apache 3.9 on, logins with passwords also need ${setting('fips-mode', false)}.`
export const QUORUM_LOGINS = say`Add QuorumServer and QuorumLearner sections to the JAAS file of each server (-Djava.security.auth.login.config). ${NO_FIPS}`
export const CLIENT_LOGINS = say`Add a Server section to the JAAS file of each server (-Djava.security.auth.login.config). ${NO_FIPS}`
export const MEMBERS_HARM =
  'In a wrong order, new servers without data can outvote the old ones, and all znodes are then lost. Servers with different lists can elect two leaders, or none.'
export const VOTES_HARM = 'Servers that count votes differently can elect two leaders.'

/** @param first what must be true before the restarts */
export function after(why: string, ...first: readonly Instruction[]): Procedure {
  return () => ({ why, first })
}

/** @param prefix `ssl` for clients; `ssl.quorum` for servers and the AdminServer */
export function storesStep(prefix: 'ssl' | 'ssl.quorum'): Instruction {
  const part = (name: string): Change => setting(`${prefix}.${name}`)
  return say`Put a key store and a trust store on each server. Set ${part('keyStore.location')} and ${part('trustStore.location')}. A store with a password also needs ${part('keyStore.password')} or ${part('trustStore.password')}.`
}
