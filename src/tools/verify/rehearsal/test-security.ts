/** Test keys and logins in place of the user's. Their files are not read, so only their paths say what changes. */
import type { ServerView } from '../../../config/deployment/server-view.ts'
import { originOf } from '../../../plan/model/origin.ts'
import type { RunPlan } from '../../../plan/model/plan.ts'
import type { ServerSetup, StorePrefix, Stores } from '../../../harness/ensemble/changing/server-setup.ts'
import { hasQuorumSasl } from '../../../harness/ensemble/run-users.ts'

/**
 * Another key store has a new key. It is from a new authority if the trust store changes too. A trust store that
 * neither side names has both authorities.
 */
export function storesOf(prefix: StorePrefix, view: ServerView, old: ServerView, next: ServerView): Stores {
  const [key, trust] = ['keyStore', 'trustStore'].map((store) => {
    const [own, was, is] = [view, old, next].map((each) => each.written(`${prefix}.${store}.location`))
    if (was === null || is === null || was === is) return 'unchanged'
    if (own === was) return 'old'
    return own === is ? 'new' : 'both'
  })
  const generation = key === 'new' ? 'new' : 'old'
  if (key === 'unchanged' || trust === 'unchanged' || trust === undefined)
    return { key: generation, issuer: 'old', trusted: ['old'] }
  return { key: generation, issuer: generation, trusted: trust === 'both' ? ['old', 'new'] : [trust] }
}

export function loginsOf(plan: RunPlan, view: ServerView): ServerSetup['logins'] {
  const isRequired = view.isTrue('sessionRequireClientSASLAuth') || enforcedSchemes(view).includes('sasl')
  if (isRequired || hasSaslProvider(view) || profileClients(plan).auth === 'sasl') return 'clients'
  return hasJaas(view) || hasQuorumSasl(plan.settings) ? 'servers' : 'nobody'
}

export function hasJaas(view: ServerView): boolean {
  return hasSaslProvider(view) || view.written('java.security.auth.login.config') !== null
}

/** The TLS and the login that a security profile gives the clients, whatever the files say. */
export function profileClients(plan: RunPlan): RunPlan['clients'] {
  const isOfFile = (path: 'clients.tls' | 'clients.auth'): boolean => originOf(plan, path).kind === 'line'
  return {
    tls: isOfFile('clients.tls') ? 'none' : plan.clients.tls,
    auth: isOfFile('clients.auth') ? 'none' : plan.clients.auth,
  }
}

function enforcedSchemes(view: ServerView): readonly string[] {
  return view.isTrue('enforce.auth.enabled') ? (view.written('enforce.auth.schemes') ?? '').split(/\s*,\s*/) : []
}

function hasSaslProvider(view: ServerView): boolean {
  return view.family('authProvider.').some((name) => name.includes('SASL'))
}
