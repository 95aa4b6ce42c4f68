import { seconds } from '../../base/text/numbers.ts'
import { wrapped } from '../../base/text/wrap.ts'
import type { Rehearsal, RehearsalStep } from '../../tools/verify/rehearsal/rehearsal.ts'
import type { VerifyResult } from '../../tools/verify/verify-result.ts'
import { strong, warned, type Style } from '../document/style.ts'
import { plainTable } from '../document/terminal/table.ts'

const BUILT_IN =
  'This result holds only for the built-in engine. Only Apache ZooKeeper can rehearse for Apache ZooKeeper: use --engine apache.'

export function rehearsalHeadline({ verdict, reason, notRehearsed }: Rehearsal): string {
  return `${verdict.toUpperCase()}${verdict === 'passed' && notRehearsed.length > 0 ? ' IN PART' : ''}: ${reason}`
}

/** The blocks of lines between the headline and the audit. */
export function rehearsalBlocks(
  rehearsal: Rehearsal,
  { engine, servers }: VerifyResult,
  style: Style,
): readonly (readonly string[])[] {
  const { changes, notRehearsed, newVersion, steps, longestOutageMs } = rehearsal
  const lines = (text: string): readonly string[] => wrapped(text, style.columns)
  const named = changes.map((name) => (name === 'release' && newVersion !== null ? `release ${newVersion}` : name))
  const later = steps.filter(({ problem }) => problem !== null).slice(1)
  const warnings = steps.flatMap(({ warning }) => (warning === null ? [] : lines(`Warning: ${warning}.`)))
  const outage = `Longest outage of writes: ${seconds(longestOutageMs)} s.`
  return [
    engine === 'builtin' ? lines(BUILT_IN).map((line) => warned(line, style)) : [],
    [
      ...lines(`Rehearsed: ${named.join(', ') || 'no difference'}`),
      ...notRehearsed.flatMap(({ name, reason }) => lines(`Not rehearsed: ${name} (${reason})`)),
    ],
    steps.length === 0 ? [] : [stepTable(steps, style)],
    later.flatMap(({ direction, problem }) => lines(`In the ${direction}, ${problem?.what}.`)),
    warnings.map((line) => warned(line, style)),
    steps.length === 0 ? [] : lines(servers === 1 ? `${outage} A single server is down while it restarts.` : outage),
  ]
}

function stepTable(steps: readonly RehearsalStep[], style: Style): string {
  const answer = (value: boolean | null): string => (value === null ? '-' : value ? 'yes' : strong('NO', style))
  return plainTable(
    [
      { title: 'step', align: 'left' },
      { title: 'server', align: 'left' },
      { title: 'served', align: 'left' },
      { title: 'kept its data', align: 'left' },
      { title: 'clients connect', align: 'left' },
      { title: 'outage', align: 'right' },
    ],
    steps.map(({ direction, server, role, served, clientsConnected, outageMs, problem }) => [
      direction,
      `${server} (${role})`,
      answer(served),
      answer(served ? problem?.kind !== 'lost-data' : null),
      answer(clientsConnected),
      `${seconds(outageMs)} s`,
    ]),
    style,
  )
}
