import type { StopVerdict } from '../../harness/ensemble/can-stop/stop-verdict.ts'
import { group, list, paragraph, table, type Document } from '../document/document.ts'

const WORDS: Readonly<Record<string, string>> = { down: 'not serving', silent: 'no answer', 'caught-up': 'caught up' }

/** The answer of `inspect --can-stop`. */
export function stopDocument({ server, canStop, reasons, isLeader, unseen, servers }: StopVerdict): Document {
  const answer = canStop
    ? `Yes, server ${server} can stop. The others serve, have caught up and keep a quorum.`
    : `No, do not stop server ${server}.`
  const areAllKnown = servers.every(({ id }) => id !== null)
  const rows = servers.map(({ name, id, role, progress }) => [
    name,
    String(id ?? '-'),
    ...[role, progress ?? '-'].map((value) => WORDS[value] ?? value),
  ])
  return [
    group(
      paragraph(answer),
      list([
        ...reasons.map(({ text }) => text),
        canStop && isLeader && 'It is the leader, so all clients will wait for an election.',
        areAllKnown && unseen.length > 0 && `Members that are not in --from count as stopped: ${unseen.join(', ')}.`,
      ]),
    ),
    table(['server', 'id', 'role', 'data'], rows),
  ]
}
