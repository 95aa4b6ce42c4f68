import { signalIn } from '../../config/signals/log-signals.ts'
import type { LoggedEvent } from './server-event.ts'

const LINE = /^(\d{4}-\d\d-\d\dT[\d:.]+Z) (.*)$/

/** Extracts events from the log of a built-in server. */
export function eventsInBuiltinLog(text: string): LoggedEvent[] {
  const events: LoggedEvent[] = []
  let lost: { readonly wallMs: number } | null = null
  for (const line of text.split('\n')) {
    const [, time = '', note = ''] = LINE.exec(line) ?? []
    if (time === '') continue
    const wallMs = Date.parse(time)
    // The server logs these two events when they end.
    const snapshotMs = signalIn(line, 'load-time')?.amount
    if (snapshotMs !== undefined) events.push(ended('snapshot', wallMs, snapshotMs, note))
    const syncMs = signalIn(line, 'slow-sync')?.amount
    if (syncMs !== undefined) events.push(ended('slow-sync', wallMs, syncMs, `a sync took ${syncMs} ms`))
    if (signalIn(line, 'serving-ended') !== null) lost ??= { wallMs }
    const role = signalIn(line, 'elected')?.groups['subject']
    if (role !== undefined && lost !== null) {
      const detail = `no leader, then serving as ${role}`
      events.push({ kind: 'election', wallMs: lost.wallMs, durationMs: wallMs - lost.wallMs, detail })
      lost = null
    }
  }
  if (lost !== null) events.push({ kind: 'election', wallMs: lost.wallMs, durationMs: null, detail: 'no leader' })
  return events
}

function ended(kind: LoggedEvent['kind'], endMs: number, durationMs: number, detail: string): LoggedEvent {
  return { kind, wallMs: endMs - durationMs, durationMs, detail }
}
