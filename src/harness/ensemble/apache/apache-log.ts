import type { LoggedEvent } from '../server-event.ts'

const TIMED = /^(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3})([+-]\d\d)(\d\d) (.*)$/
/**
 * Java 9 and later: `[2026-11-22T10:00:00.123+0000] GC(3) Pause Young (Normal) (G1 Evacuation Pause) 24M->4M(256M)
 * 3.456ms`
 */
const UNIFIED_GC =
  /^\[([\d:.T-]+)([+-]\d\d)(\d\d)\] GC\(\d+\) (Pause .*?) (\d+[BKMG]->\d+[BKMG]\(\d+[BKMG]\)) ([\d.]+)ms$/
/** Java 8: `2026-11-22T10:00:00.123+0000: 1.234: [GC (Allocation Failure)  65536K->10720K(251392K), 0.0123456 secs]` */
const JAVA_8_GC =
  /^([\d:.T-]+)([+-]\d\d)(\d\d): [\d.]+: \[((?:Full )?GC \(.*?\)) +(\d+K->\d+K\(\d+K\)), ([\d.]+) secs\]/

/**
 * Extracts events from the log of a ZooKeeper server, version 3.5 to 3.9. Source of the messages: FileTxnSnapLog,
 * ZooKeeperServer, FileTxnLog, QuorumPeer.
 */
export function eventsInApacheLog(text: string): LoggedEvent[] {
  const events: LoggedEvent[] = []
  let snapshot: { readonly wallMs: number; readonly detail: string } | null = null
  let lookingMs: number | null = null
  let isFirstElection = true
  for (const line of text.split('\n')) {
    const [, time = '', hours = '', minutes = '', entry = ''] = TIMED.exec(line) ?? []
    if (time === '') continue
    const wallMs = Date.parse(`${time}${hours}:${minutes}`)
    const startedZxid = /\bSnapshotting: (0x[0-9a-f]+) to /.exec(entry)?.[1]
    if (startedZxid !== undefined) {
      // Versions before 3.6 do not log the end of a snapshot.
      if (snapshot !== null) events.push({ kind: 'snapshot', durationMs: null, ...snapshot })
      snapshot = { wallMs, detail: `snapshot of zxid ${startedZxid}` }
    }
    // While a server loads an empty data folder it writes a snapshot, before it has clients.
    if (/\bSnapshot loaded in \d+ ms/.test(entry)) snapshot = null
    const tookMs = /\bSnapshot taken in (\d+) ms/.exec(entry)?.[1]
    if (tookMs !== undefined && snapshot !== null) {
      events.push({ kind: 'snapshot', durationMs: Number(tookMs), ...snapshot })
      snapshot = null
    }
    const syncMs = /\bfsync-ing the write ahead log in \S+ took (\d+)ms/.exec(entry)?.[1]
    if (syncMs !== undefined) {
      const detail = `a sync took ${syncMs} ms`
      events.push({ kind: 'slow-sync', wallMs: wallMs - Number(syncMs), durationMs: Number(syncMs), detail })
    }
    if (entry.endsWith(' LOOKING')) lookingMs ??= wallMs
    // An observer takes no part in the election: it logs only its new state.
    const role = /\b(LEADING|FOLLOWING) - LEADER ELECTION TOOK - \d+| (OBSERVING)$/.exec(entry)
    if (role !== null && lookingMs !== null) {
      const detail = `no leader, then ${(role[1] ?? role[2] ?? '').toLowerCase()}`
      // The first election of a process is part of its startup.
      if (!isFirstElection) events.push({ kind: 'election', wallMs: lookingMs, durationMs: wallMs - lookingMs, detail })
      isFirstElection = false
      lookingMs = null
    }
  }
  if (snapshot !== null) events.push({ kind: 'snapshot', durationMs: null, ...snapshot })
  if (lookingMs !== null && !isFirstElection) {
    events.push({ kind: 'election', wallMs: lookingMs, durationMs: null, detail: 'no leader' })
  }
  return events
}

/** Extracts the pauses from the GC log of a JVM. The JVM logs each pause when it ends. */
export function pausesInGcLog(text: string): LoggedEvent[] {
  const pauses: LoggedEvent[] = []
  for (const line of text.split('\n')) {
    const unified = UNIFIED_GC.exec(line)
    const [, time, hours, minutes, what = '', sizes = '', length] = unified ?? JAVA_8_GC.exec(line) ?? []
    if (time === undefined || length === undefined) continue
    const durationMs = unified === null ? Number(length) * 1_000 : Number(length)
    const endMs = Date.parse(`${time}${hours}:${minutes}`)
    pauses.push({ kind: 'gc-pause', wallMs: endMs - durationMs, durationMs, detail: `${what} ${sizes}` })
  }
  return pauses
}
