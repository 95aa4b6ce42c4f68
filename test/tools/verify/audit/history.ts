import { Prng } from '../../../../src/base/kernel/prng.ts'
import type { ZnodeOperation } from '../../../../src/tools/verify/audit/znode-operation.ts'

interface HistoryOptions {
  readonly seed: number
  readonly operations: number
  readonly sessions: number
  /** Share of operations whose answer gets lost. */
  readonly lostShare: number
  /** Whether sessions also delete and recreate the znode. */
  readonly deletes: boolean
}

/**
 * Operations of several sessions on one znode that behaves: each takes effect at one moment between its start and its end.
 * An answer that gets lost leaves the session free, as a reconnecting client is.
 */
export function honestHistory({ seed, operations, sessions, lostShare, deletes }: HistoryOptions): ZnodeOperation[] {
  const prng = new Prng(seed)
  const drafts: {
    operation: Omit<ZnodeOperation, 'outcome' | 'value'>
    atMs: number
    isLost: boolean
    happens: boolean
  }[] = []
  const freeMs = Array.from({ length: sessions }, () => prng.float() * 2)
  for (let count = 0; count < operations; count++) {
    const session = prng.below(sessions)
    const startMs = (freeMs[session] ?? 0) + prng.float() * 0.2
    const atMs = startMs + prng.float()
    const endMs = atMs + prng.float()
    freeMs[session] = endMs
    const kinds = ['read', 'read', 'set', 'set', 'set', 'create', 'delete'] as const
    const kind = kinds[prng.below(deletes ? kinds.length : kinds.length - 1)] ?? 'read'
    const ifVersion = (kind === 'set' || kind === 'delete') && prng.float() < 0.2 ? prng.below(4) : null
    const isLost = prng.float() < lostShare
    drafts.push({
      operation: { session, kind, ifVersion, startMs, endMs },
      atMs,
      isLost,
      happens: !isLost || prng.float() < 0.5,
    })
  }
  let state: { version: number; value: string } | null = null
  const history: ZnodeOperation[] = []
  for (const [index, { operation, isLost, happens }] of drafts
    .toSorted((one, other) => one.atMs - other.atMs)
    .entries()) {
    const { kind, ifVersion } = operation
    const written = kind === 'create' || kind === 'set' ? `value ${index}` : null
    const add = (outcome: ZnodeOperation['outcome'], value: string | null = written): void => {
      history.push({ ...operation, value, outcome: isLost ? { kind: 'unknown' } : outcome })
    }
    if (!happens) add({ kind: 'unknown' })
    else if (kind === 'read')
      add({ kind: 'done', version: state?.version ?? null }, isLost ? null : (state?.value ?? null))
    else if (kind === 'create') {
      if (state !== null) add({ kind: 'refused', why: 'node-exists' })
      else {
        state = { version: 0, value: written ?? '' }
        add({ kind: 'done', version: 0 })
      }
    } else if (state === null) add({ kind: 'refused', why: 'no-node' })
    else if (ifVersion !== null && ifVersion !== state.version) add({ kind: 'refused', why: 'bad-version' })
    else if (kind === 'delete') {
      state = null
      add({ kind: 'done', version: null })
    } else {
      state = { version: state.version + 1, value: written ?? '' }
      add({ kind: 'done', version: state.version })
    }
  }
  return history
}
