/** Key stores and trust stores. zktune does not open them: if both paths change, it takes the authority for a new one. */
import { storesStep } from '../../config/catalogue/precautions.ts'
import type { Action } from './change-plan.ts'
import { clientPortOf, isOn, plainValue, textOf, type Server } from './ensemble.ts'
import { manual, oldValues, type Sequence, type Situation } from './sequence.ts'

type Prefix = 'ssl' | 'ssl.quorum'

export function servesTls(server: Server): boolean {
  return clientPortOf(server, 'secureClientPort') !== null || isOn(server, 'client.portUnification')
}

/** @returns nothing if the servers have their stores already */
export function storesAction(prefix: Prefix, next: Server, changed: readonly string[]): readonly Action[] {
  const key = `${prefix}.keyStore.location`
  const needed = prefix === 'ssl' ? [key] : [key, `${prefix}.trustStore.location`]
  if (needed.some((each) => !next.values.has(each))) return [manual(key, storesStep(prefix))]
  const text = `Put a key store and a trust store on each server, at the paths of the new ${prefix}.* settings. Check that each certificate names its host${prefix === 'ssl' ? '' : ' and its address'}.`
  return needed.some((each) => changed.includes(each)) ? [manual(key, text)] : []
}

export function newAuthority(prefix: Prefix, { before, after, keys, isMixed }: Situation): Sequence | null {
  const [old] = before.servers
  const [next] = after.servers
  const isOfClients = prefix === 'ssl'
  const trust = `${prefix}.trustStore.location`
  const isInUse = [old, next].every((server) =>
    isOfClients ? servesTls(server) : isMixed && isOn(server, 'sslQuorum'),
  )
  const oldPath = textOf(old, trust)
  const newPath = textOf(next, trust)
  if (!isInUse || oldPath === null || newPath === null) return null
  if (oldPath === newPath || !keys.includes(`${prefix}.keyStore.location`)) return null
  const path = newPath.replace(/[^/\\]*$/, 'both-$&')
  const both = { [trust]: () => plainValue(path) }
  const ofStore = (name: string): readonly string[] => keys.filter((key) => key.startsWith(`${prefix}.${name}.`))
  const scope = isOfClients ? 'for clients' : 'between servers'
  return {
    keys: [...ofStore('keyStore'), ...ofStore('trustStore')],
    why: `TLS ${scope} fails if one side shows a certificate of a CA that the other does not trust yet.`,
    rounds: [
      {
        title: `Trust the old and the new CA ${scope}`,
        holds: { ...both, ...oldValues(ofStore('keyStore')) },
        first: [...storesAction(prefix, next, keys), { kind: 'trust-both', prefix, path, oldPath, newPath }],
      },
      { title: `Use the new certificates ${scope}`, holds: both },
      { title: `Drop the old CA ${scope}`, first: isOfClients ? [{ kind: 'renew-client-keys' }] : [] },
    ],
  }
}
