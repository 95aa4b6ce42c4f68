import type { AdminFacts } from './admin-facts.ts'

/** True if the server answers reads without belonging to a quorum. */
export function isReadOnly(facts: AdminFacts): boolean {
  return facts.sessions.service.clientAccess === 'read-only'
}
